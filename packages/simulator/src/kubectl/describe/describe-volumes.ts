/** A Pod's volumes in `kubectl describe`. Source: k8s.io/kubectl/pkg/describe/describe.go, `describeVolumes`. */

import type { Volume } from '../../api/generated/core-v1.ts';
import { sortedEntries } from '../../api/sorted-keys.ts';
import type { StringMap } from '../cmd/records.ts';
import { driverSourceOf } from './describe-drivers.ts';
import { writeAnnotations, writeLabels } from './describe-object.ts';
import { TabbedText } from './tabbed-text.ts';

/** The attributes of a CSI volume, one per line. */
export function attributesText(attributes?: StringMap): string {
  const lines = sortedEntries(attributes).map(([key, value]) => `    ${key}=${value}`);
  return lines.join('\n        \t') || '<none>';
}

export function writeVolumes(text: TabbedText, volumes: readonly Volume[] | undefined, indent = ''): void {
  if (!volumes?.length) return text.line(0, `${indent}Volumes:\t<none>`);
  text.line(0, `${indent}Volumes:`);
  for (const volume of volumes) {
    text.line(1, `${indent && ' '}${volume.name}:`);
    writeVolumeSource(text, volumeSourceOf(volume));
    if (volume.projected) writeProjections(text, volume.projected);
    if (volume.downwardAPI) text.line(2, 'Items:');
    for (const { fieldRef, resourceFieldRef, path } of volume.downwardAPI?.items ?? [])
      text.line(3, `${fieldRef?.fieldPath ?? resourceFieldRef?.resource} -> ${path}`);
    if (volume.ephemeral) writeClaimTemplate(text, volume.ephemeral);
    if (volume.csi) text.line(2, `VolumeAttributes:\t${attributesText(volume.csi.volumeAttributes)}`);
  }
}

export function writeVolumeSource(text: TabbedText, fields: object | undefined): void {
  if (!fields) return text.line(1, '<unknown>');
  // The real kubectl prints no colon after `ISCSIInterface`.
  for (const [title, value] of Object.entries(fields))
    text.line(2, `${title}${title === 'ISCSIInterface' ? '' : ':'}\t${value}`);
}

function writeClaimTemplate(text: TabbedText, ephemeral: NonNullable<Volume['ephemeral']>): void {
  const { metadata, spec } = ephemeral.volumeClaimTemplate ?? {};
  text.fields(2, { StorageClass: spec?.storageClassName ?? '', Volume: spec?.volumeName ?? '' });
  const pairs = new TabbedText({ aligned: false });
  writeLabels(pairs, 'Labels', metadata?.labels);
  writeAnnotations(pairs, metadata?.annotations);
  // kubectl indents both the title and the value on these lines.
  for (const line of pairs.toString().trimEnd().split('\n')) text.line(2, line.replace(/\t(?! )/, '\t    '));
  text.fields(2, { Capacity: '', 'Access Modes': '', VolumeMode: spec?.volumeMode ?? '' });
  if (!spec?.dataSource) return;
  const { apiGroup, kind, name } = spec.dataSource;
  text.section(2, 'DataSource', { APIGroup: apiGroup || undefined, Kind: kind, Name: name });
}

const explanations = {
  AWSElasticBlockStore: 'a Persistent Disk resource in AWS',
  ConfigMap: 'a volume populated by a ConfigMap',
  CSI: 'a Container Storage Interface (CSI) volume source',
  DownwardAPI: 'a volume populated by information about the pod',
  EmptyDir: "a temporary directory that shares a pod's lifetime",
  EphemeralVolume: 'an inline specification for a volume that gets created and deleted with the pod',
  FC: 'a Fibre Channel disk',
  GCEPersistentDisk: 'a Persistent Disk resource in Google Compute Engine',
  GitRepo: 'a volume that is pulled from git when the pod is created',
  HostPath: 'bare host directory volume',
  Image: 'a container image or OCI artifact',
  ISCSI: "an ISCSI Disk resource that is attached to a kubelet's host machine and then exposed to the pod",
  LocalVolume: 'a persistent volume backed by local storage on a node',
  NFS: 'an NFS mount that lasts the lifetime of a pod',
  PersistentVolumeClaim: 'a reference to a PersistentVolumeClaim in the same namespace',
  Projected: 'a volume that contains injected data from multiple sources',
  Secret: 'a volume populated by a Secret',
};

export const sourceFields = (type: keyof typeof explanations, fields = {}): object => ({
  Type: `${type} (${explanations[type]})`,
  ...fields,
});

