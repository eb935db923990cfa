/** Validates a PersistentVolume. Source: pkg/apis/core/validation `ValidatePersistentVolume`, `…Update`. */

import type {
  PersistentVolume,
  PersistentVolumeSpec,
  SecretReference,
} from '../../../api/generated/core-v1.ts';
import { type DeepReadonly, deepEqual } from '../../../api/object.ts';
import { semanticEqual } from '../../../api/semantic-equal.ts';
import type { ReasonCause } from '../../../api/status.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors, dnsSubdomainErrors, localPathErrors } from '../../../api/validation/names.ts';
import { goStruct } from '../../decoding/go-struct.ts';
import { type Check, requireName, type Validate, type ValidateUpdate, type Warnings } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { validateNodeSelector } from '../pods/affinity.ts';
import { deprecatedVolumes } from '../pods/rare-warnings.ts';
import { structDiff } from '../struct-diff.ts';
import {
  ISCSI_LENGTH_MAX,
  iscsiTooLong,
  type SourceFields,
  validateDriverName,
  validateIscsi,
  validateNetworkVolume,
} from './network-volumes.ts';
import { classAnnotationWarnings } from './persistent-volume-claim.ts';
import {
  validateAccessModes,
  validateClassAndMode,
  validateNotNegative,
  validateSize,
} from './volume-claims.ts';

/** The volume sources, in the order in which the server checks them. A volume may only have one. */
const sources = (
  'hostPath gcePersistentDisk awsElasticBlockStore glusterfs flocker nfs rbd quobyte cephfs iscsi cinder fc ' +
  'flexVolume azureFile vsphereVolume photonPersistentDisk portworxVolume azureDisk scaleIO local storageos csi'
).split(' ') as readonly (keyof PersistentVolumeSpec)[];

const fieldNames: Readonly<Record<string, string>> = { gcePersistentDisk: 'persistentDisk' };

