import type { PodFailure } from '../../../../../explain/questions/pod-failure.ts';

/** A container has exited, and its exit code is all there is to say. */
export const isPlainExit = (failure: PodFailure): boolean =>
  failure.kind === 'exited' && failure.reason !== 'OOMKilled';
