/** Reports a custom plugin's calls to the recorder, with copies of the arguments that can change afterward. */
import { deepCopy } from '../../engine/api/object.ts';
import type { AnyPlugin, CycleState, Handle } from '../../engine/plugin-api/scheduling/framework.ts';
import type { NodeInfo } from '../../engine/plugin-api/scheduling/node-info.ts';
import type { Resource } from '../../engine/plugin-api/scheduling/pod-requests.ts';
import type { ReadonlyPod } from '../../engine/plugin-api/scheduling/readonly-pod.ts';
import type { IsolatedPlugin } from '../../engine/scheduler/isolation/isolated-plugin.ts';
import type { CallRecorder } from '../../engine/sim/call-recorder.ts';

type Method = Exclude<keyof AnyPlugin, 'name'>;

const ONE_NODE = ['pod', 'node', 'state'];
const ALL_NODES = ['pod', 'nodes', 'state'];
const CHOSEN_NODE = ['pod', 'nodeName', 'state'];

/** The names of each method's parameters. A method without names isn't recorded. */
const parameters: Readonly<Record<Method, readonly string[]>> = {
  preEnqueue: ['pod'],
  preFilter: ALL_NODES,
  filter: ONE_NODE,
  postFilter: ALL_NODES,
  preScore: ALL_NODES,
  score: ONE_NODE,
  normalizeScore: ['scores', 'pod', 'state'],
  reserve: CHOSEN_NODE,
  unreserve: CHOSEN_NODE,
  permit: CHOSEN_NODE,
  preBindPreFlight: CHOSEN_NODE,
  preBind: CHOSEN_NODE,
  bind: CHOSEN_NODE,
  postBind: CHOSEN_NODE,
  addPod: ['pod', 'added', 'node', 'state'],
  removePod: ['pod', 'removed', 'node', 'state'],
  less: [],
  signPod: [],
  eventsToRegister: [],
};

export function recordedPlugin(plugin: IsolatedPlugin, recorder: CallRecorder): AnyPlugin {
  const callee = plugin.name;
  const copies = new ArgumentCopies();
  const methods = Object.entries(parameters).map(([method, names]) => {
    const own: unknown = plugin[method as Method];
    if (typeof own !== 'function') return [method, own];
    const podAt = names.indexOf('pod');
    if (podAt < 0) return [method, own.bind(plugin)];
    const recorded = (...values: unknown[]): unknown => {
      const object = (values[podAt] as ReadonlyPod).metadata.name ?? '';
      const input = names === ONE_NODE ? (values[1] as NodeInfo).name : object;
      return recorder.record(
        { callee, method, object, input },
        () => copies.byName(names, values, plugin.changedArguments?.(values)),
        () => own.apply(plugin, values),
      );
    };
    return [method, recorded];
  });
  return { name: callee, ...Object.fromEntries(methods) };
}

class ArgumentCopies {
  /** Most calls get a node that hasn't changed since the last Pod, so they share its copy. */
  readonly #nodes = new WeakMap<NodeInfo, NodeInfo>();
  /** Many nodes have the same amounts, and a Pod's calls have the same state. */
  readonly #amounts = new Map<number, Resource>();
  #state: CycleState | undefined;

  /** @param changed the plugin's own copies of the values, if it has changed any. It may change them again. */
  byName(names: readonly string[], values: readonly unknown[], changed?: readonly unknown[]): object {
    const copy: Record<string, unknown> = {};
    for (const [at, name] of names.entries()) {
      if (name === 'state') copy[name] = this.#ofState(values[at] as CycleState, changed?.[at] as CycleState);
      else if (name === 'pod') copy[name] = changed ? deepCopy(changed[at]) : values[at];
      else copy[name] = this.#of((changed ?? values)[at], changed !== undefined);
    }
    return copy;
  }

  #of(value: unknown, isChanged: boolean): unknown {
    if (Array.isArray(value)) return value.map((each) => this.#of(each, isChanged));
    if (typeof value !== 'object' || !value) return value;
    // The engine is another bundle, so `instanceof` wouldn't know its classes.
    if ('nonZeroRequested' in value) return this.#ofNode(value as NodeInfo, isChanged);
    // `normalizeScore` changes its entries.
    return 'score' in value ? { ...value } : value;
  }

  #ofState(state: CycleState, changed: CycleState | undefined): object {
    const last = this.#state;
    const podRequests = changed
      ? Object.assign(new Map(changed.podRequests), changed.podRequests)
      : state.podRequests;
    const isSame =
      last?.podRequests === podRequests &&
      Object.entries(state).every(([name, value]) => Reflect.get(last, name) === value);
    if (isSame) return last;
    return (this.#state = Object.assign(
      { podRequests, handle: last?.handle ?? outlineOf(state.handle) },
      state,
    ));
  }

  #ofAmount(amount: Resource): Resource {
    const key = amount.milliCpu + amount.memory;
    const known = this.#amounts.get(key);
    const copy = known && isSameAmount(known, amount) ? known : amount.clone();
    this.#amounts.set(key, copy);
    return copy;
  }

  #ofNode(node: NodeInfo, isChanged: boolean): NodeInfo {
    const known = this.#nodes.get(node);
    if (known) return known;
    const copy = node.clone();
    copy.allocatable = this.#ofAmount(node.allocatable);
    copy.requested = this.#ofAmount(node.requested);
    copy.nonZeroRequested = this.#ofAmount(node.nonZeroRequested);
    copy.labels = node.labels;
    copy.taints = [...node.taints];
    // Plugins don't have this field in their types.
    Object.defineProperty(copy, 'position', { enumerable: false });
    // A node in the scheduler's snapshot never changes.
    if (!isChanged && node.position >= 0) this.#nodes.set(node, copy);
    return copy;
  }
}

const isSameAmount = (a: Resource, b: Resource): boolean =>
  a.milliCpu === b.milliCpu &&
  a.memory === b.memory &&
  a.ephemeralStorage === b.ephemeralStorage &&
  a.allowedPodNumber === b.allowedPodNumber &&
  a.scalar.size === b.scalar.size &&
  (b.scalar.size === 0 || [...b.scalar].every(([name, amount]) => a.scalar.get(name) === amount));

const emptyMethod = (): void => {};

/** The handle's names without its contents, which would keep each day's whole scheduler in memory. */
const outlineOf = (handle: Handle): object => ({
  ...Object.fromEntries(Object.keys(handle).map((name) => [name, emptyMethod])),
  client: Object.create(Object.getPrototypeOf(handle.client)),
});
