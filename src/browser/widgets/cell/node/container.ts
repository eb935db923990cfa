/** The page's WebContainer, as a runtime that all of its programs share. */
import { freeContainer, restartContainer } from '../../../../runtime/webcontainer/page-container.ts';
import {
  createWebContainer,
  type WebContainerRuntime,
} from '../../../../runtime/webcontainer/webcontainer.ts';
import type { Runtimes } from '../../../state/run/runtimes.ts';

export function containerOf(runtimes: Runtimes): WebContainerRuntime {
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

export const freeUnlessClaimed = (runtimes: Runtimes): void => freeContainer(() => !claimed.has(runtimes));

/**
 * Boots the container as the runtime for all programs. Rejects with a message that can be shown to the
 * reader.
 */
export async function bootForAll(runtimes: Runtimes, signal: AbortSignal): Promise<void> {
  runtimes.isNodeReady = false;
  await claimContainer(runtimes).boot(signal);
  runtimes.isNodeReady = true;
}

/** Restarts the container. Never rejects, because failures are reported through the container's state. */
export const tryRestartContainer = (): Promise<unknown> => restartContainer().catch(() => {});
