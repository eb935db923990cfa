/** Loads the code that only returning readers need: progress marks, and the notice about work on another port. */

import { loadQuietly } from '../../base/loading/load.ts';
import { otherPort } from '../../state/saved-work/other-port.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';

pageProgress().marker.subscribe(({ read, solved, warmUps = [] }) => {
  if (read.length + warmUps.length + Object.keys(solved).length > 0)
    void loadQuietly(() => import('./mark-steps.ts'));
});

const port = otherPort();
if (port)
  void loadQuietly(() => import('./other-port-notice.tsx')).then(({ showWhereWorkIs }) =>
    showWhereWorkIs(port),
  );
