/**
 * Converts a container's requests and limits to the `resources` section of its config.json.
 * Source: containerd 2.1, internal/cri/opts, `WithResources`.
 */

import type { DeepReadonly } from '../../api/object.ts';
import type { LinuxContainerResources } from '../../api/types/cri-v1.ts';
import type { OciSpec } from '../../runc/oci-spec.ts';

export function limitsOf(resources: DeepReadonly<LinuxContainerResources>): OciSpec['linux']['resources'] {
  const { cpuShares, cpuPeriod, cpuQuota, memoryLimitInBytes, unified = {} } = resources;
  const limit = Number(memoryLimitInBytes ?? 0);
  return {
    unified,
    // `swap` is the limit for memory plus swap. Making it equal to the memory limit leaves no room for swap.
    memory: limit > 0 ? { limit, swap: limit } : {},
    cpu: {
      shares: Number(cpuShares ?? 2),
      ...(cpuPeriod !== undefined && { period: Number(cpuPeriod) }),
      ...(cpuQuota !== undefined && { quota: Number(cpuQuota) }),
    },
  };
}