export const validate: Validate<PersistentVolume> = ({ metadata, spec = {} }) => {
  const errors = validateMetadata(metadata);
  validateSpec(spec, metadata.name ?? '', errors);
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<PersistentVolume> = (volume, old) => {
  const errors = new ErrorList();
  // The real server validates the volume twice on an update, so each error appears twice.
  errors.causes.push(...validate(volume), ...validate(volume));
  const { spec = {} } = volume;
  const before = old.spec ?? {};
  const [now, then] = [sourceOf(spec), sourceOf(before)];
  // A CSI volume's controllerExpandSecretRef can be added later.
  if (now.csi && before.csi && !before.csi.controllerExpandSecretRef) {
    const { controllerExpandSecretRef: _, ...rest } = now.csi;
    now.csi = rest;
  }
  if (!semanticEqual(now, then)) {
    const field = 'spec.persistentvolumesource';
    const changes = structDiff('PersistentVolumeSource', then, now);
    errors.forbidden(field, `${field} is immutable after creation\n${changes}`);
  }
  errors.immutable('volumeMode', spec.volumeMode, before.volumeMode);
  if (before.nodeAffinity && !deepEqual(withStableLabels(before, spec), spec.nodeAffinity)) {
    const why = 'field is immutable, except for updating from beta label to GA';
    errors.invalid(
      'nodeAffinity',
      spec.nodeAffinity ? goStruct('VolumeNodeAffinity', spec.nodeAffinity) : null,
      why,
    );
  }
  if (before.volumeAttributesClassName !== undefined && spec.volumeAttributesClassName === undefined)
    errors.forbidden('spec.volumeAttributesClassName', 'update from non-nil value to nil is forbidden');
  return errors.causes;
};

type Source = { -readonly [K in keyof PersistentVolumeSpec]?: DeepReadonly<PersistentVolumeSpec>[K] };

const sourceOf = (spec: DeepReadonly<PersistentVolumeSpec>): Source =>
  Object.fromEntries(sources.flatMap((name) => (spec[name] === undefined ? [] : [[name, spec[name]]])));

const stableLabels: Readonly<Record<string, string>> = {
  'failure-domain.beta.kubernetes.io/zone': 'topology.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region': 'topology.kubernetes.io/region',
  'beta.kubernetes.io/os': 'kubernetes.io/os',
  'beta.kubernetes.io/arch': 'kubernetes.io/arch',
  'beta.kubernetes.io/instance-type': 'node.kubernetes.io/instance-type',
};

/** The old node affinity, with each beta label renamed where the new affinity uses the stable label. */
function withStableLabels(
  { nodeAffinity: old }: DeepReadonly<PersistentVolumeSpec>,
  { nodeAffinity: now }: DeepReadonly<PersistentVolumeSpec>,
): unknown {
  const nodeSelectorTerms = old?.required?.nodeSelectorTerms?.map((term, i) => ({
    ...term,
    ...(term.matchExpressions && {
      matchExpressions: term.matchExpressions.map((requirement, j) => {
        const key = now?.required?.nodeSelectorTerms?.[i]?.matchExpressions?.[j]?.key;
        return stableLabels[requirement.key ?? ''] === key && key ? { ...requirement, key } : requirement;
      }),
    }),
  }));
  return { ...old, ...(old?.required && { required: { ...old.required, nodeSelectorTerms } }) };
}

function validateSpec(spec: DeepReadonly<PersistentVolumeSpec>, name: string, errors: ErrorList): void {
  const { capacity = {}, persistentVolumeReclaimPolicy: policy, nodeAffinity } = spec;
  validateAccessModes(spec, 'spec', '', errors);
  const resources = Object.keys(capacity);
  if (resources.length === 0) errors.required('spec.capacity');
  if (capacity.storage === undefined || resources.length > 1)
    errors.notSupported('spec.capacity', spec.capacity ?? null, ['storage']);
  for (const [resource, size] of Object.entries(capacity)) {
    validateNotNegative(`spec.capacity[${resource}]`, size, errors);
    validateSize(`spec.capacity[${resource}]`, size, errors);
  }
  if (policy) errors.oneOf('spec.persistentVolumeReclaimPolicy', policy, ['Delete', 'Recycle', 'Retain']);
  if (nodeAffinity?.required)
    validateNodeSelector(nodeAffinity.required, 'spec.nodeAffinity.required', errors);
  else if (nodeAffinity)
    errors.required('spec.nodeAffinity.required', 'must specify required node constraints');
  validateSources(spec, name, errors);
  validateClassAndMode(spec, 'spec', errors);
  validateAttributesClass(spec, errors);
}

/** Validates the inline volume spec of a VolumeAttachment. `field` is the spec's path. */
export function inlineVolumeErrors(spec: DeepReadonly<PersistentVolumeSpec>, field: string): ReasonCause[] {
  const errors = new ErrorList();
  const forbid = (name: string, isWrong: unknown, rule = 'may not be specified'): void => {
    if (isWrong) errors.forbidden(`spec.${name}`, `${rule} in the context of inline volumes`);
  };
  const { persistentVolumeReclaimPolicy: policy = 'Retain', volumeMode = 'Filesystem' } = spec;
  forbid('claimRef', spec.claimRef);
  forbid('capacity', spec.capacity);
  if (!spec.csi) errors.required('spec.csi', 'has to be specified in the context of inline volumes');
  validateAccessModes(spec, 'spec', '', errors);
  forbid('persistentVolumeReclaimPolicy', policy !== 'Retain', 'may only be Retain');
  forbid('nodeAffinity', spec.nodeAffinity);
  validateSources(spec, '', errors);
  forbid('storageClassName', spec.storageClassName);
  forbid('volumeMode', volumeMode !== 'Filesystem', 'may not specify volumeMode other than Filesystem');
  return errors.causes.map((cause) => ({ ...cause, field: cause.field?.replace('spec', field) ?? field }));
}

function validateSources(spec: DeepReadonly<PersistentVolumeSpec>, name: string, errors: ErrorList): void {
  const { persistentVolumeReclaimPolicy: policy, hostPath } = spec;
  const [first, ...more] = sources.filter((source) => spec[source]);
  if (first) validateSource(spec, first, name, errors);
  else errors.required('spec', 'must specify a volume type');
  // The real server accepts a flexVolume alongside another volume type.
  for (const source of more)
    if (source === 'flexVolume') validateSource(spec, source, name, errors);
    else
      errors.forbidden(
        `spec.${source === 'cephfs' ? 'cephFS' : source}`,
        'may not specify more than 1 volume type',
      );
  if (policy === 'Recycle' && /^[./]*\/[./]*$/.test(hostPath?.path ?? ''))
    errors.forbidden(
      'spec.persistentVolumeReclaimPolicy',
      "may not be 'recycle' for a hostPath mount of '/'",
    );
}

function validateAttributesClass(spec: DeepReadonly<PersistentVolumeSpec>, errors: ErrorList): void {
  const { volumeAttributesClassName: attributesClass } = spec;
  if (attributesClass === undefined) return;
  const field = 'spec.volumeAttributesClassName';
  if (attributesClass === '') errors.required(field, 'an empty string is disallowed');
  else errors.allInvalid(field, attributesClass, dnsSubdomainErrors(attributesClass));
  if (!spec.csi) errors.required('spec.csi', 'has to be specified when using volumeAttributesClassName');
}

function validateSource(
  spec: DeepReadonly<PersistentVolumeSpec>,
  name: keyof PersistentVolumeSpec,
  volumeName: string,
  errors: ErrorList,
): void {
  const { glusterfs, iscsi, azureFile, local, csi, nodeAffinity } = spec;
  const at = `spec.${fieldNames[name] ?? name}`;
  validateNetworkVolume(name, spec[name] as unknown as SourceFields, at, errors);
  if (name === 'glusterfs' && glusterfs?.endpointsNamespace !== undefined) {
    const namespace = glusterfs.endpointsNamespace;
    const why = 'if the endpointnamespace is set, it must be a valid namespace name';
    errors.allInvalid(`${at}.endpointsNamespace`, namespace, namespace ? dnsLabelErrors(namespace) : [why]);
  } else if (name === 'iscsi' && iscsi) {
    if (!iscsi.targetPortal) errors.required(`${at}.targetPortal`);
    const interfaceName = `${volumeName}:${iscsi.targetPortal ?? ''}`;
    if (iscsi.initiatorName !== undefined && interfaceName.length > ISCSI_LENGTH_MAX)
      errors.invalid(`${at}.targetportal`, iscsi.targetPortal, iscsiTooLong);
    validateIscsi(iscsi, at, 'must be valid format', errors);
    if (iscsi.secretRef && !iscsi.secretRef.name) errors.required(`${at}.secretRef.name`);
  } else if (name === 'azureFile' && azureFile?.secretNamespace === '')
    errors.required(`${at}.secretNamespace`);
  else if (name === 'cinder' || name === 'storageos') {
    const { secretRef } = spec[name] ?? {};
    if (secretRef && !secretRef.name) errors.required(`${at}.secretRef.name`);
    if (secretRef && !secretRef.namespace) errors.required(`${at}.secretRef.namespace`);
  } else if (name === 'local' && local) {
    if (!local.path) errors.required(`${at}.path`);
    else errors.allInvalid(`${at}.path`, local.path, localPathErrors(local.path, false));
    if (!nodeAffinity) errors.required('spec.nodeAffinity', 'Local volume requires node affinity');
  } else if (name === 'csi' && csi) {
    validateDriverName(csi.driver, `${at}.driver`, errors);
    if (!csi.volumeHandle) errors.required(`${at}.volumeHandle`);
    for (const key of [
      'controllerPublishSecretRef',
      'controllerExpandSecretRef',
      'nodePublishSecretRef',
      'nodeExpandSecretRef',
    ] as const)
      validateSecretRef(csi[key], `${at}.${key}`, errors);
  }
}

const validateSecretRef: Check<SecretReference | undefined> = (reference, field, errors) => {
  if (!reference) return;
  const { name, namespace } = reference;
  requireName(`${field}.name`, name, dnsSubdomainErrors, errors);
  requireName(`${field}.namespace`, namespace, dnsLabelErrors, errors);
};

export const warnings: Warnings<PersistentVolume> = ({ metadata, spec = {} }) => {
  const messages = classAnnotationWarnings(metadata);
  if (spec.persistentVolumeReclaimPolicy === 'Recycle')
    messages.push(
      'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
    );
  for (const source of [
    'cephfs',
    'photonPersistentDisk',
    'scaleIO',
    'storageos',
    'glusterfs',
    'rbd',
  ] as const)
    if (spec[source])
      messages.push(`spec.${source === 'storageos' ? 'storageOS' : source}: ${deprecatedVolumes[source]}`);
  return messages;
};
