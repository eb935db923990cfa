/** The code that explains an edit or a command. A chapter opens without it, and card-run.ts loads it later. */
export { viewCommand, viewEdit } from '../../../explain/chapters/card-view.ts';
export { compareRuns } from '../../../explain/chapters/edits/comparison.ts';
export { findDifferingRows } from '../../../explain/chapters/edits/differences.ts';
export { probeEdit } from '../../../explain/chapters/edits/probe.ts';
export { withSpellingHint } from '../../../explain/chapters/misspelling.ts';
export { announceChange } from '../../widgets/cell/announce-change.ts';
export { openFullCluster } from './open-full-cluster.ts';
