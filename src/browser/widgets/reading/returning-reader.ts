/** Loads the code that only returning readers need: progress marks, and the notice about work on another port. */
import { otherPort } from '../../state/saved-work/other-port.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';

pageProgress().marker.subscribe(({ read, solved }) => {
  // Ignore a failed import. Pressing Next marks a step and leaves the page, which can cancel the download.
  if (read.length + Object.keys(solved).length > 0) import('./mark-steps.ts').catch(() => {});
});

const port = otherPort();
if (port) void import('./other-port-notice.tsx').then(({ showWhereWorkIs }) => showWhereWorkIs(port));
