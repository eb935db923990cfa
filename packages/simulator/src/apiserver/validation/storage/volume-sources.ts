/** Validates the sources of a Pod's volumes. Source: pkg/apis/core/validation/validation.go `validateVolumeSource`. */

import { goQuote } from '../../../api/encoding/go-quote.ts';
import type { Volume } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, localPathErrors } from '../../../api/validation/names.ts';
import { requireOneOf } from '../checks.ts';
import {
  ISCSI_LENGTH_MAX,
  iscsiTooLong,
  type SourceFields,
  validateDriverName,
  validateIscsi,
  validateNetworkVolume,
} from './network-volumes.ts';
import { validateClaimTemplate } from './persistent-volume-claim.ts';
import { validateProjected } from './projected-volume.ts';
import { validateFiles, validateItems, validateMode } from './volume-files.ts';

/** The volume sources, in the order in which the server checks them. A volume may only have one. */
const sources = (
  'emptyDir hostPath gitRepo gcePersistentDisk awsElasticBlockStore secret nfs iscsi glusterfs flocker ' +
  'persistentVolumeClaim rbd cinder cephfs quobyte downwardAPI fc flexVolume configMap azureFile vsphereVolume ' +
  'photonPersistentDisk portworxVolume azureDisk storageos projected scaleIO csi ephemeral image'
).split(' ') as readonly (keyof Volume)[];

/** Sources whose names are spelled differently in error messages. */
const fieldNames: Readonly<Record<string, string>> = { gcePersistentDisk: 'persistentDisk' };
const forbiddenNames: Readonly<Record<string, string>> = { cephfs: 'cephFS', downwardAPI: 'downwarAPI' };

const pullPolicies = ['Always', 'IfNotPresent', 'Never'];

/** Checks that a volume has exactly one source, and validates it. `podName` is empty for a Pod template. */
export function validateVolumeSource(
  volume: DeepReadonly<Volume>,
  field: string,
  podName: string,
  errors: ErrorList,
): void {
  const [first, ...more] = sources.filter((source) => volume[source]);
  if (!first) return errors.required(field, 'must specify a volume type');
  validateSourceFields(volume, first, field, podName, errors);
  for (const source of more)
    errors.forbidden(
      `${field}.${forbiddenNames[source] ?? source}`,
      'may not specify more than 1 volume type',
    );
}

function validateSourceFields(
  volume: DeepReadonly<Volume>,
  name: keyof Volume,
  field: string,
  podName: string,
  errors: ErrorList,
): void {
  const { emptyDir, gitRepo, secret, configMap, downwardAPI, projected, iscsi, csi, ephemeral, image } =
    volume;
  const at = `${field}.${fieldNames[name] ?? name}`;
  validateNetworkVolume(name, volume[name] as unknown as SourceFields, at, errors);
  if (emptyDir?.sizeLimit?.startsWith('-'))
    errors.forbidden(`${at}.sizeLimit`, 'SizeLimit field must be a valid resource quantity');
  else if (name === 'gitRepo' && gitRepo) {
    if (!gitRepo.repository) errors.required(`${at}.repository`);
    const { directory = '' } = gitRepo;
    errors.allInvalid(`${at}.directory`, directory, localPathErrors(directory));
  } else if (name === 'secret' && secret) {
    if (!secret.secretName) errors.required(`${at}.secretName`);
    validateMode(secret.defaultMode, `${at}.defaultMode`, errors);
    validateItems(secret.items, at, errors);
  } else if (name === 'configMap' && configMap) {
    if (!configMap.name) errors.required(`${at}.name`);
    validateMode(configMap.defaultMode, `${at}.defaultMode`, errors);
    validateItems(configMap.items, at, errors);
  } else if (name === 'downwardAPI' && downwardAPI) {
    validateMode(downwardAPI.defaultMode, `${at}.defaultMode`, errors);
    validateFiles(downwardAPI.items, at, errors);
  } else if (name === 'projected' && projected) validateProjected(projected, at, errors);
  else if (name === 'persistentVolumeClaim' && !volume.persistentVolumeClaim?.claimName)
    errors.required(`${at}.claimName`);
  else if (name === 'iscsi' && iscsi) {
    if (!iscsi.targetPortal) errors.required(`${at}.targetPortal`);
    validateIscsi(iscsi, at, 'must be valid format starting with iqn, eui, or naa', errors);
    const interfaceName = `${volume.name}:${iscsi.targetPortal ?? ''}`;
    if (iscsi.initiatorName !== undefined && interfaceName.length > ISCSI_LENGTH_MAX)
      errors.invalid(`${field}.name`, volume.name, iscsiTooLong);
  } else if (name === 'csi' && csi) {
    validateDriverName(csi.driver, `${at}.driver`, errors);
    validateSecretRef(csi.nodePublishSecretRef, at, errors);
  } else if (name === 'ephemeral' && ephemeral) {
    const { volumeClaimTemplate: template } = ephemeral;
    if (template) validateClaimTemplate(template, `${at}.volumeClaimTemplate`, errors);
    else errors.required(`${at}.volumeClaimTemplate`);
    validateClaimName(podName, volume.name, field, errors);
  } else if (name === 'image' && image) {
    if (podName && !image.reference) errors.required(`${at}.reference`);
    requireOneOf(`${at}.pullPolicy`, image.pullPolicy, pullPolicies, errors);
  } else if (name === 'cinder' || name === 'storageos') {
    const { secretRef } = volume[name] ?? {};
    if (secretRef && !secretRef.name) errors.required(`${at}.secretRef.name`);
  }
}

function validateSecretRef(
  reference: { readonly name?: string } | undefined,
  field: string,
  errors: ErrorList,
): void {
  if (!reference) return;
  const { name } = reference;
  if (!name) errors.required(`${field}.nodePublishSecretRef.name`);
  else errors.allInvalid(`${field}.name`, name, dnsSubdomainErrors(name));
}

/** Checks the name of the PersistentVolumeClaim generated for an ephemeral volume: `<pod>-<volume>`. */
function validateClaimName(podName: string, volumeName: string, field: string, errors: ErrorList): void {
  if (!podName || !volumeName) return;
  const claimName = `${podName}-${volumeName}`;
  for (const why of dnsSubdomainErrors(claimName))
    errors.invalid(`${field}.name`, volumeName, `PVC name ${goQuote(claimName)}: ${why}`);
}

/** Rejects a volume that refers to the claim generated for one of the Pod's own ephemeral volumes. */
export function rejectEphemeralClaimRef(
  { persistentVolumeClaim }: DeepReadonly<Volume>,
  volumes: readonly DeepReadonly<Volume>[],
  podName: string,
  field: string,
  errors: ErrorList,
): void {
  const claimName = persistentVolumeClaim?.claimName;
  if (!podName || !volumes.some(({ ephemeral, name }) => ephemeral && claimName === `${podName}-${name}`))
    return;
  const why = 'must not reference a PVC that gets created for an ephemeral volume';
  errors.invalid(`${field}.persistentVolumeClaim.claimName`, claimName, why);
}
