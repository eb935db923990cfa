/**
 * Creates, attaches and deletes the volumes of every StorageClass. On a real cluster, each class names a
 * provisioner that someone has installed. Here, this one stands in for all of them. If a claim without a
 * class finds no volume, this also creates the default class `standard`, as in a kind (Kubernetes in Docker)
 * cluster.
 * Source: sigs.k8s.io/sig-storage-lib-external-provisioner/controller, and rancher/local-path-provisioner.
 */

import { isDefaultClass } from '../../api/default-class.ts';
import type {
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  PersistentVolumeSpec,
} from '../../api/generated/core-v1.ts';
import { objectReference } from '../../api/object-reference.ts';
import type { StorageClass, VolumeAttachment } from '../../api/types/storage-v1.ts';
import { findMatchingVolume, selectedNode } from '../../plugin-api/scheduling/persistent-volumes.ts';
import { classAnnotation, classOfClaim } from '../../plugin-api/scheduling/volume-claims.ts';
import { seconds } from '../../sim/time.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { EventRecorder } from '../event-recorder.ts';
import { updateStatus } from '../object-requests.ts';
import { provisionedBy } from './volume-reclaim.ts';
import { chooseVolumeAffinity } from './volume-topology.ts';

const CLASSES = '/apis/storage.k8s.io/v1/storageclasses';
const VOLUMES = '/api/v1/persistentvolumes';
const LOCAL_PATH = 'rancher.io/local-path';
const ATTACH_MICROS = seconds(2);
/** The provisioners that create hostPath volumes on a node. All others create CSI volumes. */
const localProvisioners = [
  LOCAL_PATH,
  'k8s.io/minikube-hostpath',
  'microk8s.io/hostpath',
  'docker.io/hostpath',
];

const standardClass: StorageClass = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'standard', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  provisioner: LOCAL_PATH,
  reclaimPolicy: 'Delete',
  volumeBindingMode: 'WaitForFirstConsumer',
};

export function startController({ sim, client, watch, queue }: ControllerContext): void {
  const recorders = new Map<string, EventRecorder>();
  const claimQueue = queue({ workers: 4, sync: syncClaim });
  const volumeQueue = queue({ workers: 4, sync: syncVolume });
  const classes = watch<StorageClass>(CLASSES);
  const nodes = watch<Node>('/api/v1/nodes');
  const claims = watch<PersistentVolumeClaim>(
    '/api/v1/persistentvolumeclaims',
    onAddOrUpdate(claimQueue.enqueue),
  );
  const volumes = watch<PersistentVolume>(VOLUMES, onAddOrUpdate(volumeQueue.enqueue));
  const attachQueue = queue({ workers: 10, sync: attach });
  const attachments = watch<VolumeAttachment>('/apis/storage.k8s.io/v1/volumeattachments', {
    added: ({ metadata }) => attachQueue.addAfter(metadata.name ?? '', ATTACH_MICROS),
  });

  async function syncClaim(key: string): Promise<void> {
    const claim = claims.get(key);
    if (!claim || claim.spec?.volumeName || claim.metadata.deletionTimestamp) return;
    const { annotations = {}, uid } = claim.metadata;
    if (claim.spec?.storageClassName === undefined && !annotations[classAnnotation])
      return createDefaultClassIfNeeded(claim);
    const storageClass = classes.get(classOfClaim(claim));
    const provisioner = annotations['volume.kubernetes.io/storage-provisioner'];
    if (!storageClass || !provisioner || volumes.has(`pvc-${uid}`)) return;
    if (storageClass.volumeBindingMode === 'WaitForFirstConsumer' && !annotations[selectedNode]) return;
    const events = recorders.get(provisioner) ?? new EventRecorder(sim, client, provisioner);
    recorders.set(provisioner, events);
    const record = (reason: string, message: string): void => events.event(claim, 'Normal', reason, message);
    record('Provisioning', `External provisioner is provisioning volume for claim "${key}"`);
    const volume = buildVolume(claim, storageClass, provisioner);
    if (volume.spec?.csi) {
      const fsType = Object.entries(storageClass.parameters ?? {}).find(([name]) =>
        /fstype$/i.test(name),
      )?.[1];
      if (fsType) volume.spec.csi.fsType = fsType;
      const picked = nodes.get(annotations[selectedNode] ?? '');
      const candidates = picked ? [picked] : [...nodes.values()];
      const affinity = chooseVolumeAffinity(
        storageClass,
        provisioner,
        candidates,
        sim.random('storage-provisioner'),
      );
      if (affinity) volume.spec.nodeAffinity = affinity;
    }
    await client.create(VOLUMES, volume);
    record('ProvisioningSucceeded', `Successfully provisioned volume ${volume.metadata.name}`);
  }

  async function attach(name: string): Promise<void> {
    const attachment = attachments.get(name);
    const volume = volumes.get(attachment?.spec.source.persistentVolumeName ?? '');
    if (attachment && !attachment.status?.attached && volume?.metadata.annotations?.[provisionedBy])
      await updateStatus(client, attachment, { attached: true });
  }

  async function createDefaultClassIfNeeded(claim: PersistentVolumeClaim): Promise<void> {
    if ([...classes.values()].some(isDefaultClass) || classes.has('standard')) return;
    if (!findMatchingVolume(claim, [...volumes.values()])) await client.create(CLASSES, standardClass);
  }

  async function syncVolume(name: string): Promise<void> {
    const volume = volumes.get(name);
    if (!volume?.metadata.annotations?.[provisionedBy] || volume.metadata.deletionTimestamp) return;
    if (volume.status?.phase === 'Released' && volume.spec?.persistentVolumeReclaimPolicy === 'Delete')
      await client.delete(`${VOLUMES}/${name}`);
  }
}

function buildVolume(
  claim: PersistentVolumeClaim,
  { metadata, reclaimPolicy = 'Delete', mountOptions }: StorageClass,
  provisioner: string,
): PersistentVolume {
  const { accessModes, resources, volumeMode, volumeAttributesClassName } = claim.spec ?? {};
  const { storage = '0' } = resources?.requests ?? {};
  const node = claim.metadata.annotations?.[selectedNode];
  const name = `pvc-${claim.metadata.uid}`;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name,
      annotations: {
        ...(provisioner === LOCAL_PATH && node && { 'local.path.provisioner/selected-node': node }),
        [provisionedBy]: provisioner,
      },
    },
    spec: {
      ...(accessModes && { accessModes }),
      capacity: { storage },
      claimRef: objectReference(claim),
      ...sourceOf(claim, name, provisioner),
      ...(mountOptions && { mountOptions }),
      persistentVolumeReclaimPolicy: reclaimPolicy,
      ...(metadata.name && { storageClassName: metadata.name }),
      ...(volumeAttributesClassName && { volumeAttributesClassName }),
      ...(volumeMode && { volumeMode }),
    },
  };
}

function sourceOf({ metadata }: PersistentVolumeClaim, name: string, driver: string): PersistentVolumeSpec {
  if (!localProvisioners.includes(driver)) return { csi: { driver, volumeHandle: name } };
  const path = `/var/local-path-provisioner/${name}_${metadata.namespace}_${metadata.name}`;
  const node = metadata.annotations?.[selectedNode];
  const isNode = { key: 'kubernetes.io/hostname', operator: 'In', values: [node ?? ''] };
  return {
    hostPath: { path, type: 'DirectoryOrCreate' },
    ...(node && { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [isNode] }] } } }),
  };
}
