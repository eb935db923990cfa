/**
 * Rejects a resize that the Pod's node can't carry out. A real server has two admission plugins for this.
 * Source: plugin/pkg/admission/{nodedeclaredfeatures,podresize}, 1.36.4.
 */

import type { Node, Pod } from '../../../api/generated/core-v1.ts';
import { type DeepReadonly, deepEqual } from '../../../api/object.ts';
import { wholePodTotals } from '../../../api/pod-totals.ts';
import { quantityMillis, quantityValue } from '../../../api/quantities.ts';
import { semanticEqual } from '../../../api/semantic-equal.ts';
import { forbidden, StatusError } from '../../../api/status.ts';
import type { RequestContext } from '../../request/request-context.ts';

type Spec = DeepReadonly<Pod>['spec'];

export function checkResize(
  { server }: RequestContext,
  pod: DeepReadonly<Pod>,
  old: DeepReadonly<Pod>,
): void {
  const { metadata, spec } = pod;
  if (!spec.nodeName || metadata.generation === old.metadata.generation) return;
  const refusal = (why: string, reason?: string): StatusError => {
    const { status } = forbidden({ group: '', resource: 'pods' }, metadata.name ?? '', why);
    const details = { ...status.details, ...(reason && { causes: [{ reason }] }) };
    return new StatusError(403, 'Forbidden', status.message ?? '', details);
  };
  const name = `node "${spec.nodeName}"`;
  const node = server.lookup<Node>('', 'nodes', '', spec.nodeName);
  if (!node) throw refusal(`${name} not found`);
  const missing = featuresFor(spec, old.spec).filter((each) => !node.status.declaredFeatures?.includes(each));
  if (missing.length > 0)
    throw refusal(`pod update requires features ${missing.join(', ')} which are not available on ${name}`);
  const system = node.metadata.labels?.['kubernetes.io/os'] ?? 'linux';
  if (system !== 'linux')
    throw refusal(
      `pod resize is only supported on linux nodes, ${name} is "${system}"`,
      'UnsupportedPlatform',
    );
  const short = shortages(spec, node);
  if (short.length > 0)
    throw refusal(`node didn't have enough allocatable resources: ${short.join('; ')}`, 'NodeCapacity');
}

/** The features that the node must declare to support this resize. */
function featuresFor(spec: Spec, old: Spec): readonly string[] {
  const resizesInit = old.initContainers?.some(
    ({ restartPolicy, resources }, i) =>
      restartPolicy !== 'Always' && !deepEqual(resources, spec.initContainers?.[i]?.resources),
  );
  return [
    ...(semanticEqual(spec.resources, old.resources) ? [] : ['InPlacePodLevelResourcesVerticalScaling']),
    ...(resizesInit ? ['InPlacePodVerticalScalingInitContainers'] : []),
  ];
}

function shortages(spec: Spec, { status }: DeepReadonly<Node>): readonly string[] {
  const requests = wholePodTotals(spec, 'requests');
  return Object.entries({ cpu: quantityMillis, memory: quantityValue }).flatMap(([resource, value]) => {
    const requested = value(requests[resource] ?? 0);
    const allocatable = value(status.allocatable?.[resource] ?? 0);
    return requested > allocatable ? `${resource}, requested: ${requested}, allocatable: ${allocatable}` : [];
  });
}