/** The type and the fields to show for a volume, or undefined if kubectl doesn't know the type. */
export function volumeSourceOf(volume: Volume): object | undefined {
  const { emptyDir, hostPath, secret, configMap, persistentVolumeClaim: claim, nfs, csi, image } = volume;
  const Optional = (secret ?? configMap)?.optional ?? false;
  const ReadOnly = (claim ?? nfs ?? csi)?.readOnly ?? false;
  if (hostPath)
    return sourceFields('HostPath', { Path: hostPath.path, HostPathType: hostPath.type ?? '<none>' });
  if (emptyDir) {
    const limit = emptyDir.sizeLimit ?? '0';
    return sourceFields('EmptyDir', {
      Medium: emptyDir.medium ?? '',
      SizeLimit: limit === '0' ? '<unset>' : limit,
    });
  }
  if (secret) return sourceFields('Secret', { SecretName: secret.secretName, Optional });
  if (configMap) return sourceFields('ConfigMap', { Name: configMap.name, Optional });
  if (claim) return sourceFields('PersistentVolumeClaim', { ClaimName: claim.claimName, ReadOnly });
  if (nfs) return sourceFields('NFS', { Server: nfs.server, Path: nfs.path, ReadOnly });
  if (csi) return sourceFields('CSI', { Driver: csi.driver, FSType: csi.fsType ?? '', ReadOnly });
  if (volume.downwardAPI) return sourceFields('DownwardAPI');
  if (volume.ephemeral) return sourceFields('EphemeralVolume');
  if (image) return sourceFields('Image', { Reference: image.reference, PullPolicy: image.pullPolicy });
  return volume.projected ? sourceFields('Projected') : externalSourceOf(volume);
}

function writeProjections(text: TabbedText, { sources }: NonNullable<Volume['projected']>): void {
  for (const { secret, downwardAPI, configMap, serviceAccountToken: token } of sources ?? []) {
    const Optional = (secret ?? configMap)?.optional ?? false;
    if (secret) writeVolumeSource(text, { SecretName: secret.name, Optional });
    else if (downwardAPI) writeVolumeSource(text, { DownwardAPI: true });
    else if (configMap) writeVolumeSource(text, { ConfigMapName: configMap.name, Optional });
    else if (token) writeVolumeSource(text, { TokenExpirationSeconds: token.expirationSeconds });
  }
}

/** Returns the fields to show for external storage with an in-tree driver, such as iSCSI or AWS EBS. */
function externalSourceOf(volume: Volume): object | undefined {
  const { awsElasticBlockStore: aws, gcePersistentDisk: gce, gitRepo: git, iscsi, fc } = volume;
  const { fsType = '', readOnly = false } = aws ?? gce ?? iscsi ?? fc ?? {};
  const disk = { FSType: fsType, Partition: (aws ?? gce)?.partition ?? 0, ReadOnly: readOnly };
  if (aws) return sourceFields('AWSElasticBlockStore', { VolumeID: aws.volumeID, ...disk });
  if (gce) return sourceFields('GCEPersistentDisk', { PDName: gce.pdName, ...disk });
  if (git) return sourceFields('GitRepo', { Repository: git.repository, Revision: git.revision ?? '' });
  if (fc) {
    const targets = fc.targetWWNs?.join(', ') ?? '';
    return sourceFields('FC', {
      TargetWWNs: targets,
      LUN: fc.lun ?? '<none>',
      FSType: fsType,
      ReadOnly: readOnly,
    });
  }
  // An empty name means that the source is from a PersistentVolume, not from a Pod.
  if (!iscsi) return driverSourceOf(volume, volume.name === '');
  return sourceFields('ISCSI', {
    TargetPortal: iscsi.targetPortal,
    IQN: iscsi.iqn,
    Lun: iscsi.lun ?? 0,
    ISCSIInterface: iscsi.iscsiInterface ?? '',
    FSType: fsType,
    ReadOnly: readOnly,
    Portals: `[${iscsi.portals?.join(' ') ?? ''}]`,
    DiscoveryCHAPAuth: iscsi.chapAuthDiscovery ?? false,
    SessionCHAPAuth: iscsi.chapAuthSession ?? false,
    SecretRef: iscsi.secretRef ? `&LocalObjectReference{Name:${iscsi.secretRef.name},}` : 'nil',
    InitiatorName: iscsi.initiatorName ?? '<none>',
  });
}
