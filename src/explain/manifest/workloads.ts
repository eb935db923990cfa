/** The kinds that lead to Pods. */
import type { PersistentVolumeClaim, Pod } from '../../engine/api/generated/core-v1.ts';
import type { KubeObject } from '../../engine/api/object.ts';

/** For each owner, its controller's service account and the kind that the controller creates. */
export const ownerKinds: Readonly<Record<string, { readonly controller: string; readonly makes: string }>> = {
  Deployment: { controller: 'deployment-controller', makes: 'ReplicaSet' },
  ReplicaSet: { controller: 'replicaset-controller', makes: 'Pod' },
  ReplicationController: { controller: 'replication-controller', makes: 'Pod' },
  StatefulSet: { controller: 'statefulset-controller', makes: 'Pod' },
  DaemonSet: { controller: 'daemon-set-controller', makes: 'Pod' },
  CronJob: { controller: 'cronjob-controller', makes: 'Job' },
  Job: { controller: 'job-controller', makes: 'Pod' },
};

/** Other API groups reuse the names of kinds. Volcano has a Job, for example. */
export const makesPods = ({ kind, apiVersion }: KubeObject): boolean =>
  (kind === 'Pod' || Object.hasOwn(ownerKinds, kind)) && !String(apiVersion).includes('.');

/** Helm's test Pods and hooks aren't what a chart is about. */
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
    readonly schedule?: string;
  };
  readonly status?: {
    readonly desiredNumberScheduled?: number;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

/** A Pod, or the template of the Pods that a stored workload makes. */
export function templateOf(object: Workload): PodTemplate | undefined {
  if (object.kind === 'Pod') return object as KubeObject as Pod;
  return object.spec?.template ?? object.spec?.jobTemplate?.spec?.template;
}

/** How many Pods a stored workload asks for at a time. */
export function wantedBy({ kind, spec, status }: Workload): number | undefined {
  if (kind === 'DaemonSet') return status?.desiredNumberScheduled;
  if (kind === 'Job') return Math.min(spec?.parallelism ?? 1, spec?.completions ?? Infinity);
  return spec?.replicas;
}

/** Where `templateOf` finds it. */
export function templatePath({ kind }: KubeObject): readonly string[] {
  if (kind === 'Pod') return [];
  return kind === 'CronJob' ? ['spec', 'jobTemplate', 'spec', 'template'] : ['spec', 'template'];
}
