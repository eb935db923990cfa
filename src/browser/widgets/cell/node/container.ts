/** The page's WebContainer, as a runtime that all of its programs share. */
import {
  followContainer,
  freeContainer,
  isContainerRunning,
  needsReload,
} from '../../../../runtime/webcontainer/page-container.ts';
import {
  createWebContainer,
  type WebContainerRuntime,
} from '../../../../runtime/webcontainer/webcontainer.ts';
import type { Runtimes } from '../../../state/run/runtimes.ts';

export function containerOf(runtimes: Runtimes): WebContainerRuntime {
  if (!runtimes.node) followContainer(() => (runtimes.needsReload.value = needsReload()));
  runtimes.node ??= createWebContainer({ load: runtimes.load });
  return runtimes.node;
}

/** The pages whose reader has asked for the container, by choosing it or by running a program that needs it. */
const claimed = new WeakSet<Runtimes>();

/**
 * Returns the page's container and marks it as in use, so that it isn't freed if the "Automatic" runtime
 * abandons it.
 */
export function claimContainer(runtimes: Runtimes): WebContainerRuntime {
  claimed.add(runtimes);
  return containerOf(runtimes);
}

/** Frees the container once it has booted, unless the reader has claimed it or is trying again by then. */
export const freeUnlessClaimed = (runtimes: Runtimes): void =>
  freeContainer(() => !claimed.has(runtimes) && runtimes.automatic.peek() !== 'trying');

/**
 * Boots the container as the runtime for all programs. Rejects with a message that can be shown to the
 * reader.
 */
export async function bootForAll(runtimes: Runtimes, signal: AbortSignal): Promise<void> {
  const { chosenBoot, failure } = runtimes;
  if (!isContainerRunning()) chosenBoot.value = 'starting';
  failure.value = undefined;
  try {
    await claimContainer(runtimes).boot(signal);
    chosenBoot.value = 'ready';
  } catch (error) {
    chosenBoot.value = 'off';
    if (!signal.aborted) failure.value = (error as Error).message;
    throw error;
  }
}
