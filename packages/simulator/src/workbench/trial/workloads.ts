/** Makes stand-ins for the objects that controllers would make, such as a workload's Pods and claims. */
import type { CronJob } from '../../api/generated/batch-v1.ts';
import type { Pod, PodSpec } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import type { DaemonSet } from '../../api/types/daemonsets-v1.ts';
import { controllerRef } from '../../controllers/controller-ref.ts';
import { buildPodFromTemplate as controlledPod } from '../../controllers/pod-control.ts';
import { buildDaemonPod } from '../../controllers/workloads/daemon-pods.ts';
import { buildStatefulPod, claimsOf } from '../../controllers/workloads/stateful-pods.ts';
import type { Requester } from './sender.ts';

type Template = { readonly metadata?: KubeObject['metadata']; readonly spec?: PodSpec };

/** The controller that creates each kind's Pods. */
const controllers: Readonly<Record<string, string>> = {
  'v1 ReplicationController': 'replication-controller',
  'apps/v1 ReplicaSet': 'replicaset-controller',
  'apps/v1 Deployment': 'replicaset-controller',
  'apps/v1 StatefulSet': 'statefulset-controller',
  'apps/v1 DaemonSet': 'daemon-set-controller',
  'batch/v1 Job': 'job-controller',
  'batch/v1 CronJob': 'job-controller',
};

const controllerOf = ({ apiVersion, kind }: KubeObject): string | undefined =>
  controllers[`${apiVersion} ${kind}`];

export const asController = (name: string): Requester => ({
  user: `system:serviceaccount:kube-system:${name}`,
});

/** Returns a workload's Pod template, or undefined if the object isn't a workload. */
export function templateOf(object: KubeObject): Template | undefined {
  const { spec } = Object(object);
  return controllerOf(object) ? (spec?.jobTemplate?.spec ?? spec)?.template : undefined;
}

export const podSpecOf = (object: KubeObject): Partial<PodSpec> | undefined =>
  object.kind === 'Pod' ? Object(object).spec : templateOf(object)?.spec;

export interface Dependent {
  readonly object: KubeObject;
  readonly creator: Requester;
}

/** Stands in for a template's hash, and for the random part of a name. */
const suffixOf = ({ metadata }: KubeObject): string => metadata.uid?.slice(0, 5) ?? '';

/** Builds an object that `owner` controls, named `<owner>-<suffix>`. `type` looks like `batch/v1 Job`. */
function buildOwnedObject(
  owner: KubeObject,
  type: string,
  suffix: string,
  fields: Template | object,
): KubeObject {
  const [apiVersion = '', kind = ''] = type.split(' ');
  const { name, namespace = '' } = owner.metadata;
  const metadata = {
    ...Object(fields).metadata,
    name: `${name}-${suffix}`,
    namespace,
    ownerReferences: [controllerRef(owner)],
  };
  return { apiVersion, kind, ...fields, metadata };
}

/** Builds a Job from a CronJob, like `kubectl create job --from`. */
export const buildJob = (cronJob: KubeObject, suffix = `${cronJob.metadata.generation}`): KubeObject =>
  buildOwnedObject(cronJob, 'batch/v1 Job', suffix, (cronJob as CronJob).spec?.jobTemplate ?? {});

function replicaSetOf(deployment: KubeObject): KubeObject {
  const { replicas, selector, template } = Object(deployment).spec;
  const hash = { 'pod-template-hash': suffixOf(deployment) };
  const labels = { ...template.metadata?.labels, ...hash };
  return buildOwnedObject(deployment, 'apps/v1 ReplicaSet', suffixOf(deployment), {
    metadata: { labels, annotations: deployment.metadata.annotations },
    spec: {
      replicas,
      selector: { ...selector, matchLabels: { ...selector.matchLabels, ...hash } },
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  });
}

/** Builds a Deployment's ReplicaSet or a CronJob's Job. Other workloads own their Pods directly. */
function intermediateOf(workload: KubeObject): Dependent | undefined {
  if (workload.kind === 'Deployment')
    return { object: replicaSetOf(workload), creator: asController('deployment-controller') };
  if (workload.kind === 'CronJob')
    return { object: buildJob(workload, suffixOf(workload)), creator: asController('cronjob-controller') };
  return undefined;
}

/** A Pod from a workload's template. Pass the workload as the API server has stored it. */
export function buildPod(workload: KubeObject): KubeObject {
  const suffix = suffixOf(workload);
  const { name, namespace = '', uid = '' } = workload.metadata;
  const between = intermediateOf(workload)?.object;
  // An owner reference needs a UID. The ReplicaSet or Job isn't stored, so it borrows the workload's.
  const owner = between ? { ...between, metadata: { ...between.metadata, uid } } : workload;
  let pod = controlledPod(Object(templateOf(owner)), owner);
  if (workload.kind === 'DaemonSet') pod = buildDaemonPod(workload as DaemonSet, 'node-1', suffix);
  if (workload.kind === 'StatefulSet') pod = buildStatefulPod(Object(workload), 0, suffix);
  return { ...pod, metadata: { ...pod.metadata, name: `${name}-${suffix}`, namespace } };
}

/** The claims of a Pod's ephemeral volumes. */
const ephemeralClaimsOf = (pod: KubeObject, uid = ''): Dependent[] =>
  ((pod as Pod).spec.volumes ?? []).flatMap(({ name, ephemeral }) => {
    const owner = { ...pod, metadata: { ...pod.metadata, uid } };
    const template = Object(ephemeral).volumeClaimTemplate;
    if (!template) return [];
    const object = buildOwnedObject(owner, 'v1 PersistentVolumeClaim', name, template);
    return { object, creator: asController('ephemeral-volume-controller') };
  });

function revisionOf(workload: KubeObject): KubeObject {
  const template = templateOf(workload);
  const fields = {
    metadata: { labels: template?.metadata?.labels },
    data: { spec: { template } },
    revision: 1,
  };
  return buildOwnedObject(workload, 'apps/v1 ControllerRevision', suffixOf(workload), fields);
}

function endpointSliceOf(service: KubeObject): KubeObject {
  const labels = {
    ...service.metadata.labels,
    'kubernetes.io/service-name': service.metadata.name,
    'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io',
  };
  const fields = { metadata: { labels }, addressType: 'IPv4', endpoints: [] };
  return buildOwnedObject(service, 'discovery.k8s.io/v1 EndpointSlice', suffixOf(service), fields);
}

/**
 * Builds the objects that controllers would create for a stored object, in order. A workload gets just one
 * Pod.
 */
export function buildDependents(stored: KubeObject): Dependent[] {
  const { apiVersion, kind, metadata } = stored;
  if (apiVersion === 'v1' && kind === 'Pod') return ephemeralClaimsOf(stored, metadata.uid);
  if (apiVersion === 'v1' && kind === 'Service' && Object(stored).spec.selector)
    return [{ object: endpointSliceOf(stored), creator: asController('endpointslice-controller') }];
  if (!templateOf(stored)) return [];
  const pod = buildPod(stored);
  const objects = [
    ...(kind === 'StatefulSet' || kind === 'DaemonSet' ? [revisionOf(stored)] : []),
    ...(kind === 'StatefulSet' ? claimsOf(Object(stored), 0) : []),
    pod,
  ];
  const creator = asController(controllerOf(stored) ?? '');
  return [
    intermediateOf(stored) ?? [],
    objects.map((object) => ({ object, creator })),
    ephemeralClaimsOf(pod, metadata.uid),
  ].flat();
}
