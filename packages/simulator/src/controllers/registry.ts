/** The list of all controllers. Source: cmd/kube-controller-manager/names and pkg/controller, 1.36.4. */

import type { Job } from '../api/generated/batch-v1.ts';
import type { PersistentVolume, PersistentVolumeClaim, Pod, Secret } from '../api/generated/core-v1.ts';
import type { KubeObject } from '../api/object.ts';
import type { ControllerContext } from './controller-context.ts';
import type { RateLimit } from './rate-limit.ts';

export interface Controller {
  readonly name: string;
  /**
   * The controller's service account in kube-system. The default is `name`. A value with a colon, such as
   * `system:apiserver`, is a complete username instead.
   */
  readonly account?: string;
  /** The name that the controller's Events show as their source. The default is `name`. */
  readonly component?: string;
  /** Marks a controller that isn't part of kube-controller-manager. It has no RBAC role, so it runs as an admin. */
  readonly isAddOn?: true;
  /** Replaces the default limit of 20 requests per second. */
  readonly rateLimit?: RateLimit;
  /**
   * The engine loads a controller the first time that this returns true for a write to etcd.
   * For the etcd key `/registry/pods/default/web`, `folder` is `pods`. `object` is undefined for a deletion.
   */
  actsOn(folder: string, object: KubeObject | undefined): boolean;
  load(): Promise<{ startController(context: ControllerContext): void | Promise<void> }>;
}

/** The `folder` that `actsOn` gets for a Pod whose node may not exist. It isn't a real etcd prefix. */
export const ORPHANS = 'orphans';

/** `actsOn('pods')` matches every write to an etcd key that starts with `/registry/pods/`. */
const actsOn =
  (...folders: readonly string[]): Controller['actsOn'] =>
  (folder) =>
    folders.includes(folder);

/** Matches a write to an etcd key under `/registry/<wanted>/`, if the stored object passes `test`. */
const actsOnSome =
  <T>(wanted: string, test: (object: T) => boolean): Controller['actsOn'] =>
  (folder, object) =>
    folder === wanted && object !== undefined && test(object as T);

