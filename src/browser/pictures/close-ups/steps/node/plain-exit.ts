import type { PodFailure } from '../../../../../explain/why/causes/diagnose-run.ts';

/** Whether a failure is an ordinary container exit, as opposed to a kill or any other problem. */
export const isPlainExit = (failure: PodFailure): boolean =>
  failure.exit !== undefined && !failure.quote && failure.clue?.kind !== 'out of memory';
