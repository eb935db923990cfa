/** Makes the Jobs and Pods that a workload's controller would make. */
import type { CronJob } from '../../api/generated/batch-v1.ts';
import type { PodSpec } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Who } from './sender.ts';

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

export const asController = (name: string): Who => ({ user: `system:serviceaccount:kube-system:${name}` });

export const creatorOfPods = (workload: KubeObject): Who => asController(controllerOf(workload) ?? '');

/** Undefined if the object isn't a workload. */
export function templateOf(object: KubeObject): Template | undefined {
  const { spec } = Object(object);
  return controllerOf(object) ? (spec?.jobTemplate?.spec ?? spec)?.template : undefined;
}

export const podSpecOf = (object: KubeObject): Partial<PodSpec> | undefined =>
  object.kind === 'Pod' ? Object(object).spec : templateOf(object)?.spec;

function metadataFor({ apiVersion, kind, metadata }: KubeObject, suffix: string): KubeObject['metadata'] {
  const { name = '', namespace = '', uid = '' } = metadata;
  const ownerReferences = [{ apiVersion, kind, name, uid, controller: true }];
  return { name: `${name}-${suffix}`, namespace, ownerReferences };
}

/** A Pod from a workload's template. Pass the workload as the API server has stored it. */
export function podOf(workload: KubeObject): KubeObject {
  const { metadata, spec } = templateOf(workload) ?? {};
  const claims: KubeObject[] = Object(workload).spec.volumeClaimTemplates ?? [];
  const volumes = [
    ...claims.map(({ metadata: { name } }) => ({ name, persistentVolumeClaim: { claimName: name } })),
    ...(spec?.volumes ?? []).filter(({ name }) => !claims.some(({ metadata }) => metadata.name === name)),
  ];
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata, ...metadataFor(workload, workload.metadata.uid?.slice(0, 5) ?? '') },
    spec: { ...spec, ...(volumes.length > 0 && { volumes }) },
  };
  return pod;
}

/** Like `kubectl create job --from`. */
export function jobOf(cronJob: KubeObject): KubeObject {
  const { metadata, spec } = (cronJob as CronJob).spec?.jobTemplate ?? {};
  const job = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { ...metadata, ...metadataFor(cronJob, `${cronJob.metadata.generation}`) },
    spec,
  };
  return job;
}