export const controllers: readonly Controller[] = [
  {
    name: 'serviceaccount-controller',
    account: 'service-account-controller',
    actsOn: actsOn('namespaces', 'serviceaccounts'),
    load: () => import('./policy/serviceaccount-controller.ts'),
  },
  {
    name: 'root-ca-certificate-publisher-controller',
    account: 'root-ca-cert-publisher',
    actsOn: actsOn('namespaces', 'configmaps'),
    load: () => import('./certificates/root-ca-certificate-publisher-controller.ts'),
  },
  {
    name: 'namespace-controller',
    rateLimit: { qps: 400, burst: 3_000 },
    actsOn: actsOn('namespaces'),
    load: () => import('./garbage-collection/namespace-controller.ts'),
  },
  {
    name: 'replicationcontroller-controller',
    account: 'replication-controller',
    component: 'replication-controller',
    actsOn: actsOn('controllers'),
    load: () => import('./workloads/replicationcontroller-controller.ts'),
  },
  {
    name: 'replicaset-controller',
    actsOn: actsOn('replicasets', 'deployments'),
    load: () => import('./workloads/replicaset-controller.ts'),
  },
  {
    name: 'deployment-controller',
    actsOn: actsOn('deployments'),
    load: () => import('./deployment/deployment-controller.ts'),
  },
  {
    name: 'garbage-collector-controller',
    account: 'generic-garbage-collector',
    rateLimit: { qps: 40, burst: 30 },
    actsOn: (_, object) =>
      (object?.metadata.ownerReferences ??
        object?.metadata.finalizers?.find((name) => ['orphan', 'foregroundDeletion'].includes(name))) !==
      undefined,
    load: () => import('./garbage-collection/garbage-collector-controller.ts'),
  },
  {
    name: 'job-controller',
    actsOn: actsOn('jobs', 'cronjobs'),
    load: () => import('./job/job-controller.ts'),
  },
  {
    name: 'cronjob-controller',
    actsOn: actsOn('cronjobs'),
    load: () => import('./job/cronjob-controller.ts'),
  },
  {
    name: 'ttl-after-finished-controller',
    actsOn: actsOnSome<Job>('jobs', ({ spec }) => spec?.ttlSecondsAfterFinished !== undefined),
    load: () => import('./job/ttl-after-finished-controller.ts'),
  },
  {
    name: 'statefulset-controller',
    actsOn: actsOn('statefulsets'),
    load: () => import('./workloads/statefulset-controller.ts'),
  },
  {
    name: 'daemonset-controller',
    account: 'daemon-set-controller',
    actsOn: actsOn('daemonsets'),
    load: () => import('./workloads/daemonset-controller.ts'),
  },
  {
    name: 'ephemeral-volume-controller',
    component: 'ephemeral_volume',
    actsOn: actsOnSome<Pod>('pods', ({ spec }) => spec.volumes?.some(({ ephemeral }) => ephemeral) ?? false),
    load: () => import('./volumes/ephemeral-volume-controller.ts'),
  },
  {
    name: 'resourceclaim-controller',
    account: 'resource-claim-controller',
    component: 'resource_claim',
    actsOn: (folder, object) =>
      folder === 'resourceclaimtemplates' ||
      (folder === 'pods' && (object as Pod | undefined)?.spec.resourceClaims !== undefined),
    load: () => import('./volumes/resourceclaim-controller.ts'),
  },
  {
    name: 'persistentvolume-binder-controller',
    account: 'persistent-volume-binder',
    component: 'persistentvolume-controller',
    actsOn: actsOn('persistentvolumes', 'persistentvolumeclaims'),
    load: () => import('./volumes/persistentvolume-binder-controller.ts'),
  },
  {
    name: 'persistentvolume-attach-detach-controller',
    account: 'attachdetach-controller',
    component: 'attachdetach-controller',
    actsOn: actsOnSome<PersistentVolume>('persistentvolumes', ({ spec }) => spec?.csi !== undefined),
    load: () => import('./volumes/persistentvolume-attach-detach-controller.ts'),
  },
  {
    name: 'persistentvolumeclaim-protection-controller',
    account: 'pvc-protection-controller',
    actsOn: actsOn('persistentvolumeclaims'),
    load: () => import('./volumes/persistentvolumeclaim-protection-controller.ts'),
  },
  {
    name: 'persistentvolume-protection-controller',
    account: 'pv-protection-controller',
    actsOn: actsOn('persistentvolumes'),
    load: () => import('./volumes/persistentvolume-protection-controller.ts'),
  },
  {
    name: 'volumeattributesclass-protection-controller',
    actsOn: (folder, object) =>
      folder === 'volumeattributesclasses' && object?.metadata.deletionTimestamp !== undefined,
    load: () => import('./volumes/volumeattributesclass-protection-controller.ts'),
  },
  {
    name: 'storage-provisioner',
    isAddOn: true,
    actsOn: actsOn('persistentvolumeclaims'),
    load: () => import('./volumes/storage-provisioner.ts'),
  },
  {
    name: 'kubernetesservice-controller',
    account: 'system:apiserver',
    isAddOn: true,
    actsOn: (folder, object) => !object && ['services', 'endpointslices'].includes(folder),
    load: () => import('./endpoints/kubernetesservice-controller.ts'),
  },
  {
    name: 'endpoints-controller',
    account: 'endpoint-controller',
    component: 'endpoint-controller',
    actsOn: actsOn('services'),
    load: () => import('./endpoints/endpoints-controller.ts'),
  },
  {
    name: 'endpointslice-controller',
    component: 'endpoint-slice-controller',
    actsOn: actsOn('services'),
    load: () => import('./endpoints/endpointslice-controller.ts'),
  },
  {
    name: 'resourcequota-controller',
    actsOn: actsOn('resourcequotas'),
    load: () => import('./policy/resourcequota-controller.ts'),
  },
  {
    name: 'node-lifecycle-controller',
    account: 'node-controller',
    component: 'node-controller',
    actsOn: actsOn('minions'),
    load: () => import('./node-lifecycle/node-lifecycle-controller.ts'),
  },
  {
    name: 'taint-eviction-controller',
    account: 'node-controller',
    actsOn: actsOn('minions'),
    load: () => import('./node-lifecycle/taint-eviction-controller.ts'),
  },
  {
    name: 'pod-garbage-collector-controller',
    account: 'pod-garbage-collector',
    actsOn: actsOn('minions', ORPHANS),
    load: () => import('./garbage-collection/pod-garbage-collector-controller.ts'),
  },
  {
    name: 'disruption-controller',
    component: 'controllermanager',
    actsOn: actsOn('poddisruptionbudgets'),
    load: () => import('./workloads/disruption-controller.ts'),
  },
  {
    name: 'horizontal-pod-autoscaler-controller',
    account: 'horizontal-pod-autoscaler',
    component: 'horizontal-pod-autoscaler',
    actsOn: actsOn('horizontalpodautoscalers'),
    load: () => import('./autoscaling/horizontal-pod-autoscaler-controller.ts'),
  },
  {
    name: 'metrics-server',
    isAddOn: true,
    actsOn: (folder, object) =>
      folder === 'horizontalpodautoscalers' || object?.metadata.name === 'v1beta1.metrics.k8s.io',
    load: () => import('./autoscaling/metrics-server.ts'),
  },
  {
    name: 'clusterrole-aggregation-controller',
    actsOn: actsOn('clusterroles'),
    load: () => import('./policy/clusterrole-aggregation-controller.ts'),
  },
  {
    name: 'serviceaccount-token-controller',
    account: 'system:kube-controller-manager',
    actsOn: actsOnSome<Secret>('secrets', ({ type }) => type === 'kubernetes.io/service-account-token'),
    load: () => import('./policy/serviceaccount-token-controller.ts'),
  },
  {
    name: 'endpointslice-mirroring-controller',
    account: 'endpointslicemirroring-controller',
    actsOn: (folder, object) =>
      folder === 'services' &&
      object?.kind === 'Endpoints' &&
      object.metadata.labels?.['endpoints.kubernetes.io/managed-by'] === undefined,
    load: () => import('./endpoints/endpointslice-mirroring-controller.ts'),
  },
  {
    name: 'volume-resizer',
    component: 'external-resizer',
    isAddOn: true,
    actsOn: actsOnSome<PersistentVolumeClaim>(
      'persistentvolumeclaims',
      ({ spec, status }) =>
        status?.capacity !== undefined &&
        spec?.resources?.requests?.['storage'] !== status.capacity['storage'],
    ),
    load: () => import('./volumes/volume-resizer.ts'),
  },
  {
    name: 'certificatesigningrequest-approving-controller',
    account: 'certificate-controller',
    actsOn: actsOn('certificatesigningrequests'),
    load: () => import('./certificates/certificatesigningrequest-approving-controller.ts'),
  },
  {
    name: 'certificatesigningrequest-signing-controller',
    account: 'certificate-controller',
    actsOn: actsOn('certificatesigningrequests'),
    load: () => import('./certificates/certificatesigningrequest-signing-controller.ts'),
  },
  {
    name: 'certificatesigningrequest-cleaner-controller',
    account: 'certificate-controller',
    actsOn: actsOn('certificatesigningrequests'),
    load: () => import('./certificates/certificatesigningrequest-cleaner-controller.ts'),
  },
  {
    name: 'validatingadmissionpolicy-status-controller',
    actsOn: actsOn('validatingadmissionpolicies'),
    load: () => import('./policy/validatingadmissionpolicy-status-controller.ts'),
  },
];
