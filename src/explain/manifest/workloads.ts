/** Helpers for workloads: the kinds of object that create Pods, such as Deployments and Jobs. */
import type { PersistentVolumeClaim, Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';

/** Maps each workload kind to its controller's service account, and the kind that the controller creates. */
export const ownerKinds: Readonly<Record<string, { readonly controller: string; readonly makes: string }>> = {
  Deployment: { controller: 'deployment-controller', makes: 'ReplicaSet' },
  ReplicaSet: { controller: 'replicaset-controller', makes: 'Pod' },
  ReplicationController: { controller: 'replication-controller', makes: 'Pod' },
  StatefulSet: { controller: 'statefulset-controller', makes: 'Pod' },
  DaemonSet: { controller: 'daemon-set-controller', makes: 'Pod' },
  CronJob: { controller: 'cronjob-controller', makes: 'Job' },
  Job: { controller: 'job-controller', makes: 'Pod' },
};

/**
 * Whether an object is a Pod or a built-in workload. Checks the API group too, because custom resources reuse
 * names, such as Volcano's Job.
 */
export const makesPods = ({ kind, apiVersion }: KubeObject): boolean =>
  (kind === 'Pod' || Object.hasOwn(ownerKinds, kind)) && !String(apiVersion).includes('.');

/** Whether an object is a Helm hook or test, as opposed to a chart's main content. */
export const isHelmHook = ({ metadata }: KubeObject): boolean =>
  Boolean(metadata.annotations?.['helm.sh/hook']);

export type PodTemplate = Pick<Pod, 'metadata' | 'spec'>;

export interface Workload extends KubeObject {
  readonly spec?: {
    readonly template?: PodTemplate;
    readonly jobTemplate?: Workload;
    readonly volumeClaimTemplates?: readonly Partial<PersistentVolumeClaim>[];
    readonly replicas?: number;
    readonly parallelism?: number;
    readonly completions?: number;
    readonly suspend?: boolean;
    readonly paused?: boolean;
  };
  readonly status?: {
    readonly desiredNumberScheduled?: number;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

/** Returns a workload's Pod template. Given a Pod, returns the Pod. */
export function templateOf(object: Workload): PodTemplate | undefined {
  if (object.kind === 'Pod') return object as KubeObject as Pod;
  return object.spec?.template ?? object.spec?.jobTemplate?.spec?.template;
}

/** How many Pods a stored workload asks for at a time. */
export function desiredPodCount({ kind, spec, status }: Workload): number | undefined {
  if (kind === 'DaemonSet') return status?.desiredNumberScheduled;
  if (kind === 'Job') return Math.min(spec?.parallelism ?? 1, spec?.completions ?? Infinity);
  return spec?.replicas;
}

/** Returns the path of the Pod template within a workload. */
export function templatePath({ kind }: KubeObject): readonly string[] {
  if (kind === 'Pod') return [];
  return kind === 'CronJob' ? ['spec', 'jobTemplate', 'spec', 'template'] : ['spec', 'template'];
}
