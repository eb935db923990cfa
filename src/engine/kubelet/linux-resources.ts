/** How requests and limits become settings of cgroups. Source: pkg/kubelet/cm, pkg/kubelet/kuberuntime, 1.36.4. */
import type { Container, Node, Pod } from '../api/core-v1.ts';
import type { LinuxContainerResources } from '../api/cri-v1.ts';
import type { DeepReadonly } from '../api/object.ts';
import { quantityMillis, quantityValue } from '../api/quantities.ts';
import { unified } from './container-config.ts';

export function cgroupOf(pod: DeepReadonly<Pod>): string {
  const { qosClass = 'BestEffort' } = pod.status;
  return `/kubepods${qosClass === 'Guaranteed' ? '' : `/${qosClass.toLowerCase()}`}/pod${pod.metadata.uid}`;
}

/** Shares follow the CPU request (1024 a core, at least 2), the quota its limit; without a container: the pod's sum. */
export function resourcesOf(
  pod: DeepReadonly<Pod>,
  container: DeepReadonly<Container> | undefined,
  node?: DeepReadonly<Node>,
): LinuxContainerResources {
  const containers = container ? [container] : pod.spec.containers;
  const sum = (kind: 'requests' | 'limits', resource: string, value = quantityMillis): number =>
    containers.reduce((total, { resources }) => total + value(resources?.[kind]?.[resource] ?? 0), 0);
  const cpuLimit = sum('limits', 'cpu');
  const memory = sum('limits', 'memory', quantityValue);
  const thousandths = Math.floor(
    (1_000 * sum('requests', 'memory', quantityValue)) / quantityValue(node?.status.capacity?.memory ?? '1P'),
  );
  return {
    cpuPeriod: '100000',
    cpuShares: String(Math.max(2, Math.floor((sum('requests', 'cpu') * 1_024) / 1_000))),
    ...(cpuLimit > 0 && { cpuQuota: String(Math.max(1_000, cpuLimit * 100)) }),
    ...(memory > 0 && { memoryLimitInBytes: String(memory) }),
    ...(container && {
      // The more of the node's memory a container requests, the later the kernel kills it. Source: pkg/kubelet/qos.
      oomScoreAdj: String(
        { Guaranteed: -997, Burstable: Math.min(999, Math.max(3, 1_000 - thousandths)) }[
          pod.status.qosClass as string
        ] ?? 1_000,
      ),
      unified,
    }),
  };
}
