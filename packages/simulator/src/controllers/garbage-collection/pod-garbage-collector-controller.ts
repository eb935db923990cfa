/**
 * Deletes Pods that no kubelet will ever clean up: Pods whose node is gone, and terminating Pods that are
 * unscheduled or on an out-of-service node.
 * Source: pkg/controller/podgc/gc_controller.go, 1.36.4.
 */

import type { Node, Pod } from '../../api/generated/core-v1.ts';
import { isTerminal } from '../../api/pod-state.ts';
import { errorCodeOf, succeeds } from '../../api/status.ts';
import { type Micros, seconds } from '../../sim/time.ts';
import type { ControllerContext } from '../controller-context.ts';
import { readyConditionOf } from '../node-lifecycle/node-health.ts';
import { pathOf } from '../object-requests.ts';
import { markForDisruption } from '../pod-conditions.ts';
import { repeat } from '../repeat.ts';

const CHECK_PERIOD = seconds(20);
/** How long a node has to be missing before its Pods are deleted. */
const QUARANTINE_TIME = seconds(40);
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

export function startController({ sim, client, watch }: ControllerContext): void {
  const nodes = watch<Node>('/api/v1/nodes');
  const pods = watch<Pod>('/api/v1/pods');
  const missingSince = new Map<string, Micros>();

  repeat(sim, 'pod-garbage-collector-controller', CHECK_PERIOD, async () => {
    for (const name of missingSince.keys()) if (nodes.has(name)) missingSince.delete(name);
    for (const pod of [...pods.values()]) {
      const { nodeName } = pod.spec;
      const isDeleted = pod.metadata.deletionTimestamp !== undefined;
      const node = nodes.get(nodeName ?? '');
      if (!nodeName) {
        if (isDeleted) await succeeds(remove(pod));
      } else if (node) {
        if (isDeleted && isOutOfService(node)) await succeeds(remove(pod));
      } else {
        const since = missingSince.get(nodeName) ?? sim.now;
        missingSince.set(nodeName, since);
        if (sim.now - since >= QUARANTINE_TIME && (await isGone(nodeName)))
          await succeeds(remove(pod, { reason: 'DeletionByPodGC', message: 'PodGC: node no longer exists' }));
      }
    }
  });

  async function isGone(node: string): Promise<boolean> {
    return (await errorCodeOf(client.get(`/api/v1/nodes/${node}`))) === 404;
  }

  /** Fails the Pod and force-deletes it. */
  async function remove(pod: Pod, disruption?: { reason: string; message: string }): Promise<void> {
    if (!isTerminal(pod)) {
      const patch = { metadata: { uid: pod.metadata.uid }, status: { phase: 'Failed' } };
      if (disruption) await markForDisruption(client, pod, sim.now, { ...disruption, phase: 'Failed' });
      else await client.patch(`${pathOf(pod)}/status`, 'application/strategic-merge-patch+json', patch);
    }
    await client.delete(pathOf(pod), { kind: 'DeleteOptions', apiVersion: 'v1', gracePeriodSeconds: 0 });
  }
}

const isOutOfService = (node: Node): boolean =>
  readyConditionOf(node)?.status !== 'True' &&
  (node.spec.taints ?? []).some(({ key }) => key === OUT_OF_SERVICE);
