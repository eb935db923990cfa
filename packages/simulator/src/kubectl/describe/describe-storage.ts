/**
 * `kubectl describe` for PersistentVolumes, their claims and StorageClasses. Source:
 * k8s.io/kubectl/pkg/describe/describe.go.
 */

import { formatAccessModes } from '../../api/access-modes.ts';
import { isDefaultClass } from '../../api/default-class.ts';
import type {
  NodeSelectorRequirement,
  PersistentVolume,
  PersistentVolumeClaim,
  PersistentVolumeSpec,
  Pod,
  Volume,
} from '../../api/generated/core-v1.ts';
import { labelsText } from '../../api/selector-text.ts';
import { age } from '../../api/tables.ts';
import type { CSINode, StorageClass } from '../../api/types/storage-v1.ts';
import type { VolumeAttributesClass } from '../../api/types/volume-attributes-class-v1.ts';
import { formatLongTime } from './describe-object.ts';
import { attributesText, sourceFields, volumeSourceOf, writeVolumeSource } from './describe-volumes.ts';
import { formatOptionalBool, type ObjectDescription } from './describer.ts';

const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';

type VolumeOrClaim = PersistentVolume | PersistentVolumeClaim;

function writeClassAndStatus(
  description: ObjectDescription,
  { metadata, spec, status }: VolumeOrClaim,
): void {
  const { annotations, deletionTimestamp } = metadata;
  const terminating = deletionTimestamp && `Terminating (lasts ${age(deletionTimestamp, description.now)})`;
  description.line('StorageClass', annotations?.[CLASS_ANNOTATION] ?? spec?.storageClassName ?? '');
  description.line('Status', terminating || (status?.phase ?? ''));
}

export function describePersistentVolume(description: ObjectDescription): void {
  const { text } = description;
  const volume = description.object as PersistentVolume;
  const { metadata, spec = {}, status } = volume;
  description.writeHeader();
  description.line('Finalizers', `[${(metadata.finalizers ?? []).join(' ')}]`);
  writeClassAndStatus(description, volume);
  description.line('Claim', spec.claimRef ? `${spec.claimRef.namespace}/${spec.claimRef.name}` : '');
  description.line('Reclaim Policy', spec.persistentVolumeReclaimPolicy ?? '');
  description.line('Access Modes', formatAccessModes(spec.accessModes));
  if (spec.volumeMode) description.line('VolumeMode', spec.volumeMode);
  description.line('Capacity', spec.capacity?.['storage'] ?? '0');
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms;
  description.line('Node Affinity', terms ? '' : '<none>');
  if (terms) text.line(1, `Required Terms:\t${terms.length === 0 ? '<none>' : ''}`);
  for (const [index, { matchExpressions = [] }] of (terms ?? []).entries())
    text.list(2, `Term ${index}`, matchExpressions.map(requirementText));
  description.line('Message', status?.message ?? '');
  text.line(0, 'Source:');
  writeVolumeSource(text, persistentSourceOf(spec));
}

const requirementText = ({ key, operator, values = [] }: NodeSelectorRequirement): string =>
  `${key} ${operator.toLowerCase()}${values.length > 0 ? ` [${values.join(', ')}]` : ''}`;

function persistentSourceOf(spec: PersistentVolumeSpec): object | undefined {
  const { local, csi } = spec;
  if (local) return sourceFields('LocalVolume', { Path: local.path });
  if (!csi) return volumeSourceOf({ name: '', ...spec } as Volume);
  return sourceFields('CSI', {
    Driver: csi.driver,
    FSType: csi.fsType ?? '',
    VolumeHandle: csi.volumeHandle,
    ReadOnly: csi.readOnly ?? false,
    VolumeAttributes: attributesText(csi.volumeAttributes),
  });
}

