/** The kubelet's periodic tasks. This file loads ten seconds after the kubelet starts. */
import { objectKey } from '../../api/object.ts';
import { createStatusPatch } from '../../api/patch/strategic-patch.ts';
import { STEP } from '../../sim/step.ts';
import { type Duration, millis } from '../../sim/time.ts';
import { mergePodStatus } from '../status-manager.ts';
import { reportDisksInUse } from '../volumes/attached-disks.ts';
import { rotateToken } from '../volumes/token-rotation.ts';
import type { WorkerContext } from '../worker-context.ts';
import { createEvictionCheck } from './eviction.ts';
import { collectGarbage } from './garbage-collection.ts';
import { rotateLogs } from './log-manager.ts';
import { createHeartbeat } from './node-lease.ts';
import { checkNetwork } from './node-status.ts';

export function startHousekeeping(context: WorkerContext): void {
  const { sim, workers } = context;
  const every = (period: Duration, name: string, work: () => Promise<void>, first: Duration = '0s'): void => {
    sim.spawn(`${context.name} ${name}`, async () => {
      for (await sim.sleep(first); !context.isStopped; await sim.sleep(period)) {
        sim.cause = undefined;
        sim.step = STEP.syncPod;
        await work();
      }
    });
  };
  every('5s', 'runtime status', () => checkNetwork(context));
  every('10s', 'heartbeat', createHeartbeat(context));
  // A random offset keeps eviction checks from coinciding with the once-a-second polls of the runtime.
  const offset = millis(sim.random(`${context.name} evictions`).below(1_000));
  every('10s', 'eviction manager', createEvictionCheck(context), offset);
  every('60s', 'garbage collector', () => collectGarbage(context), '50s');
  const agreed: AgreedStatuses = new WeakMap();
  every('10s', 'pods', async () => {
    correctStatuses(context, agreed);
    await reportDisksInUse(context);
    for (const worker of workers.values()) {
      if (worker.allocation.canResumeResize) worker.update('sync');
      await rotateToken(context, worker.pod);
    }
    await rotateLogs(context);
  });
}

/** Caches which of the kubelet's Pod statuses matched the API server's, to avoid comparing them again. */
type AgreedStatuses = WeakMap<object, object>;

/**
 * Writes a status again if someone else has changed it, even to Failed or Succeeded.
 * Source: status_manager.go (`needsReconcile`), 1.36.4.
 */
function correctStatuses({ workers, statuses, podInformer }: WorkerContext, agreed: AgreedStatuses): void {
  for (const { pod, uid } of workers.values()) {
    const stored = podInformer.store.get(objectKey(pod))?.status;
    const local = statuses.get(pod);
    if (!stored || agreed.get(stored) === local) continue;
    const patch = createStatusPatch(stored, mergePodStatus(stored, local));
    // Ignore a patch that only reorders the conditions (`$setElementOrder`).
    if (Object.keys(patch).some((key) => !key.startsWith('$'))) statuses.retry(uid);
    else agreed.set(stored, local);
  }
}
