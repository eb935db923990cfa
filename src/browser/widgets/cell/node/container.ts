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

/** Like `containerOf`, but the container stays if Automatic gives it up. */
export function claimContainer(runtimes: Runtimes): WebContainerRuntime {
  claimed.add(runtimes);
  return containerOf(runtimes);
}

export const freeUnlessClaimed = (runtimes: Runtimes): void => freeContainer(() => !claimed.has(runtimes));

/** From then on, all programs run there. Rejects with an Error for the reader. */
export async function bootForAll(runtimes: Runtimes, wanted: AbortSignal): Promise<void> {
  runtimes.isNodeReady = false;
  await claimContainer(runtimes).boot(wanted);
  runtimes.isNodeReady = true;
}

/** If the container doesn't start, its state says why. */
export const restart = (): Promise<unknown> => restartContainer().catch(() => {});
