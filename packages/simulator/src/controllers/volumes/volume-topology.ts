/** Which nodes can reach a new volume. Source: kubernetes-csi/external-provisioner, pkg/controller/topology.go. */
import { isZonalDriver } from '../../api/attachable-volumes.ts';
import type { Node, VolumeNodeAffinity } from '../../api/generated/core-v1.ts';
import type { StorageClass } from '../../api/types/storage-v1.ts';
import { allowsTopology } from '../../plugin-api/scheduling/persistent-volumes.ts';
import type { RandomStream } from '../../sim/random.ts';

const ZONE = 'topology.kubernetes.io/zone';

/**
 * Chooses a new volume's node affinity. A zonal cloud disk gets the zone of a random candidate. Any other
 * volume gets its class's `allowedTopologies`.
 * @param candidates the node that the scheduler has picked, or else all nodes
 */
export function chooseVolumeAffinity(
  storageClass: StorageClass,
  driver: string,
  candidates: readonly Node[],
  random: RandomStream,
): VolumeNodeAffinity | undefined {
  const zones = candidates.flatMap(({ metadata: { labels = {} } }) =>
    allowsTopology(storageClass, labels) ? (labels[ZONE] ?? []) : [],
  );
  const isZonal = zones.length > 0 && isZonalDriver(driver, storageClass.parameters);
  const terms = isZonal
    ? [{ matchLabelExpressions: [{ key: ZONE, values: [zones[random.below(zones.length)] ?? ''] }] }]
    : (storageClass.allowedTopologies ?? []);
  const nodeSelectorTerms = terms.map(({ matchLabelExpressions = [] }) => ({
    matchExpressions: matchLabelExpressions.map((each) => ({ ...each, operator: 'In' })),
  }));
  return terms.length > 0 ? { required: { nodeSelectorTerms } } : undefined;
}
