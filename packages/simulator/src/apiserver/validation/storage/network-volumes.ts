/**
 * Validates the network volume sources, such as NFS, that Pods and PersistentVolumes have in common.
 * Source: pkg/apis/core/validation/validation.go `validateNFSVolumeSource` and those around it.
 */
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors, dnsSubdomainErrors, localPathErrors } from '../../../api/validation/names.ts';
import { hasPort } from '../../../api/validation/text-formats.ts';
import type { Check } from '../checks.ts';

/** The fields of a volume source. */
export type SourceFields = Readonly<Record<string, unknown>>;

const asString = (value: unknown): string => (typeof value === 'string' ? value : '');
const asList = (value: unknown): readonly string[] => (Array.isArray(value) ? value : []);

const requires =
  (...keys: readonly string[]): Check<SourceFields> =>
  (source, field, errors) => {
    for (const key of keys)
      if (!asString(source[key]) && asList(source[key]).length === 0) errors.required(`${field}.${key}`);
  };

const createDiskCheck =
  (name: string): Check<SourceFields> =>
  (source, field, errors) => {
    requires(name)(source, field, errors);
    const { partition = 0 } = source as { partition?: number };
    if (partition < 0 || partition > 255)
      errors.invalid(`${field}.partition`, partition, 'must be between 1 and 255, inclusive');
  };

const hostPathTypes = [
  ...['', 'BlockDevice', 'CharDevice', 'Directory', 'DirectoryOrCreate', 'File', 'FileOrCreate', 'Socket'],
];

const checks: Readonly<Record<string, Check<SourceFields>>> = {
  hostPath({ path, type }, field, errors) {
    if (!asString(path)) return errors.required(`${field}.path`);
    errors.allInvalid(`${field}.path`, path, localPathErrors(asString(path), false));
    errors.oneOf(`${field}.type`, type as string | undefined, hostPathTypes);
  },
  gcePersistentDisk: createDiskCheck('pdName'),
  awsElasticBlockStore: createDiskCheck('volumeID'),
  nfs(source, field, errors) {
    requires('server', 'path')(source, field, errors);
    const path = asString(source.path);
    if (!path.startsWith('/')) errors.invalid(`${field}.path`, path, 'must be an absolute path');
  },
  glusterfs: requires('endpoints', 'path'),
  flocker: validateFlocker,
  rbd: requires('monitors', 'image'),
  cephfs: requires('monitors'),
  quobyte: validateQuobyte,
  fc: validateFibreChannel,
  flexVolume(source, field, errors) {
    requires('driver')(source, field, errors);
    for (const key of Object.keys((source.options ?? {}) as object)) {
      if (/(?:^|\.)(?:kubernetes|k8s)\.io$/i.test(key.split('/', 1)[0] ?? ''))
        errors.invalid(`${field}.options[${key}]`, key, 'kubernetes.io and k8s.io namespaces are reserved');
    }
  },
  azureFile: requires('secretName', 'shareName'),
  vsphereVolume: requires('volumePath'),
  photonPersistentDisk: requires('pdID'),
  portworxVolume: requires('volumeID'),
  azureDisk: validateAzureDisk,
  scaleIO: requires('gateway', 'system', 'volumeName'),
  cinder: requires('volumeID'),
  storageos({ volumeName, volumeNamespace }, field, errors) {
    if (!asString(volumeName)) errors.required(`${field}.volumeName`);
    else errors.allInvalid(`${field}.volumeName`, volumeName, dnsLabelErrors(asString(volumeName)));
    if (asString(volumeNamespace))
      errors.allInvalid(
        `${field}.volumeNamespace`,
        volumeNamespace,
        dnsLabelErrors(asString(volumeNamespace)),
      );
  },
};

/** Validates a source that has the same rules in Pods and PersistentVolumes. Other sources are ignored. */
export function validateNetworkVolume(
  name: string,
  source: SourceFields,
  field: string,
  errors: ErrorList,
): void {
  checks[name]?.(source, field, errors);
}

function validateFlocker({ datasetName, datasetUUID }: SourceFields, field: string, errors: ErrorList): void {
  const [name, uuid] = [asString(datasetName), asString(datasetUUID)];
  if (!name && !uuid) errors.required(field, 'one of datasetName and datasetUUID is required');
  if (name && uuid)
    errors.invalid(field, 'resource', 'datasetName and datasetUUID can not be specified simultaneously');
  if (name.includes('/')) errors.invalid(`${field}.datasetName`, name, "must not contain '/'");
}

