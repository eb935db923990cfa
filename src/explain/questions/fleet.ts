/**
 * Replays a trace to track the "fleet": the nodes and Pods, where each Pod is, whether it gets requests, and
 * what blocks it.
 */

import type { Event, Node } from '@one-pod/simulator/api/generated/core-v1.ts';
import { deepEqual, objectKey } from '@one-pod/simulator/api/object.ts';
import type { ServiceRule } from '@one-pod/simulator/internal/kube-proxy/rules.ts';
import { ANY_PORT } from '@one-pod/simulator/internal/linux/network.ts';
import type { KubeObject, Pod, TraceEvent } from '#engine';
import { failureReasonOf, isPod, isReady, type PodState, stateOf } from './pod-state.ts';
import type { Run } from './run.ts';

/** Why the scheduler ruled out a node. */
export interface FleetRefusal {
  readonly plugin: string;
  readonly reason: string;
}

export interface FleetPod {
  readonly uid: string;
  /** The Pod's `namespace/name`. */
  readonly key: string;
  /** The `workloadKey` of the Pod's topmost owner, or of the Pod itself if it has none. */
  readonly workload: string;
  /** Which revision of the workload's Pod template this Pod has, counted from 1. */
  readonly version: number;
  readonly node: string | undefined;
  readonly state: PodState;
  /** Why its containers don't run, such as `CrashLoopBackOff` or `FailedAttachVolume`. */
  readonly trouble: string | undefined;
  /** Why the scheduler ruled out each node, by node name. Only set while the Pod is unschedulable. */
  readonly refusals: Readonly<Record<string, FleetRefusal>> | undefined;
  /** Whether the Pod is still on a cordoned node because its eviction was refused. */
  readonly isHeld: boolean;
  /** What happens to the requests that a Service sends it, if there are any. */
  readonly requests: 'answered' | 'failed' | undefined;
}

export interface FleetNode {
  readonly name: string;
  readonly zone: string | undefined;
  readonly isCordoned: boolean;
  readonly isReady: boolean;
  /** Whether the node is powered off or disconnected. The control plane may not know yet. */
  readonly isDown: boolean;
  readonly lacksKubelet: boolean;
  /**
   * How the node fared in the latest scheduling attempt, or `changed` if it was refused and has been edited
   * since. Undefined in the fleet of a single workload.
   */
  readonly lastTime:
    | FleetRefusal
    | 'unseen'
    | 'fitted'
    | 'outscored'
    | 'tied'
    | 'picked'
    | 'changed'
    | undefined;
}

/** A snapshot of the nodes and Pods. It's serializable as JSON. */
export interface Fleet {
  readonly nodes: readonly FleetNode[];
  readonly pods: readonly FleetPod[];
  /** Why the API server rejects the next Pod. */
  readonly rejection: string | undefined;
  /**
   * Whether other workloads have ready Pods behind the same Service, as with a canary. Only set when
   * rehearsing a manifest.
   */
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

const isUserPod = (pod: string): boolean => !pod.startsWith('kube-system/');

export class FleetWatch {
  /** The stored objects, by kind and then by etcd key. */
  readonly #stored = new Map<string, Map<string, KubeObject>>();
  readonly #byUid = new Map<string | undefined, KubeObject>();
  readonly #faults = new Set<unknown>();
  readonly #rules = new Map<string, readonly ServiceRule[]>();
  readonly #namedNodes: readonly string[];
  /** The ports that each Pod listens on, by Pod key. */
  readonly #ports = new Map<string, Set<number>>();
  readonly #refusals = new Map<string, Record<string, FleetRefusal>>();
  /** How each node fared in the latest scheduling attempt, by node name. */
  #lastSchedulingResults = new Map<string, FleetNode['lastTime']>();
  readonly #held = new Set<string>();
  readonly #evictions = new Map<unknown, string>();
  /** The reason of each Pod's volume warning, by Pod UID. */
  readonly #warnings = new Map<string | undefined, string | undefined>();
  /** The template hashes of each workload, in order of appearance. */
  readonly #templates = new Map<string, unknown[]>();
  readonly #rejections = new Map<string, string | undefined>();

