/**
 * Checks that the default filters accept each exported Pod on the node where it really runs. If they don't,
 * the export is incomplete or the cluster has changed, so the Pod is pinned to its node for both schedulers.
 */
import type { Pod } from '../../api/generated/core-v1.ts';
import { deepFreeze, objectKey } from '../../api/object.ts';
import { CycleState, type Handle } from '../../plugin-api/scheduling/framework.ts';
import { SchedulerCache } from '../../scheduler/cache/cache.ts';
import { Framework } from '../../scheduler/framework/framework-runtime.ts';
import { defaultProfiles } from '../../scheduler/framework/profile.ts';
import { Simulation } from '../../sim/simulation.ts';
import { isFixed } from '../export/owners.ts';
import type { Workload } from './workload.ts';

/**
 * The priority of a pinned Pod. It's above every PriorityClass, because such a Pod couldn't be rescheduled
 * after a preemption.
 */
const PINNED_PRIORITY = 2_000_002_000;

export async function pinRejectedPods(workload: Workload): Promise<Workload> {
  const kept = await findRejections(workload);
  const pods = workload.pods.map((pod, index) => {
    const nodeName = workload.runsOn[index];
    return kept[index] && nodeName
      ? { ...pod, spec: { ...pod.spec, nodeName, priority: PINNED_PRIORITY } }
      : pod;
  });
  return deepFreeze({ ...workload, pods, kept });
}

/** Returns the filter's message for each Pod that's rejected on its own node, by the Pod's index. */
async function findRejections({ nodes, pods, others, runsOn }: Workload): Promise<Record<number, string>> {
  const cache = new SchedulerCache();
  const { snapshot } = cache;
  for (const node of nodes) cache.addNode(node);
  // Each disk is in its Pod's zone, so volumes need no check.
  const running = Object.entries(runsOn).map(([index, nodeName]) => {
    const pod = pods[Number(index)] as Pod;
    return [Number(index), deepFreeze({ ...pod, spec: { ...pod.spec, nodeName, volumes: [] } })] as const;
  });
  for (const [, pod] of running) cache.addPod(pod);
  const list = (resource: string) => others.filter(({ kind }) => `${kind.toLowerCase()}s` === resource);
  const handle = {
    nodes: () => snapshot.list,
    node: (name: string) => snapshot.get(name),
    nodesWithAffinity: () => snapshot.withAffinity,
    nodesWithRequiredAntiAffinity: () => snapshot.withRequiredAntiAffinity,
    list,
    get: (resource: string, key: string) => list(resource).find((object) => objectKey(object) === key),
  } as unknown as Handle;
  const [profile] = defaultProfiles({}, () => handle, snapshot);
  const framework = new Framework(
    new Simulation(),
    profile?.plugins ?? [],
    () => [],
    undefined,
    profile?.order,
  );
  const reasons: Record<number, string> = {};
  for (const [index, pod] of running.filter(([, each]) => !isFixed(each))) {
    cache.removePod(pod);
    const state = new CycleState();
    const { status } = await framework.runPreFilter(pod, cache.updateSnapshot().list, state);
    const node = snapshot.get(pod.spec.nodeName);
    const refusal = status ?? (node && (await framework.runFilters(pod, node, state)));
    if (refusal) reasons[index] = refusal.message;
    cache.addPod(pod);
  }
  return reasons;
}
