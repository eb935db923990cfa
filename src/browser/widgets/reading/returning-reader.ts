/** Loads what only some readers need: the marks of their progress, their class, and the way to work on another port. */
import { whileOpening } from '../../base/dom/opening.ts';
import { hasClass } from '../../state/class/has-class.ts';
import { otherPort } from '../../state/saved-work/other-port.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';

pageProgress().marker.subscribe(({ read, solved }) => {
  // Pressing Next marks a step, and leaving the page can cancel the download.
  if (read.length + Object.keys(solved).length > 0) import('./mark-steps.ts').catch(() => {});
});

if (hasClass()) void whileOpening(import('../class/participant.tsx').then(({ takePart }) => takePart()));

const port = otherPort();
if (port) void import('./other-port-notice.tsx').then(({ showWhereWorkIs }) => showWhereWorkIs(port));