  /** @param namedNodes the names of nodes to include even though their Node objects aren't available */
  constructor(namedNodes: readonly string[] = []) {
    this.#namedNodes = namedNodes;
  }

  list<T = KubeObject>(kind: string): T[] {
    return [...(this.#stored.get(kind)?.values() ?? [])] as T[];
  }

  /** kube-proxy's Service rules from all nodes that are up. */
  get rules(): ServiceRule[] {
    return [...this.#rules].flatMap(([node, rules]) => (this.#isOff(node) ? [] : rules));
  }

  /**
   * Whether a Pod listens on a port. Only reliable for a rehearsal's stand-in programs, whose ports are all
   * in the trace. Pods with `hostNetwork` have no traced ports, and are assumed to listen.
   */
  listens(pod: Pod, port: number): boolean {
    const ports = this.#ports.get(objectKey(pod));
    if (this.#isOff(pod.spec.nodeName)) return false;
    return Boolean(pod.spec.hostNetwork || ports?.has(port) || ports?.has(ANY_PORT));
  }

  /** Processes the next event. Returns whether the fleet may have changed. */
  handleEvent({ kind, data }: TraceEvent): boolean {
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
      if (isUserPod(data.pod)) {
        this.#lastSchedulingResults = new Map(refusals);
        for (const node of data.feasible) this.#lastSchedulingResults.set(node, 'fitted');
      }
    } else if (kind === 'nodes.scored' && isUserPod(data.pod)) {
      const best = Math.max(...data.totals);
      for (const [index, node] of data.nodes.entries())
        this.#lastSchedulingResults.set(node, data.totals[index] === best ? 'tied' : 'outscored');
    } else if (kind === 'node.selected' && isUserPod(data.pod))
      this.#lastSchedulingResults.set(data.node, 'picked');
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

  /** Returns the current fleet, with the Pods of `workload` or else all Pods outside kube-system. */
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
        const podRoutes = routes.filter((route) => route.pod === key && route.address === pod.status?.podIP);
        const answers = podRoutes.some(({ port }) => this.listens(pod, port));
        return {
          uid: pod.metadata.uid ?? key,
          key,
          workload: owner,
          version: (this.#templates.get(owner)?.indexOf(templateHashOf(pod)) ?? 0) + 1,
          node: pod.spec.nodeName,
          state,
          trouble:
            state === 'failing'
              ? failureReasonOf(pod)
              : state === 'starting'
                ? this.#warnings.get(pod.metadata.uid)
                : undefined,
          refusals: state === 'unschedulable' ? this.#refusals.get(key) : undefined,
          isHeld: state !== 'stopping' && this.#held.has(key) && cordoned.includes(pod.spec.nodeName),
          requests: podRoutes.length === 0 ? undefined : answers ? 'answered' : 'failed',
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
          lastTime: workload ? undefined : (this.#lastSchedulingResults.get(name) ?? 'unseen'),
          lacksKubelet: this.#faults.has(`kubelet/${name}`),
        };
      });
    return {
      nodes,
      pods,
      rejection: workload ? this.#rejections.get(workload) : [...this.#rejections.values()][0],
    };
  }

  /** Marks a node's refusal, such as "Cordoned", as outdated if the node's labels or spec have changed. */
  #forgetRefusal(before: Node, { metadata: { name = '', labels }, spec }: Node): void {
    if (deepEqual([before.metadata.labels, before.spec], [labels, spec])) return;
    if (typeof this.#lastSchedulingResults.get(name) === 'object')
      this.#lastSchedulingResults.set(name, 'changed');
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

/** Returns the fleet at each position in the trace. A position is a count of events, and they must ascend. */
export function fleetsAt({ events, untraced }: Run, positions: readonly number[]): Fleet[] {
  // A run that was stopped early lacks the cluster's initial objects, so take the node names from its events.
  const watch = new FleetWatch(untraced.length === 0 ? nodesNamedIn(events) : []);
  let [done, loaded] = [0, 0];
  return positions.map((position) => {
    for (; ; done++) {
      for (let write = untraced[loaded]; write && write.after <= done; write = untraced[++loaded])
        watch.store(write.kv.key, write.kv.value);
      const event = done < position && events[done];
      if (!event) return watch.fleet();
      watch.handleEvent(event);
    }
  });
}
