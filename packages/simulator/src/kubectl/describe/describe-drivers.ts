/**
 * Describes volumes that use a legacy in-tree driver, such as `rbd` or `azureDisk`, for `kubectl describe`.
 * Source: k8s.io/kubectl/pkg/describe/describe.go, `printRBDVolumeSource` and the functions next to it.
 */
import { goText } from '../../api/encoding/go-values.ts';

type Source = Readonly<Record<string, unknown>>;

const MOUNT = "mount on the host that shares a pod's lifetime";
const BOUND = 'mount on the host and bind mount to the pod';

/**
 * Each driver's description, and the space-separated titles of its lines. The title `DiskName` shows the
 * field `diskName`, and `FSType=fsType` names its field explicitly.
 */
const drivers: Readonly<Record<string, readonly [type: string, lines: string]>> = {
  azureDisk: [
    `AzureDisk (an Azure Data Disk ${BOUND})`,
    'DiskName DiskURI Kind FSType=fsType CachingMode ReadOnly',
  ],
  azureFile: [`AzureFile (an Azure File Service ${BOUND})`, 'SecretName SecretNamespace ShareName ReadOnly'],
  cephfs: [`CephFS (a CephFS ${MOUNT})`, 'Monitors Path User SecretFile SecretRef ReadOnly'],
  cinder: ['Cinder (a Persistent Disk resource in OpenStack)', 'VolumeID FSType=fsType ReadOnly SecretRef'],
  flexVolume: [
    'FlexVolume (a generic volume resource that is provisioned/attached using an exec based plugin)',
    'Driver FSType=fsType SecretRef ReadOnly Options',
  ],
  glusterfs: [`Glusterfs (a Glusterfs ${MOUNT})`, 'EndpointsName=endpoints EndpointsNamespace Path ReadOnly'],
  portworxVolume: ['PortworxVolume (a Portworx Volume resource)', 'VolumeID'],
  rbd: [
    `RBD (a Rados Block Device ${MOUNT})`,
    'CephMonitors=monitors RBDImage=image FSType=fsType RBDPool=pool RadosUser=user Keyring SecretRef ReadOnly',
  ],
  vsphereVolume: [
    'vSphereVolume (a Persistent Disk resource in vSphere)',
    'VolumePath FSType=fsType StoragePolicyName',
  ],
};

const defaults: Source = { readOnly: false, options: {}, secretRef: 'nil', endpointsNamespace: '<unset>' };

/**
 * Returns the fields to show for a volume, or undefined if its driver isn't in `drivers`. Namespace fields
 * are only shown for a PersistentVolume, because only it can refer to another namespace.
 */
export function driverSourceOf(volume: object, isPersistent: boolean): object | undefined {
  const driver = Object.entries(drivers).find(([name]) => name in volume);
  if (!driver) return undefined;
  const [name, [type, lines]] = driver;
  const source = (volume as Source)[name] as Source;
  const shown = lines.split(' ').filter((line) => isPersistent || !line.endsWith('Namespace'));
  const fields = shown.map((line): [string, string] => {
    const [title = '', field = title.replace(/^./, (first) => first.toLowerCase())] = line.split('=');
    const value = source[field];
    if (field === 'secretRef' && value) return [title, referenceText(value as Source, isPersistent)];
    return [title, goText(value ?? defaults[field] ?? '')];
  });
  return { Type: type, ...Object.fromEntries(fields) };
}

const referenceText = ({ name = '', namespace = '' }: Source, isPersistent: boolean): string =>
  isPersistent
    ? `&SecretReference{Name:${name},Namespace:${namespace},}`
    : `&LocalObjectReference{Name:${name},}`;
