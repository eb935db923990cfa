/** Why nothing acts on some kinds. idle-kinds.ts finds their objects in a trace. */

const noDriver = 'this cluster has no volume drivers';
const noDevices = "the scheduler in this cluster doesn't allocate devices";
const noQueues = 'the API server in this cluster never makes a request wait';

/** For each idle kind, the reason why nothing acts on it. */
export const idleKinds: Readonly<Record<string, string>> = {
  'Ingress.networking.k8s.io': 'this cluster has no ingress controller',
  'IngressClass.networking.k8s.io': 'this cluster has no ingress controller',
  'ServiceCIDR.networking.k8s.io': 'Services in this cluster only get addresses from the first range',
  'VolumeAttachment.storage.k8s.io': noDriver,
  'VolumeAttributesClass.storage.k8s.io': noDriver,
  'CSIDriver.storage.k8s.io': `${noDriver}, and its stand-in only reads attachRequired`,
  'CSINode.storage.k8s.io': noDriver,
  'CSIStorageCapacity.storage.k8s.io': noDriver,
  'DeviceClass.resource.k8s.io': noDevices,
  'ResourceClaim.resource.k8s.io': noDevices,
  'ResourceSlice.resource.k8s.io': noDevices,
  'FlowSchema.flowcontrol.apiserver.k8s.io': noQueues,
  'PriorityLevelConfiguration.flowcontrol.apiserver.k8s.io': noQueues,
  'APIService.apiregistration.k8s.io':
    'the API server in this cluster only forwards requests to metrics-server',
};

export const idleNote = (kind: string, why: string): string => `Nothing acts on the ${kind}: ${why}.`;

export const groupOf = ({ apiVersion }: { readonly apiVersion: string }): string =>
  apiVersion.replace(/\/?[^/]*$/, '');

/** The kind with its group, as in `idleKinds`. */
export const kindNameOf = (named: { readonly apiVersion: string; readonly kind: string }): string =>
  `${named.kind}.${groupOf(named)}`;
