/** Where a workload keeps its files, which decides whether its Pod can move or run twice. */

import { isDiskDriver } from '@one-pod/simulator/api/attachable-volumes.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import type { FieldPlace } from '../../../explain/manifest/lines.ts';
import { findWellFormed, namespaceOf, type WorkloadTemplate } from '../../../explain/manifest/templates.ts';
import { claimsOf } from './unlucky-node.ts';

/** The volume types of which each Pod gets its own copy. */
const PRIVATE_VOLUMES = ['emptyDir', 'ephemeral', 'configMap', 'secret', 'projected', 'downwardAPI', 'image'];

/**
 * Matches host paths that belong to the node, such as sockets and logs. They aren't app data that a move
 * would lose.
 */
const NODE_PATHS =
  /^\/(?:$|(?:dev|proc|sys|run|etc|boot|lib|lib64|s?bin|usr\/(?:s?bin|lib|src|share)|opt\/cni|var\/(?:run|log|cache|lib\/(?:kubelet|docker|containerd)))(?:\/|$)|tmp\/?$)|\.sock$/;

const isWritten = ({ containers }: WorkloadTemplate, volume: string): boolean =>
  containers.some(({ container }) =>
    container.volumeMounts?.some(({ name, readOnly }) => name === volume && !readOnly),
  );

/**
 * Whether the Pods have a PersistentVolumeClaim, or write to another shared volume. Two such Pods can pass
 * the rehearsal and still corrupt their data.
 */
export const sharesFolder = (template: WorkloadTemplate): boolean =>
  (template.spec.volumes ?? []).some(
    (volume) =>
      volume.persistentVolumeClaim ||
      (isWritten(template, volume.name) && !PRIVATE_VOLUMES.some((type) => type in volume)),
  );

/** Whether one of a Pod's volumes is still there after the Pod is deleted. */
export const hasLastingVolume = (template: WorkloadTemplate): boolean =>
  sharesFolder(template) || Boolean(template.workload.spec?.volumeClaimTemplates?.length);

export interface NodeData {
  /** The path on the node, such as `/srv/ledger`. */
  readonly path: string;
  readonly place: FieldPlace;
}

/** A `hostPath` that the app writes to: its own, or that of a PersistentVolume that isn't tied to a node. */
export function nodeDataOf(template: WorkloadTemplate, objects: readonly KubeObject[]): NodeData | undefined {
  const { spec, workload, namespace, at } = template;
  const written = (spec.volumes ?? [])
    .map((volume, index) => ({ ...volume, place: at('volumes', index) }))
    .filter(({ name }) => isWritten(template, name));
  const claims = [
    ...(workload.spec?.volumeClaimTemplates ?? []),
    ...findWellFormed<PersistentVolumeClaim>(objects, 'PersistentVolumeClaim')
      .map(([claim]) => claim)
      .filter(
        (claim) =>
          namespaceOf(claim) === namespace &&
          written.some((each) => each.persistentVolumeClaim?.claimName === claim.metadata.name),
      ),
  ];
  const claimed = findWellFormed<PersistentVolume>(objects, 'PersistentVolume')
    .filter(([volume]) => !volume.spec?.nodeAffinity && claims.some((claim) => canBind(claim, volume)))
    .map(([volume, document]) => ({
      hostPath: volume.spec?.hostPath,
      place: { document, path: ['spec', 'hostPath'] },
    }));
  return [...written, ...claimed].flatMap(({ hostPath, place }) =>
    hostPath && !NODE_PATHS.test(hostPath.path) && !/Socket|Device/.test(hostPath.type ?? '')
      ? { path: hostPath.path, place }
      : [],
  )[0];
}

/**
 * Returns the name of a claim whose disk exists outside the manifest. The engine can't simulate attaching
 * such a disk.
 */
export function outsideClaimOf(
  template: WorkloadTemplate,
  objects: readonly KubeObject[],
): string | undefined {
  const claims = findWellFormed<PersistentVolumeClaim>(objects, 'PersistentVolumeClaim');
  const disks = findWellFormed<PersistentVolume>(objects, 'PersistentVolume').filter(([{ spec = {} }]) =>
    spec.csi ? isDiskDriver(spec.csi.driver) : !(spec.hostPath || spec.local || spec.nfs),
  );
  return claimsOf(template).find((name) => {
    const [claim] =
      claims.find(([each]) => each.metadata.name === name && namespaceOf(each) === template.namespace) ?? [];
    return !claim || disks.some(([disk]) => canBind(claim, disk));
  });
}

function canBind(claim: Partial<PersistentVolumeClaim>, { metadata, spec }: PersistentVolume): boolean {
  const { volumeName, selector, storageClassName = '' } = claim.spec ?? {};
  if (volumeName) return volumeName === metadata.name;
  if (spec?.claimRef) return String(spec.claimRef.name).startsWith(String(claim.metadata?.name));
  return (
    storageClassName === (spec?.storageClassName ?? '') &&
    Object.entries(selector?.matchLabels ?? {}).every(([key, value]) => metadata.labels?.[key] === value)
  );
}