function validateQuobyte(source: SourceFields, field: string, errors: ErrorList): void {
  const pairs = 'must be a host:port pair or multiple pairs separated by commas';
  const registry = asString(source.registry);
  if (!registry) errors.required(`${field}.registry`, pairs);
  else if (asString(source.tenant).length >= 65)
    errors.required(`${field}.tenant`, 'must be a UUID and may not exceed a length of 64 characters');
  else
    for (const pair of registry.split(','))
      if (!hasPort(pair)) errors.invalid(`${field}.registry`, registry, pairs);
  if (!asString(source.volume)) errors.required(`${field}.volume`);
}

function validateFibreChannel(source: SourceFields, field: string, errors: ErrorList): void {
  const [names, ids] = [asList(source.targetWWNs), asList(source.wwids)];
  const { lun } = source as { lun?: number };
  if (names.length === 0 && ids.length === 0)
    errors.required(`${field}.targetWWNs`, 'must specify either targetWWNs or wwids, but not both');
  if (names.length > 0 && ids.length > 0) {
    const both = 'targetWWNs and wwids can not be specified simultaneously';
    errors.invalid(`${field}.targetWWNs`, names, both);
  }
  if (names.length === 0) return;
  if (lun === undefined) errors.required(`${field}.lun`, 'lun is required if targetWWNs is specified');
  else errors.range(`${field}.lun`, lun, 0, 255);
}

const managedDisks =
  '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}';
const blobDisks = 'https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd';

function validateAzureDisk(source: SourceFields, field: string, errors: ErrorList): void {
  requires('diskName', 'diskURI')(source, field, errors);
  const { cachingMode, kind } = source as { cachingMode?: string; kind?: string };
  errors.oneOf(`${field}.cachingMode`, cachingMode, ['None', 'ReadOnly', 'ReadWrite']);
  errors.oneOf(`${field}.kind`, kind, ['Dedicated', 'Managed', 'Shared']);
  const uri = asString(source.diskURI);
  if (kind === 'Managed') {
    if (!uri.startsWith('/subscriptions/')) errors.notSupported(`${field}.diskURI`, uri, [managedDisks]);
  } else if (kind !== undefined && !uri.startsWith('https://'))
    errors.notSupported(`${field}.diskURI`, uri, [blobDisks]);
}

const iscsiNames: Readonly<Record<string, RegExp>> = {
  iqn: /iqn\.\d{4}-\d{2}\.([A-Za-z0-9.-]+)(:[^,;*&$|\s]+)$/,
  eui: /^eui.[A-Za-z0-9]{16}$/,
  naa: /^naa.[A-Za-z0-9]{32}$/,
};

export interface Iscsi {
  readonly targetPortal?: string;
  readonly iqn?: string;
  readonly lun?: number;
  readonly chapAuthDiscovery?: boolean;
  readonly chapAuthSession?: boolean;
  readonly secretRef?: { readonly name?: string };
  readonly initiatorName?: string;
}

/**
 * Validates an iSCSI source. `unknownPrefixMessage` is the error if `iqn` doesn't start with iqn, eui or naa.
 */
export function validateIscsi(
  source: Iscsi,
  field: string,
  unknownPrefixMessage: string,
  errors: ErrorList,
): void {
  const { iqn, lun = 0, secretRef, initiatorName } = source;
  if (!iqn) errors.required(`${field}.iqn`);
  else {
    const pattern = iscsiNames[iqn.slice(0, 3)];
    if (!pattern) errors.invalid(`${field}.iqn`, iqn, unknownPrefixMessage);
    else if (!pattern.test(iqn)) errors.invalid(`${field}.iqn`, iqn, 'must be valid format');
  }
  errors.range(`${field}.lun`, lun, 0, 255);
  if ((source.chapAuthDiscovery || source.chapAuthSession) && !secretRef)
    errors.required(`${field}.secretRef`);
  if (initiatorName === undefined) return;
  const pattern = iscsiNames[initiatorName.slice(0, 3)];
  if (!pattern) {
    const why = 'must be valid format starting with iqn, eui, or naa';
    errors.invalid(`${field}.initiatorname`, initiatorName, why);
  } else if (!pattern.test(initiatorName))
    errors.invalid(`${field}.initiatorname`, initiatorName, 'must be valid format');
}

export const ISCSI_LENGTH_MAX = 64;
export const iscsiTooLong =
  'Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.';

const DRIVER_NAME_BYTES_MAX = 63;

/** Validates the name of a CSI driver. Source: `ValidateCSIDriverName`. */
export const validateDriverName: Check<string | undefined> = (name, field, errors) => {
  if (!name) return errors.required(field);
  if (name.length > DRIVER_NAME_BYTES_MAX) errors.tooLong(field, DRIVER_NAME_BYTES_MAX);
  errors.allInvalid(field, name, dnsSubdomainErrors(name.toLowerCase()));
};
