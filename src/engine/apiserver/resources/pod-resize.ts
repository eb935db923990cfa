/** A Pod can't ask for more than its node has. Source: pkg/registry/core/pod/storage/storage.go, 1.36.4. */

import type { Node, Pod } from '../../api/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { wholePodTotals } from '../../api/pod-totals.ts';
import { quantityMillis, quantityValue } from '../../api/quantities.ts';
import { forbidden, StatusError } from '../../api/status.ts';
import type { RequestContext } from '../request-context.ts';

export async function confirmResize({ server }: RequestContext, pod: DeepReadonly<Pod>): Promise<void> {
  const { nodeName } = pod.spec;
  const node = nodeName && server.lookup<Node>('', 'nodes', '', nodeName);
  if (!node) return;
  for (const [resource, value] of [
    ['cpu', quantityMillis],
    ['memory', quantityValue],
  ] as const) {
    const requested = value(wholePodTotals(pod.spec, 'requests')[resource] ?? 0);
    const allocatable = value(node.status.allocatable?.[resource] ?? 0);
    if (requested <= allocatable) continue;
    const why = `node didn't have enough allocatable resources: ${resource}, requested: ${requested}, allocatable: ${allocatable}`;
    const { message = '', details } = forbidden(
      { group: '', resource: 'pods' },
      pod.metadata.name ?? '',
      why,
    ).status;
    throw new StatusError(403, 'Forbidden', message, { ...details, causes: [{ reason: 'NodeCapacity' }] });
  }
}