export async function describePersistentVolumeClaim(description: ObjectDescription): Promise<void> {
  const { text } = description;
  const claim = description.object as PersistentVolumeClaim;
  const { metadata, spec = {}, status = {} } = claim;
  const pods = await description.list<Pod>(`/api/v1/namespaces/${metadata.namespace}/pods`, {});
  description.writeName();
  writeClassAndStatus(description, claim);
  description.line('Volume', spec.volumeName ?? '');
  description.writeLabelsAndAnnotations();
  description.line('Finalizers', `[${(metadata.finalizers ?? []).join(' ')}]`);
  description.line('Capacity', spec.volumeName ? (status.capacity?.['storage'] ?? '0') : '');
  description.line('Access Modes', spec.volumeName ? formatAccessModes(status.accessModes) : '');
  if (spec.volumeMode) description.line('VolumeMode', spec.volumeMode);
  if (spec.dataSource) {
    const { apiGroup, kind, name } = spec.dataSource;
    text.section(0, 'DataSource', { APIGroup: apiGroup ?? undefined, Kind: kind, Name: name });
  }
  const owners = new Set(metadata.ownerReferences?.map(({ uid }) => uid));
  const usesClaim = (pod: Pod) =>
    owners.has(pod.metadata.uid ?? '') ||
    pod.spec.volumes?.some((one) => one.persistentVolumeClaim?.claimName === metadata.name);
  const users = pods.filter(usesClaim).map((pod) => pod.metadata.name ?? '');
  description.line('Used By', users.sort().join('\n\t') || '<none>');
  if (status.conditions?.length) {
    text.line(0, 'Conditions:');
    text.line(1, 'Type\tStatus\tLastProbeTime\tLastTransitionTime\tReason\tMessage');
    text.line(1, '----\t------\t-----------------\t------------------\t------\t-------');
  }
  for (const one of status.conditions ?? []) {
    const times = `${formatLongTime(one.lastProbeTime)} \t${formatLongTime(one.lastTransitionTime)}`;
    text.line(1, `${one.type} \t${one.status} \t${times} \t${one.reason ?? ''} \t${one.message ?? ''}`);
  }
}

export function describeStorageClass(description: ObjectDescription): void {
  const { text } = description;
  const storageClass = description.object as StorageClass;
  const { metadata, mountOptions = [], allowedTopologies } = storageClass;
  description.line('Name', metadata.name);
  description.line('IsDefaultClass', isDefaultClass(storageClass) ? 'Yes' : 'No');
  description.line('Annotations', labelsText(metadata.annotations));
  description.line('Provisioner', storageClass.provisioner);
  description.line('Parameters', labelsText(storageClass.parameters));
  description.line('AllowVolumeExpansion', formatOptionalBool(storageClass.allowVolumeExpansion));
  text.line(0, mountOptions.length > 0 ? 'MountOptions:' : 'MountOptions:\t<none>');
  for (const option of mountOptions) text.line(1, option);
  if (storageClass.reclaimPolicy) description.line('ReclaimPolicy', storageClass.reclaimPolicy);
  if (storageClass.volumeBindingMode) description.line('VolumeBindingMode', storageClass.volumeBindingMode);
  if (allowedTopologies) description.line('AllowedTopologies', allowedTopologies.length > 0 ? '' : '<none>');
  allowedTopologies?.forEach(({ matchLabelExpressions = [] }, index) => {
    const lines = matchLabelExpressions.map((each) => requirementText({ ...each, operator: 'in' }));
    text.list(1, `Term ${index}`, lines);
  });
}

export function describeCsiNode(description: ObjectDescription): void {
  const { text } = description;
  const { metadata, spec } = description.object as CSINode;
  description.writeHeader();
  description.line('CreationTimestamp', formatLongTime(metadata.creationTimestamp));
  text.line(0, 'Spec:');
  if (spec.drivers.length > 0) text.line(1, 'Drivers:');
  for (const { name, nodeID, allocatable, topologyKeys } of spec.drivers) {
    text.section(2, name, { 'Node ID': nodeID });
    if (allocatable?.count !== undefined) text.section(3, 'Allocatables', { Count: allocatable.count });
    if (topologyKeys) text.line(3, `Topology Keys:\t[${topologyKeys.join(' ')}]`);
  }
}

export function describeVolumeAttributesClass(description: ObjectDescription): void {
  const { metadata, driverName, parameters } = description.object as VolumeAttributesClass;
  description.line('Name', metadata.name);
  description.line('Annotations', labelsText(metadata.annotations));
  description.line('DriverName', driverName);
  description.line('Parameters', labelsText(parameters));
}
