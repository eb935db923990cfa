/** Has the runtime create a missing log file again. Source: pkg/kubelet/logs/container_log_manager.go, 1.36.4. */
import { logFileAt, loggedContainers } from '../../linux/log-files.ts';
import type { WorkerContext } from '../worker-context.ts';
import { attempt } from './garbage-collection.ts';

export async function reopenMissingLogs({ sim, cri, pleg, disk }: WorkerContext): Promise<void> {
  const logged = loggedContainers(sim);
  for (const { containers } of pleg.cache.values())
    for (const { id, state, logPath } of containers)
      if (state === 'CONTAINER_RUNNING' && logged.has(id) && !cri.refusal && !logFileAt(disk, logPath))
        await attempt(() => cri.call('ReopenContainerLog', { containerId: id }));
}
