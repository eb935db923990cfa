/** Follows a trace, and knows where each Pod is, whether requests go to it, and what holds it up. */
import type { KubeObject, Pod, TraceEvent } from '#engine';
import type { Event, Node } from '../../engine/api/generated/core-v1.ts';
import { deepEqual, objectKey } from '../../engine/api/object.ts';
import type { ServiceRule } from '../../engine/kube-proxy/rules.ts';
import { ANY_PORT } from '../../engine/linux/network.ts';
import { isPod, isReady, type PodState, stateOf, troubleOf } from './pod-state.ts';
import type { Run } from './run.ts';

/** Why the scheduler ruled out a node. */
export interface Refusal {
  readonly plugin: string;
  readonly reason: string;
}

export interface FleetPod {
  readonly uid: string;
  /** `namespace/name`. */
  readonly key: string;
  /** The `workloadKey` of its topmost owner, or its own. */
  readonly workload: string;
  /** Counts its workload's templates, from 1. */
  readonly version: number;
  readonly node: string | undefined;
  readonly state: PodState;
  /** Why its containers don't run, such as `CrashLoopBackOff` or `FailedAttachVolume`. */
  readonly trouble: string | undefined;
  /** While no node fits, by node. */
  readonly refusals: Readonly<Record<string, Refusal>> | undefined;
  /** Its eviction was refused. */
  readonly isHeld: boolean;
  /** What happens to the requests that a Service sends it, if there are any. */
  readonly requests: 'answered' | 'failed' | undefined;
}

export interface FleetNode {
  readonly name: string;
  readonly zone: string | undefined;
  readonly isCordoned: boolean;
  readonly isReady: boolean;
  /** It's off, or cut off. The control plane may not know yet. */
  readonly isDown: boolean;
  readonly lacksKubelet: boolean;
  /** Only for the whole cluster: what the scheduler made of it for the latest Pod. It's `changed` if that's out of date. */
  readonly lastTime: Refusal | 'unseen' | 'fitted' | 'outscored' | 'tied' | 'picked' | 'changed' | undefined;
}

/** Plain JSON. */
export interface Fleet {
  readonly nodes: readonly FleetNode[];
  readonly pods: readonly FleetPod[];
  /** Why the API server rejects the next Pod. */
  readonly rejection: string | undefined;
  /** Only in a rehearsal: other workloads have ready Pods behind the same Service, as they do for a canary. */
  readonly hasReadyPeers?: boolean;
}

/** The Pods at the start of an outage, and a sentence about why none of them was ready. */
export interface OutageEvidence {
  readonly fleet: Fleet;
  readonly words: string;
  readonly idleBudget?: string | undefined;
}

export const workloadKey = ({ kind, metadata }: Pick<KubeObject, 'kind' | 'metadata'>): string =>
  `${kind}/${metadata.namespace || 'default'}/${metadata.name}`;

const VOLUME_WARNINGS = ['FailedAttachVolume', 'FailedMount'];

const isReaders = (pod: string): boolean => !pod.startsWith('kube-system/');

export class FleetWatch {
  /** By kind, and then by key in etcd. */
  readonly #stored = new Map<string, Map<string, KubeObject>>();
  readonly #byUid = new Map<string | undefined, KubeObject>();
  readonly #faults = new Set<unknown>();
  readonly #rules = new Map<string, readonly ServiceRule[]>();
  readonly #namedNodes: readonly string[];
  /** By a Pod's key. */
  readonly #ports = new Map<string, Set<number>>();
  readonly #refusals = new Map<string, Record<string, Refusal>>();
  /** By node. */
  #lastTime = new Map<string, FleetNode['lastTime']>();
  readonly #held = new Set<string>();
  readonly #evictions = new Map<unknown, string>();
  /** By a Pod's uid. */
  readonly #warnings = new Map<string | undefined, string | undefined>();
  /** By workload. */
  readonly #templates = new Map<string, unknown[]>();
  readonly #rejections = new Map<string, string | undefined>();

  /** @param namedNodes nodes whose objects it won't get */
  constructor(namedNodes: readonly string[] = []) {
    this.#namedNodes = namedNodes;
  }

