import type { PodFailure } from '../../../../../explain/questions/pod-failure.ts';

/** Whether a failure is an ordinary container exit, as opposed to an OOM kill or any other problem. */
export const isPlainExit = (failure: PodFailure): boolean =>
  failure.kind === 'exited' && failure.reason !== 'OOMKilled';
