/** Converts requests and limits into cgroup settings. Source: pkg/kubelet/cm, pkg/kubelet/kuberuntime, 1.36.4. */

import type { Node } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { podTotals, type ResourceList, wholePodTotals } from '../../api/pod-totals.ts';
import { quantityMillis, quantityValue } from '../../api/quantities.ts';
import type { LinuxContainerResources } from '../../api/types/cri-v1.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { killsSingleProcess } from '../node/configuration.ts';
import type { WorkerContext } from '../worker-context.ts';

/** The cgroup v2 settings that let the kernel kill a single process when memory runs out. Swap is off. */
const withoutOomGroup = { 'memory.swap.max': '0' };
/** The default cgroup v2 settings. If a container runs out of memory, the kernel kills all of its processes. */
const unified = { 'memory.oom.group': '1', ...withoutOomGroup };

const CPU_SHARES_MIN = 2;
const CPU_SHARES_MAX = 262_144;
const CPU_QUOTA_MICROS_MIN = 1_000;

export function cgroupOf(pod: ReadonlyPod): string {
  const { qosClass = 'BestEffort' } = pod.status;
  return `/kubepods${qosClass === 'Guaranteed' ? '' : `/${qosClass.toLowerCase()}`}/pod${pod.metadata.uid}`;
}

/** The memory limit of a Pod's cgroup, in bytes, or undefined if the Pod's memory is unlimited. */
export function memoryLimitOf({ spec }: ReadonlyPod): number | undefined {
  const isLimited = ({ resources }: Pick<ReadonlyContainer, 'resources'>): boolean =>
    quantityValue(resources?.limits?.['memory'] ?? 0) > 0;
  if (!isLimited(spec) && ![...spec.containers, ...(spec.initContainers ?? [])].every(isLimited))
    return undefined;
  return (
    quantityValue(wholePodTotals(spec, 'limits')['memory'] ?? 0) +
    quantityValue(spec.overhead?.['memory'] ?? 0)
  );
}

/**
 * The cgroup settings of a container, or of the Pod if no container is given. The CPU request sets
 * `cpuShares` (1024 per core, at least 2), and the CPU limit sets `cpuQuota`.
 */
export function linuxResourcesOf(
  pod: ReadonlyPod,
  container: ReadonlyContainer | undefined,
  kubelet?: WorkerContext,
): LinuxContainerResources {
  const { spec } = pod;
  const requests = container ? container.resources?.requests : wholePodTotals(spec, 'requests');
  const limits = container
    ? { ...spec.resources?.limits, ...container.resources?.limits }
    : wholePodTotals(spec, 'limits');
  const cpuLimit = quantityMillis(limits['cpu'] ?? 0);
  const cpuRequest = quantityMillis(requests?.['cpu'] ?? limits['cpu'] ?? 0);
  const memory = quantityValue(limits['memory'] ?? 0);
  return {
    cpuPeriod: '100000',
    cpuShares: String(clamp(Math.floor((cpuRequest * 1_024) / 1_000), CPU_SHARES_MIN, CPU_SHARES_MAX)),
    ...(cpuLimit > 0 && { cpuQuota: String(Math.max(CPU_QUOTA_MICROS_MIN, cpuLimit * 100)) }),
    ...(memory > 0 && { memoryLimitInBytes: String(memory) }),
    ...(container && {
      oomScoreAdj: String(oomScoreAdj(pod, container, kubelet?.node)),
      unified: kubelet && killsSingleProcess(kubelet) ? withoutOomGroup : unified,
    }),
  };
}

/**
 * A container's `oom_score_adj`. When the node runs out of memory, the kernel kills processes with high
 * scores first. In a Burstable Pod, a larger memory request gives a lower score.
 * Source: pkg/kubelet/qos.
 */
function oomScoreAdj(
  { spec, status }: ReadonlyPod,
  container: ReadonlyContainer,
  node: DeepReadonly<Node> | undefined,
): number {
  if (status.qosClass === 'Guaranteed' || spec.priorityClassName === 'system-node-critical') return -997;
  if (status.qosClass !== 'Burstable') return 1_000;
  const bytes = (requests?: Readonly<ResourceList>): number => quantityValue(requests?.['memory'] ?? 0);
  const requested = ({ resources }: ReadonlyContainer): number => bytes(resources?.requests);
  // When memory runs out, the kernel prefers to kill containers with small requests. To protect a sidecar,
  // score it as if it requested at least `least`, the lowest request among the regular containers.
  const least =
    container.restartPolicy === 'Always' && !spec.containers.includes(container)
      ? Math.min(...spec.containers.map(requested))
      : 0;
  // If the Pod requests more memory than its containers' total, split the difference equally among them.
  const rest = bytes(wholePodTotals(spec, 'requests')) - bytes(podTotals(spec, 'requests'));
  const share = rest / (spec.containers.length + (spec.initContainers?.length ?? 0));
  const counted = Math.max(requested(container), least) + share;
  const capacity = quantityValue(node?.status.capacity?.memory ?? '1P');
  // Clamp the score, so that the kernel kills a Burstable Pod after BestEffort ones (1,000), but no later
  // than a Guaranteed one that uses all of the node's memory (-997 + 1,000 = 3).
  return clamp(1_000 - Math.floor((1_000 * counted) / capacity), 3, 999);
}

const clamp = (value: number, low: number, high: number): number => Math.min(high, Math.max(low, value));