  list<T = KubeObject>(kind: string): T[] {
    return [...(this.#stored.get(kind)?.values() ?? [])] as T[];
  }

  /** The rules of the nodes that are up. */
  get rules(): ServiceRule[] {
    return [...this.#rules].flatMap(([node, rules]) => (this.#isOff(node) ? [] : rules));
  }

  /** Only the stand-ins of a rehearsal have all their ports in the trace. Those on a node's own network have none. */
  listens(pod: Pod, port: number): boolean {
    const ports = this.#ports.get(objectKey(pod));
    if (this.#isOff(pod.spec.nodeName)) return false;
    return Boolean(pod.spec.hostNetwork || ports?.has(port) || ports?.has(ANY_PORT));
  }

  /** Returns whether the fleet may have changed. */
  take({ kind, data }: TraceEvent): boolean {
    if (kind === 'etcd.put') return this.store(data.key, data.value);
    if (kind === 'etcd.deleted') return [...this.#stored.values()].some((keys) => keys.delete(data.key));
    if (kind === 'fault.began') this.#faults.add(Object.values(data)[0]);
    else if (kind === 'fault.ended') this.#faults.delete(Object.values(data)[0]);
    else if (kind === 'proxy.synced') this.#rules.set(data.node, data.rules);
    else if (kind === 'port.opened')
      this.#ports.set(data.pod, (this.#ports.get(data.pod) ?? new Set<number>()).add(data.port));
    else if (kind === 'port.closed') this.#ports.get(data.pod)?.delete(data.port);
    else if (kind === 'nodes.filtered') {
      const refusals = data.refused.map(
        ({ node, plugin, reasons }) => [node, { plugin, reason: reasons[0] ?? '' }] as const,
      );
      this.#refusals.set(data.pod, Object.fromEntries(refusals));
      if (isReaders(data.pod)) {
        this.#lastTime = new Map(refusals);
        for (const node of data.feasible) this.#lastTime.set(node, 'fitted');
      }
    } else if (kind === 'nodes.scored' && isReaders(data.pod)) {
      const best = Math.max(...data.totals);
      for (const [index, node] of data.nodes.entries())
        this.#lastTime.set(node, data.totals[index] === best ? 'tied' : 'outscored');
    } else if (kind === 'node.selected' && isReaders(data.pod)) this.#lastTime.set(data.node, 'picked');
    else if (kind === 'request.sent' && data.path.includes('/eviction'))
      this.#evictions.set(
        data.request,
        data.path.replace(/.*namespaces\/(.*)\/pods(\/.*)\/eviction.*/, '$1$2'),
      );
    else if (kind === 'response.received' && data.status >= 429 && this.#evictions.has(data.request))
      this.#held.add(this.#evictions.get(data.request) ?? '');
    else return false;
    return true;
  }

  store(key: string, value: unknown): boolean {
    const object = value as KubeObject | undefined;
    if (!object?.metadata || object.kind === 'Lease') return false;
    const keys = this.#stored.get(object.kind) ?? new Map<string, KubeObject>();
    const isNew = !keys.has(key);
    if (object.kind === 'Node' && !isNew) this.#forgetRefusal(keys.get(key) as Node, object as Node);
    this.#stored.set(object.kind, keys.set(key, object));
    this.#byUid.set(object.metadata.uid, object);
    if (object.kind === 'Event') this.#noteEvent(object as Event);
    else if (isPod(object) && isNew) {
      const workload = this.workloadOf(object);
      const templates = this.#templates.get(workload) ?? [];
      if (!templates.includes(templateHashOf(object)))
        this.#templates.set(workload, [...templates, templateHashOf(object)]);
      this.#rejections.delete(workload);
      this.#held.delete(objectKey(object));
    }
    return true;
  }

  workloadOf(object: KubeObject): string {
    const [owner] = object.metadata.ownerReferences ?? [];
    const parent = owner && this.#byUid.get(owner.uid);
    const [grandparent] = parent?.metadata.ownerReferences ?? [];
    const { kind, name } = grandparent ?? owner ?? { kind: object.kind, name: object.metadata.name };
    return workloadKey({ kind, metadata: { ...object.metadata, name: String(name) } });
  }

  /** By default, it has every Pod outside kube-system. */
  fleet(workload?: string): Fleet {
    const routes = this.rules.flatMap(({ protocol, endpoints }) => (protocol === 'TCP' ? endpoints : []));
    const stored = this.list<Node>('Node');
    const cordoned = stored.filter(({ spec }) => spec?.unschedulable).map(({ metadata }) => metadata.name);
    const pods = this.list<Pod>('Pod')
      .filter(
        (pod) =>
          isPod(pod) &&
          (workload ? this.workloadOf(pod) === workload : pod.metadata.namespace !== 'kube-system'),
      )
      .map((pod): FleetPod => {
        const [key, state, owner] = [objectKey(pod), stateOf(pod), this.workloadOf(pod)];
        const own = routes.filter((route) => route.pod === key && route.address === pod.status?.podIP);
        const answers = own.some(({ port }) => this.listens(pod, port));
        return {
          uid: pod.metadata.uid ?? key,
          key,
          workload: owner,
          version: (this.#templates.get(owner)?.indexOf(templateHashOf(pod)) ?? 0) + 1,
          node: pod.spec.nodeName,
          state,
          trouble:
            state === 'failing'
              ? troubleOf(pod)
              : state === 'starting'
                ? this.#warnings.get(pod.metadata.uid)
                : undefined,
          refusals: state === 'unschedulable' ? this.#refusals.get(key) : undefined,
          isHeld: state !== 'stopping' && this.#held.has(key) && cordoned.includes(pod.spec.nodeName),
          requests: own.length === 0 ? undefined : answers ? 'answered' : 'failed',
        };
      });
    const workers = stored.filter(
      ({ metadata }) => !('node-role.kubernetes.io/control-plane' in (metadata.labels ?? {})),
    );
    const names = new Set([
      ...workers.map(({ metadata }) => String(metadata.name)),
      ...this.#namedNodes,
      ...pods.flatMap(({ node }) => node ?? []),
    ]);
    const nodes = [...names]
      .sort((a, b) => a.length - b.length || (a < b ? -1 : 1))
      .map((name): FleetNode => {
        const node = stored.find(({ metadata }) => metadata.name === name);
        return {
          name,
          zone: node?.metadata.labels?.['topology.kubernetes.io/zone'],
          isCordoned: cordoned.includes(name),
          isReady: !node || isReady(node),
          isDown: this.#isOff(name),
          lastTime: workload ? undefined : (this.#lastTime.get(name) ?? 'unseen'),
          lacksKubelet: this.#faults.has(`kubelet/${name}`),
        };
      });
    return {
      nodes,
      pods,
      rejection: workload ? this.#rejections.get(workload) : [...this.#rejections.values()][0],
    };
  }

  /** A reason such as "Cordoned" is out of date once the node's taints, labels or cordon have changed. */
  #forgetRefusal(before: Node, { metadata: { name = '', labels }, spec }: Node): void {
    if (deepEqual([before.metadata.labels, before.spec], [labels, spec])) return;
    if (typeof this.#lastTime.get(name) === 'object') this.#lastTime.set(name, 'changed');
  }

  #isOff(node: string | undefined): boolean {
    return this.#faults.has(node) || this.#faults.has(`node/${node}`);
  }

  #noteEvent({ reason = '', message, involvedObject: { uid } }: Event): void {
    const about = this.#byUid.get(uid);
    if (reason === 'FailedCreate' && about) this.#rejections.set(this.workloadOf(about), message);
    else if (VOLUME_WARNINGS.includes(reason)) this.#warnings.set(uid, this.#warnings.get(uid) ?? reason);
    else if (reason === 'SuccessfulAttachVolume') this.#warnings.delete(uid);
  }
}

const templateHashOf = ({ metadata: { labels = {} } }: Pod): unknown =>
  labels['pod-template-hash'] ?? labels['controller-revision-hash'];

/** The workers that a run's events mention. */
function nodesNamedIn(events: Run['events']): string[] {
  const names = events.flatMap(({ kind, actor, data }) => {
    if (kind === 'nodes.filtered') return [...data.feasible, ...data.refused.map(({ node }) => node)];
    return (kind === 'extension.called' ? data.node : /^kubelet\/(.+)/.exec(actor)?.[1]) ?? [];
  });
  return [...new Set(names)].filter((name) => name !== 'control-plane');
}

/** The fleet after each of these numbers of events, which have to ascend. */
export function fleetsAt({ events, untraced }: Run, positions: readonly number[]): Fleet[] {
  // A program that was stopped early hasn't sent the objects that its cluster began with.
  const watch = new FleetWatch(untraced.length === 0 ? nodesNamedIn(events) : []);
  let [done, loaded] = [0, 0];
  return positions.map((position) => {
    for (; ; done++) {
      for (let write = untraced[loaded]; write && write.after <= done; write = untraced[++loaded])
        watch.store(write.kv.key, write.kv.value);
      const event = done < position && events[done];
      if (!event) return watch.fleet();
      watch.take(event);
    }
  });
}
