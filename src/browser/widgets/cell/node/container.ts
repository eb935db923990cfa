/** The page's WebContainer, as a runtime that all of its programs share. */
import type { CellRuntime } from '../../../../runtime/protocol.ts';
import { restartContainer } from '../../../../runtime/webcontainer/page-container.ts';
import { createWebContainer } from '../../../../runtime/webcontainer/webcontainer.ts';
import type { Runtimes } from '../../../state/run/runtimes.ts';

export function containerOf(runtimes: Runtimes): CellRuntime {
  runtimes.node ??= createWebContainer({ load: runtimes.load });
  return runtimes.node;
}

/** From then on, all programs run there. Rejects with an Error for the reader. */
export async function bootForAll(runtimes: Runtimes, wanted: AbortSignal): Promise<void> {
  runtimes.isNodeReady = false;
  await containerOf(runtimes).boot(wanted);
  runtimes.isNodeReady = true;
}

/** If the container doesn't start, its state says why. */
export const restart = (): Promise<unknown> => restartContainer().catch(() => {});
