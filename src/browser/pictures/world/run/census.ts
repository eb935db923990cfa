/** What the cluster has at one moment: its nodes, its Pods, and the objects that count Pods. */
import type { KubeObject, Pod } from '#engine';
import { isPod, isReady, type PodState, stateOf } from '../../../../explain/questions/pod-state.ts';

/** The cluster's raw state. */
export interface Stored {
  /** By key in etcd, in the order in which they were created. */
  readonly objects: ReadonlyMap<string, KubeObject>;
  /** The nodes and components that are cut off or stopped. */
  readonly faults: ReadonlySet<string>;
  /** By a Service's `namespace/name`. */
  readonly requests: ReadonlyMap<string, { readonly answered: number; readonly failed: number }>;
}

export interface CountedPod {
  /** `namespace/name`. */
  readonly id: string;
  readonly node: string | undefined;
  readonly state: PodState;
  /** The uid of its owner. */
  readonly owner: string | undefined;
  /** Its owner has a newer version of it. */
  readonly isOld: boolean;
}

export interface CountedNode {
  readonly name: string;
  readonly isControlPlane: boolean;
  readonly isCordoned: boolean;
  /** What the stored Node says, and whether it's really cut off. They differ for a while. */
  readonly isReady: boolean;
  readonly isDown: boolean;
  /** containerd keeps running without the kubelet. */
  readonly isRuntimeDown: boolean;
}

/** An owner, a disruption budget or a Service. */
export interface Row {
  readonly uid: string;
  readonly kind: string;
  readonly name: string;
  readonly says: string;
  readonly isBad: boolean;
  /** It belongs to the row above. */
  readonly isChild: boolean;
  readonly isOld: boolean;
}

export interface Census {
  readonly nodes: readonly CountedNode[];
  readonly pods: readonly CountedPod[];
  readonly rows: readonly Row[];
  readonly faults: ReadonlySet<string>;
}

/** The fields that are read. A custom resource may have anything in them. */
interface Counter extends KubeObject {
  readonly spec?: {
    readonly replicas?: unknown;
    readonly unschedulable?: boolean;
    readonly selector?: Readonly<Record<string, unknown>>;
  };
  readonly status?: {
    readonly updateRevision?: unknown;
    readonly desiredNumberScheduled?: number;
    readonly disruptionsAllowed?: number;
  };
}

const workloads = ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob'];

const ownerOf = ({ metadata: { ownerReferences = [] } }: KubeObject): string | undefined =>
  (ownerReferences.find(({ controller }) => controller) ?? ownerReferences[0])?.uid;

const revisionOf = ({ metadata }: KubeObject): number =>
  Number(metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0);

export function censusOf({ objects, faults, requests }: Stored): Census {
  const all: Counter[] = [...objects.values()];
  const stored = [...objects.values()].filter(isPod);
  const parents = new Set(all.map(ownerOf));
  const owners = all.filter(
    (each) =>
      workloads.includes(each.kind) ||
      (parents.has(each.metadata.uid ?? '') && !['Node', 'Pod', 'Service'].includes(each.kind)),
  );
  const isOldOwner = (owner: Counter): boolean =>
    owner.kind === 'ReplicaSet' &&
    owners.some(
      (other) =>
        other.kind === 'ReplicaSet' &&
        ownerOf(other) === ownerOf(owner) &&
        revisionOf(other) > revisionOf(owner),
    );
  const old = new Set(owners.filter(isOldOwner).map(({ metadata }) => metadata.uid));
  const isOld = (pod: Pod): boolean => {
    const newest = owners.find(({ metadata }) => metadata.uid === ownerOf(pod))?.status?.updateRevision;
    return (
      old.has(ownerOf(pod)) ||
      (newest !== undefined && newest !== pod.metadata.labels?.['controller-revision-hash'])
    );
  };
  const pods = stored.map((pod) => ({
    id: `${pod.metadata.namespace}/${pod.metadata.name}`,
    node: pod.spec?.nodeName,
    state: stateOf(pod),
    owner: ownerOf(pod),
    isOld: isOld(pod),
  }));

  const rowOf = (
    { kind, metadata: { uid = '', name = '' } }: Counter,
    says: string,
    more: Partial<Row> = {},
  ): Row => ({ uid, kind, name, says, isBad: false, isChild: false, isOld: old.has(uid), ...more });
  const childrenOf = (owner: Counter): Counter[] =>
    owners.filter((other) => ownerOf(other) === owner.metadata.uid);
  const podsOf = (owner: Counter): CountedPod[] =>
    pods.filter((pod) => [owner, ...childrenOf(owner)].some(({ metadata }) => metadata.uid === pod.owner));
  const ownerRow = (owner: Counter, isChild: boolean): Row => {
    const count = (state: PodState): number => podsOf(owner).filter((pod) => pod.state === state).length;
    const wants = owner.spec?.replicas ?? owner.status?.desiredNumberScheduled;
    const says =
      typeof wants === 'number'
        ? `${count('ready')} ready, wants ${wants}`
        : /Job$/.test(owner.kind)
          ? `${count('finished')} finished`
          : `${count('ready')} ready`;
    return rowOf(owner, says, { isChild, isBad: count('failing') + count('unschedulable') > 0 });
  };
  const tops = owners.filter((owner) => !owners.some(({ metadata }) => metadata.uid === ownerOf(owner)));
  const rows = [
    ...tops.flatMap((top) => [
      ownerRow(top, false),
      ...childrenOf(top)
        .filter((child) => podsOf(child).length > 0)
        .map((child) => ownerRow(child, true)),
    ]),
    ...all
      .filter(({ kind }) => kind === 'PodDisruptionBudget')
      .map((budget) => {
        const allowed = budget.status?.disruptionsAllowed ?? 0;
        return rowOf(budget, `${allowed} eviction${allowed === 1 ? '' : 's'} allowed`, {
          kind: 'Budget',
          isBad: allowed === 0,
        });
      }),
    ...all
      .filter(({ kind, spec }) => kind === 'Service' && spec?.selector)
      .map((service) => {
        const { namespace, name } = service.metadata;
        const selects = ({ metadata }: Pod): boolean =>
          metadata.namespace === namespace &&
          Object.entries(service.spec?.selector ?? {}).every(
            ([label, value]) => metadata.labels?.[label] === value,
          );
        const endpoints = stored.filter((pod) => selects(pod) && stateOf(pod) === 'ready').length;
        const { answered = 0, failed = 0 } = requests.get(`${namespace}/${name}`) ?? {};
        const says = answered + failed > 0 ? `${answered} answered, ${failed} lost` : `${endpoints} ready`;
        return rowOf(service, says, { isBad: failed > 0 || endpoints === 0 });
      }),
  ];
  const nodes = all
    .filter(({ kind }) => kind === 'Node')
    .map((node): CountedNode => {
      const { name = '', labels = {} } = node.metadata;
      return {
        name,
        isControlPlane: 'node-role.kubernetes.io/control-plane' in labels,
        isCordoned: node.spec?.unschedulable ?? false,
        isReady: isReady(node),
        isRuntimeDown: faults.has(name) || faults.has(`containerd/${name}`),
        isDown: faults.has(name) || faults.has(`kubelet/${name}`) || faults.has(`node/${name}`),
      };
    });
  return { nodes, pods, rows, faults };
}
