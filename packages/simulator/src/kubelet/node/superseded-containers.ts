/** Removes a restarted container's older runs. Source: pkg/kubelet/pod_container_deletor.go, 1.36.4. */

import type { RuntimeStatus } from '../status/status.ts';
import type { WorkerContext } from '../worker-context.ts';
import { keepsOneDeadContainer } from './configuration.ts';

/**
 * Removes each container's exited runs, except the newest.
 * Does nothing if the kubelet flag `--maximum-dead-containers-per-container` is 2 or more.
 */
export function removeSuperseded(context: WorkerContext, runtime: RuntimeStatus): void {
  const ended = runtime.containers.filter(({ state }) => state === 'CONTAINER_EXITED');
  const old = ended.filter(({ metadata }, index) =>
    ended.slice(index + 1).some((newer) => newer.metadata.name === metadata.name),
  );
  if (old.length > 0 && keepsOneDeadContainer(context))
    context.sim.spawn(`${context.name} container removal`, async () => {
      const { removeContainers } = await context.sim.load(() => import('./garbage-collection.ts'));
      await removeContainers(context, old);
    });
}
