/**
 * The kubelet's own check that a new Pod fits on its node. It matters most for Pods that skipped the scheduler.
 * Source: pkg/kubelet/lifecycle/predicate.go, eviction/eviction_manager.go (`Admit`), 1.36.4.
 */

import type { Node, Taint } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { wholePodTotals } from '../../api/pod-totals.ts';
import { quantityMillis, quantityValue } from '../../api/quantities.ts';
import { StatusError } from '../../api/status.ts';
import { matchesNodeSelector } from '../../plugin-api/scheduling/node-affinity.ts';
import { HostPorts, hostPortsOf } from '../../plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { tolerates } from '../../plugin-api/scheduling/taints.ts';
import { rfc3339 } from '../../sim/time.ts';
import { containersOf } from '../containers/restart-rules.ts';
import { isTerminal } from '../status/pod-status.ts';
import { observedGenerationField } from '../status/status.ts';
import type { WorkerContext } from '../worker-context.ts';
import { unsafeSysctl } from './sysctls.ts';

interface Rejection {
  readonly reason: string;
  readonly message: string;
}

const memoryPressure: Taint = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' };

/** Whether the Pod's priority is at least that of `system-cluster-critical`. */
export const isCritical = ({ spec }: ReadonlyPod): boolean => (spec.priority ?? 0) >= 2_000_000_000;

/** Sets a Pod's phase to Failed if the Pod isn't allowed to run on this node. */
export async function admitPod(context: WorkerContext, pod: ReadonlyPod): Promise<void> {
  const refusal = await findRejection(context, pod);
  if (!refusal) return;
  context.events.record(pod, 'Warning', refusal.reason, refusal.message);
  context.statuses.set(pod, {
    ...observedGenerationField(pod),
    phase: 'Failed',
    message: `Pod was rejected: ${refusal.message}`,
    reason: refusal.reason,
    startTime: rfc3339(context.sim.now),
    ...(pod.status.qosClass && { qosClass: pod.status.qosClass }),
  });
}

/**
 * Returns why the Pod can't run on this node, or undefined if it can. The cached Node may be stale, so it's
 * fetched again in two cases: the check fails, or the Pod bypassed the scheduler.
 */
async function findRejection(context: WorkerContext, pod: ReadonlyPod): Promise<Rejection | undefined> {
  // A static Pod can't wait for the API server: it may be the API server.
  if (context.staticPods?.mirrors(pod)) return check(context, pod);
  const wasScheduled = pod.status.conditions !== undefined;
  if (wasScheduled && !check(context, pod)) return undefined;
  try {
    context.node = await context.client.get<Node>(`/api/v1/nodes/${context.nodeName}`);
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
  }
  return check(context, pod);
}

function check(context: WorkerContext, pod: ReadonlyPod): Rejection | undefined {
  const { node } = context;
  const { nodeSelector = {}, affinity, tolerations = [] } = pod.spec;
  const isUntolerated = (taint: DeepReadonly<Taint>): boolean =>
    !tolerations.some((toleration) => tolerates(toleration, taint));
  const isExpendable = pod.status.qosClass === 'BestEffort' && !isCritical(pod);
  if (context.hasMemoryPressure && isExpendable && isUntolerated(memoryPressure))
    return { reason: 'Evicted', message: 'The node had condition: [MemoryPressure]. ' };
  const sysctl = unsafeSysctl(pod);
  if (sysctl) return { reason: 'SysctlForbidden', message: `forbidden sysctl: "${sysctl}" not allowlisted` };
  if ((pod.metadata.labels?.['kubernetes.io/os'] ?? 'linux') !== 'linux')
    return {
      reason: 'PodOSSelectorNodeLabelDoesNotMatch',
      message: "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label",
    };
  if ((pod.spec.os?.name ?? 'linux') !== 'linux')
    return {
      reason: 'PodOSNotSupported',
      message: "Failed to admit pod as the OS field doesn't match node OS",
    };
  const tooBig = findResourceShortage(context, pod);
  if (tooBig) return tooBig;
  const failed = (reason: string, why: string): Rejection => ({
    reason,
    message: `Predicate ${reason} failed: node(s) ${why}`,
  });
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  if (
    Object.entries(nodeSelector).some(([key, value]) => node.metadata.labels?.[key] !== value) ||
    (required &&
      !matchesNodeSelector(required, { name: context.nodeName, labels: node.metadata.labels ?? {} }))
  )
    return failed('NodeAffinity', "didn't match Pod's node affinity/selector");
  if (hasPortConflict(context, pod))
    return failed('NodePorts', "didn't have free ports for the requested pod ports");
  if (node.spec.taints?.some((taint) => taint.effect === 'NoExecute' && isUntolerated(taint)))
    return failed('TaintToleration', "had taints that the pod didn't tolerate");
  if (needsAppArmor(pod))
    return { reason: 'AppArmor', message: 'Cannot enforce AppArmor: AppArmor is not enabled on the host' };
  return undefined;
}

const needsAppArmor = (pod: ReadonlyPod): boolean =>
  [pod.spec, ...containersOf(pod)].some(
    ({ securityContext }) => (securityContext?.appArmorProfile?.type ?? 'Unconfined') !== 'Unconfined',
  );

function hasPortConflict(context: WorkerContext, pod: ReadonlyPod): boolean {
  const wanted = hostPortsOf(pod);
  if (wanted.length === 0) return false;
  const used = new HostPorts();
  for (const port of otherActivePods(context, pod).flatMap(hostPortsOf)) used.add(port);
  return wanted.some((port) => used.conflicts(port));
}

/** The other Pods that were admitted and haven't ended. */
const otherActivePods = ({ workers, statuses }: WorkerContext, { metadata }: ReadonlyPod): ReadonlyPod[] =>
  [...workers.values()].flatMap((worker) => {
    const { startTime, phase } = statuses.get(worker.pod);
    return worker.uid !== metadata.uid && startTime && !isTerminal(phase) ? [worker.allocation.pod] : [];
  });

/** Reports the first resource that the node doesn't have enough of for the Pod. */
export function findResourceShortage(context: WorkerContext, pod: ReadonlyPod): Rejection | undefined {
  const requestsOf = ({ spec }: ReadonlyPod): Record<string, string> => ({
    pods: '1',
    ...wholePodTotals(spec, 'requests'),
  });
  const others = otherActivePods(context, pod).map(requestsOf);
  for (const [resource, quantity] of Object.entries(requestsOf(pod))) {
    // Skip resources that the node doesn't list. They may be cluster-wide, such as a software license.
    // Huge pages (large memory pages) aren't skipped: if they aren't listed, the capacity is 0.
    const allocatable =
      context.node.status.allocatable?.[resource] ?? (resource.startsWith('hugepages-') ? '0' : undefined);
    if (allocatable === undefined) continue;
    const value = resource === 'cpu' ? quantityMillis : quantityValue;
    const [requested, capacity] = [value(quantity), value(allocatable)];
    const used = others.reduce((sum, requests) => sum + value(requests[resource] ?? 0), 0);
    if (requested > 0 && requested + used > capacity)
      return {
        reason: `OutOf${resource}`,
        message: `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`,
      };
  }
  return undefined;
}
