/**
 * Messages about idle kinds, which are stored but which nothing in this cluster acts on. See idle-kinds.ts.
 */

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
  'CSIDriver.storage.k8s.io': noDriver,
  'DeviceClass.resource.k8s.io': noDevices,
  'ResourceClaim.resource.k8s.io': noDevices,
  'ResourceSlice.resource.k8s.io': noDevices,
  'FlowSchema.flowcontrol.apiserver.k8s.io': noQueues,
  'PriorityLevelConfiguration.flowcontrol.apiserver.k8s.io': noQueues,
  'APIService.apiregistration.k8s.io':
    'the API server in this cluster only forwards requests to metrics-server',
};

/** For each idle kind that works in part, a sentence about what does work. */
export const partialUses: Readonly<Record<string, string>> = {
  IngressClass: 'The API server gives the default class to new Ingresses.',
  VolumeAttachment: "The scheduler counts it toward its node's limit, and a stand-in marks it as attached.",
  VolumeAttributesClass: 'A finalizer keeps it while a volume or a claim names it.',
  CSIDriver: 'The fields attachRequired and storageCapacity work.',
  ResourceClaim: 'Quotas count it, and a Pod that names it waits for it.',
};

export const describeIdleKind = (kind: string, why: string): string =>
  Object.hasOwn(partialUses, kind)
    ? `The ${kind} only works in part, because ${why}. ${partialUses[kind]}`
    : `Nothing acts on the ${kind}: ${why}.`;

export const groupOf = ({ apiVersion }: { readonly apiVersion: string }): string =>
  apiVersion.replace(/\/?[^/]*$/, '');

/** Returns the kind with its API group, such as `Ingress.networking.k8s.io`. */
export const kindNameOf = (named: { readonly apiVersion: string; readonly kind: string }): string =>
  `${named.kind}.${groupOf(named)}`;
