/**
 * Keeps a custom plugin from changing the scheduler's data. The plugin's arguments, its state and the answers of its
 * handle are all copies (copies.ts). kube-scheduler has no such protection, and trusts its plugins.
 */
import {
  type AnyPlugin,
  CycleState,
  type Handle,
  type PluginNodeScore,
  type StateData,
} from '../../plugin-api/scheduling/framework.ts';
import type { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { isThenable } from '../../sim/simulation.ts';
import { companions, extensionPoints } from '../framework/extension-points.ts';
import { Copies, INSPECT } from './copies.ts';

const METHODS = [...extensionPoints.map(([, , method]) => method), ...Object.keys(companions), 'signPod'];

export interface IsolatedPlugin extends AnyPlugin {
  readonly unwrapped?: AnyPlugin;
  /** The plugin's copies of these arguments, or undefined if it hasn't changed any copy in this cycle. */
  changedArguments?(values: readonly unknown[]): unknown[] | undefined;
}

/**
 * Wraps a custom plugin so that its methods receive copies of their arguments.
 * @param factoryHandle The Handle that the plugin's factory uses. It's changed in place to return copies.
 */
export function isolatedPlugin(plugin: AnyPlugin, factoryHandle?: Handle): IsolatedPlugin {
  const copies = new Copies();
  const states = new WeakMap<CycleState, CycleState>();
  let handle: Handle | undefined;
  if (factoryHandle) Object.assign(factoryHandle, isolatedHandle({ ...factoryHandle }, copies));
  const handleOf = (state: CycleState): Handle => (handle ??= isolatedHandle(state.handle, copies));
  const stateOf = (value: CycleState): CycleState => {
    let state = states.get(value);
    if (!state) {
      copies.startCycle();
      states.set(value, (state = new IsolatedState(value, copies, handleOf)));
    }
    return state;
  };
  const copyOf = (value: unknown): unknown =>
    value instanceof CycleState ? stateOf(value) : copies.of(value);
  const isolated = (method: string): unknown => {
    const call = (values: unknown[]): unknown => Reflect.get(plugin, method).apply(plugin, values);
    if (method === 'less') return (...queued: object[]) => call(queued.map((each) => copies.ofFields(each)));
    // `filter` and `score` run once per node, so avoid allocating argument arrays for them.
    if (method === 'filter' || method === 'score')
      return (pod: ReadonlyPod, node: NodeInfo, state: CycleState) =>
        plugin[method]?.(copies.of(pod), copies.of(node), stateOf(state));
    if (method !== 'normalizeScore') return (...values: unknown[]) => call(values.map(copyOf));
    return (scores: PluginNodeScore[], ...values: unknown[]) =>
      keepingOrder(scores, (list) => call([list, ...values.map(copyOf)]));
  };
  const methods = METHODS.filter((method) => Reflect.get(plugin, method) !== undefined);
  return {
    name: plugin.name,
    unwrapped: plugin,
    ...Object.fromEntries(methods.map((method) => [method, isolated(method)])),
    changedArguments(values) {
      const copiedValues = values.map(copyOf);
      return copies.hasChanges ? copiedValues : undefined;
    },
  };
}

/**
 * Calls `normalize` with a copy of the list, which it may sort, and then writes the entries back in their
 * original order. The scheduler finds a node's score by its position.
 */
function keepingOrder(scores: PluginNodeScore[], normalize: (list: PluginNodeScore[]) => unknown): unknown {
  const positions = new Map(scores.map(({ name }, at) => [name, at]));
  const list = [...scores];
  const finish = (answer: unknown): unknown => {
    for (const [at, entry] of list.entries()) scores[positions.get(entry.name) ?? at] = entry;
    return answer;
  };
  const answer = normalize(list);
  return isThenable(answer) ? answer.then(finish) : finish(answer);
}

function isolatedHandle(handle: Handle, copies: Copies): Handle {
  return {
    ...handle,
    nodes: oncePerCycle(handle.nodes, copies),
    node: (name) => copies.of(handle.node(name)),
    nodesWithAffinity: oncePerCycle(handle.nodesWithAffinity, copies),
    nodesWithRequiredAntiAffinity: oncePerCycle(handle.nodesWithRequiredAntiAffinity, copies),
    tally: ({ key, start, count }) =>
      handle.tally({ key, start, count: (counts, node, by) => count(counts, copies.of(node), by) }),
    list: (resource) => copies.of(handle.list(resource)),
    get: (resource, key) => copies.of(handle.get(resource, key)),
    nominatedPods: (nodeName) => copies.of(handle.nominatedPods(nodeName)),
    waitingPod(uid) {
      const waiting = handle.waitingPod(uid);
      return (
        waiting && {
          pod: copies.of(waiting.pod),
          get pendingPlugins() {
            return [...waiting.pendingPlugins];
          },
          allow: (plugin) => waiting.allow(plugin),
          reject: (plugin, message) => waiting.reject(plugin, message),
        }
      );
    },
    volumeBinder: (bindTimeoutSeconds) => handle.volumeBinder(bindTimeoutSeconds),
    runFilters: (pod, node, state) => handle.runFilters(pod, node, originalOf(state)),
    runAddPod: (pod, added, node, state) => handle.runAddPod(pod, added, node, originalOf(state)),
    runRemovePod: (pod, removed, node, state) => handle.runRemovePod(pod, removed, node, originalOf(state)),
  };
}

/**
 * Copies a list of nodes once per cycle. It's copied again if the plugin has shortened it, as `nodes().sort(…).pop()`
 * does, or if the nodes have changed while the plugin's Pod was waiting to be bound.
 */
function oncePerCycle(read: Handle['nodes'], copies: Copies): Handle['nodes'] {
  let cycle = -1;
  let originals: readonly NodeInfo[] = [];
  let copy = originals;
  return () => {
    const nodes = read();
    const isCurrent = cycle === copies.cycle && copy.length === nodes.length;
    if (isCurrent && nodes.every((node, at) => node === originals[at])) return copy;
    cycle = copies.cycle;
    originals = [...nodes];
    return (copy = copies.of(nodes));
  };
}

const ORIGINAL = Symbol('original');

const originalOf = (state: CycleState): CycleState =>
  state instanceof IsolatedState ? state[ORIGINAL]() : state;

/** A custom plugin's `state`. Custom plugins share what they write, and can't replace a built-in plugin's data. */
class IsolatedState extends CycleState {
  readonly #state: CycleState;
  readonly #copies: Copies;
  readonly #handleOf: (state: CycleState) => Handle;

  constructor(state: CycleState, copies: Copies, handleOf: (state: CycleState) => Handle) {
    super();
    this.#state = state;
    this.#copies = copies;
    this.#handleOf = handleOf;
    // These Sets change during a cycle, so each read gets a new copy.
    for (const key of Object.keys(state) as (keyof CycleState)[])
      Object.defineProperty(this, key, { get: () => copies.of(state[key]), set() {} });
    copies.link(this, state, ['podRequests']);
    Object.defineProperty(this, 'handle', { enumerable: true, get: () => handleOf(state), set() {} });
  }

  override read<T extends StateData>(key: string): T | undefined {
    return this.#state.read<T>(customKey(key)) ?? this.#copies.of(this.#state.read<T>(key));
  }

  override write(key: string, value: StateData): void {
    this.#state.write(customKey(key), value);
  }

  override clone(): CycleState {
    return new IsolatedState(this.#state.clone(), this.#copies, this.#handleOf);
  }

  [ORIGINAL](): CycleState {
    return this.#state;
  }

  [INSPECT](): CycleState {
    return Object.assign(new CycleState(), this.#copies.ofFields(this.#state));
  }
}

/**
 * Prefixes a custom plugin's state key, so that it can't clash with a built-in plugin's. A program with type
 * errors may pass a symbol or an object, which can't clash anyway.
 */
const customKey = (key: string): string => (typeof key === 'string' ? `custom/${key}` : key);
