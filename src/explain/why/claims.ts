/** A Pod's PersistentVolumeClaims, and what's wrong with them. */
import { isFullyBound } from '@one-pod/simulator/plugin-api/scheduling/persistent-volumes.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { claimNameOf, classOfClaim } from '@one-pod/simulator/plugin-api/scheduling/volume-claims.ts';
import { type ClueEvidence, clue } from './causes/clue.ts';
import type { ClaimProblem, Remark } from './causes/unscheduled.ts';
import type { ClusterExport, ExportedObject } from './cluster-export.ts';
import type { Requirement } from './pods.ts';

export interface PodClaim {
  readonly name: string;
  readonly claim: ExportedObject<'persistentvolumeclaims'> | undefined;
  readonly volume: ExportedObject<'persistentvolumes'> | undefined;
  readonly storageClass: ExportedObject<'storageclasses'> | undefined;
}

export const claimNames = (pod: ReadonlyPod): string[] =>
  (pod.spec.volumes ?? []).flatMap((volume) => claimNameOf(pod, volume) ?? []);

export const claimsOf = (pod: ReadonlyPod, cluster: ClusterExport): PodClaim[] =>
  claimNames(pod).map((name) => {
    const claim = cluster.get('persistentvolumeclaims', `${pod.metadata.namespace}/${name}`);
    const volume = cluster.get('persistentvolumes', claim?.spec?.volumeName ?? '');
    return { name, claim, volume, storageClass: claim && cluster.get('storageclasses', classOfClaim(claim)) };
  });

export const waitsForPod = ({ claim, storageClass }: PodClaim): boolean =>
  storageClass?.volumeBindingMode === 'WaitForFirstConsumer' && !claim?.spec?.volumeName;

/**
 * Returns the label requirements that a node must meet to reach a claim's volume, or the one that would be
 * created for it.
 */
export function nodeRequirementsOf({ volume, storageClass }: PodClaim): Requirement[] {
  if (!volume)
    return (storageClass?.allowedTopologies?.[0]?.matchLabelExpressions ?? []).map((label) => ({
      ...label,
      operator: 'In',
    }));
  const zones = Object.entries(volume.metadata.labels ?? {})
    .filter(([key]) => /kubernetes\.io\/(?:zone|region)$/.test(key))
    .map(
      ([key, value]): Requirement => ({
        key: key.replace('failure-domain.beta', 'topology'),
        operator: 'In',
        values: value.split('__'),
      }),
    );
  return [...(volume.spec?.nodeAffinity?.required?.nodeSelectorTerms?.[0]?.matchExpressions ?? zones)];
}

/** Returns a note for the diagnosis if no node can reach two of the Pod's volumes, as in different zones. */
export function findDistantVolumes(pod: ReadonlyPod, cluster: ClusterExport): Remark | undefined {
  const places = claimsOf(pod, cluster)
    .flatMap((claim) =>
      claim.volume ? nodeRequirementsOf(claim).map((place) => ({ ...place, claim: claim.name })) : [],
    )
    .filter(({ operator }) => operator === 'In');
  for (const a of places) {
    const b = places.find(
      ({ key, values = [] }) => key === a.key && !values.some((value) => a.values?.includes(value)),
    );
    if (b) return { kind: 'distant volumes', places: [a, b] };
  }
  return undefined;
}

/** Returns a note for the diagnosis about each claim that keeps the Pod off every node. */
export const claimRemarks = (pod: ReadonlyPod, cluster: ClusterExport): Remark[] =>
  claimsOf(pod, cluster).flatMap((podClaim) => {
    const { name, claim } = podClaim;
    const problem = problemOf(podClaim, cluster);
    if (!problem) return [];
    const quote = claim && cluster.eventsOf(claim).at(-1)?.message;
    return {
      kind: 'claim',
      name,
      claim,
      problem,
      quote,
      clue: clue('unusable claim', lackingPart(podClaim)),
    };
  });

function lackingPart({ name, claim, storageClass }: PodClaim): ClueEvidence {
  if (!claim) return { object: 'PersistentVolumeClaim', name };
  const className = !storageClass && !claim.spec?.volumeName && classOfClaim(claim);
  return className ? { object: 'StorageClass', name: className } : { value: name };
}

function problemOf(podClaim: PodClaim, cluster: ClusterExport): ClaimProblem | undefined {
  const { claim, volume, storageClass } = podClaim;
  if (!claim) return { kind: 'missing', isLeftOut: cluster.lacks('persistentvolumeclaims') };
  if (claim.metadata.deletionTimestamp) return { kind: 'being deleted' };
  const [volumeName, className] = [claim.spec?.volumeName, classOfClaim(claim)];
  if (volumeName && !volume)
    return { kind: 'missing volume', volume: volumeName, isLeftOut: cluster.lacks('persistentvolumes') };
  if (isFullyBound(claim) || waitsForPod(podClaim)) return undefined;
  if (volumeName) return { kind: 'not bound', volume: volumeName };
  if (className === '') return { kind: 'no class' };
  if (storageClass?.provisioner === 'kubernetes.io/no-provisioner')
    return { kind: 'no provisioner', storageClass: className };
  if (storageClass) return { kind: 'not provisioned', provisioner: storageClass.provisioner };
  const others = cluster.list('storageclasses').map(({ metadata: { name = '' } }) => name);
  return {
    kind: 'missing class',
    storageClass: className,
    isLeftOut: cluster.lacks('storageclasses'),
    others,
  };
}
