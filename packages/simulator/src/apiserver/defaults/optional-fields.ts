/**
 * Defaults for fields that only some Pods have, such as probes, lifecycle hooks and environment variables.
 * Source: pkg/apis/core/v1/{defaults,zz_generated.defaults}.go, 1.36.4.
 */

import type {
  Container,
  DownwardAPIVolumeFile,
  EphemeralContainer,
  HTTPGetAction,
  PodCondition,
  PodSpec,
  Probe,
  ResourceRequirements,
  Volume,
} from '../../api/generated/core-v1.ts';
import type { Time } from '../../api/object.ts';
import { podTotals, type ResourceList } from '../../api/pod-totals.ts';

/** The default permissions of a file in a volume: rw-r--r--. */
export const FILE_MODE = 0o644;

export function defaultFiles(source: { items?: DownwardAPIVolumeFile[] } | undefined): void {
  for (const { fieldRef, resourceFieldRef } of source?.items ?? []) {
    if (fieldRef) fieldRef.apiVersion ??= 'v1';
    if (resourceFieldRef) resourceFieldRef.divisor ??= '0';
  }
}

export function defaultContainerFields(container: Container | EphemeralContainer): void {
  for (const { valueFrom } of container.env ?? []) {
    if (valueFrom?.fieldRef) valueFrom.fieldRef.apiVersion ??= 'v1';
    if (valueFrom?.resourceFieldRef) valueFrom.resourceFieldRef.divisor ??= '0';
    if (valueFrom?.fileKeyRef) valueFrom.fileKeyRef.optional ??= false;
  }
  for (const probe of [container.livenessProbe, container.readinessProbe, container.startupProbe]) {
    if (probe) defaultProbe(probe);
  }
  defaultHttpGet(container.lifecycle?.postStart?.httpGet);
  defaultHttpGet(container.lifecycle?.preStop?.httpGet);
  // Drop stopSignal, because its feature gate is off.
  if (container.lifecycle?.stopSignal !== undefined) {
    delete container.lifecycle.stopSignal;
    if (Object.keys(container.lifecycle).length === 0) delete container.lifecycle;
  }
}

function defaultProbe(probe: Probe): void {
  probe.timeoutSeconds ??= 1;
  probe.periodSeconds ??= 10;
  probe.successThreshold ??= 1;
  probe.failureThreshold ??= 3;
  defaultHttpGet(probe.httpGet);
  if (probe.grpc) probe.grpc.service ??= '';
}

function defaultHttpGet(action: HTTPGetAction | undefined): void {
  if (!action) return;
  action.path ??= '/';
  action.scheme ??= 'HTTP';
}

/** Defaults the Pod's `spec.resources.requests` to its containers' total, or else to the Pod's limits. */
export function defaultPodResources(spec: PodSpec, resources: ResourceRequirements): void {
  const only = (amounts: Readonly<ResourceList> = {}, names: RegExp): ResourceList =>
    Object.fromEntries(Object.entries(amounts).filter(([name]) => names.test(name)));
  if (Object.keys({ ...resources.limits, ...resources.requests }).length === 0) return;
  const pages = Object.entries(only(podTotals(spec, 'limits'), /^hugepages-/)).filter(
    ([name]) => !resources.requests?.[name],
  );
  const limits = { ...Object.fromEntries(pages), ...resources.limits };
  if (Object.keys(limits).length === 0) return;
  const inherited = {
    ...only(limits, /^(cpu$|memory$|hugepages-)/),
    ...only(podTotals(spec, 'requests'), /^(cpu|memory)$/),
  };
  const requests = { ...inherited, ...resources.requests };
  resources.limits = limits;
  if (Object.keys(requests).length > 0) resources.requests = requests;
}

/** The `status.conditions` entry for a new Pod that has `spec.schedulingGates`. */
export const gatedCondition = (now: Time): PodCondition => ({
  type: 'PodScheduled',
  status: 'False',
  lastTransitionTime: now,
  reason: 'SchedulingGated',
  message: 'Scheduling is blocked due to non-empty scheduling gates',
});

export function defaultVolumeSource(volume: Omit<Volume, 'name'>): void {
  const { ephemeral, rbd, iscsi, azureDisk, scaleIO } = volume;
  if (volume.hostPath) volume.hostPath.type ??= '';
  if (volume.secret) volume.secret.defaultMode ??= FILE_MODE;
  if (volume.configMap) volume.configMap.defaultMode ??= FILE_MODE;
  if (volume.downwardAPI) volume.downwardAPI.defaultMode ??= FILE_MODE;
  defaultFiles(volume.downwardAPI);
  if (ephemeral?.volumeClaimTemplate) {
    ephemeral.volumeClaimTemplate.metadata ??= {};
    ephemeral.volumeClaimTemplate.spec.volumeMode ??= 'Filesystem';
  }
  if (rbd) {
    rbd.pool ??= 'rbd';
    rbd.user ??= 'admin';
    rbd.keyring ??= '/etc/ceph/keyring';
  }
  if (iscsi) iscsi.iscsiInterface ??= 'default';
  if (azureDisk) {
    azureDisk.cachingMode ??= 'ReadWrite';
    azureDisk.kind ??= 'Shared';
    azureDisk.fsType ??= 'ext4';
    azureDisk.readOnly ??= false;
  }
  if (scaleIO) {
    scaleIO.storageMode ??= 'ThinProvisioned';
    scaleIO.fsType ??= 'xfs';
  }
}
