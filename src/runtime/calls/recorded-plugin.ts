/** Reports a custom plugin's calls to the recorder, with copies of the arguments that can change afterward. */
import { deepCopy } from '@one-pod/simulator/api/object.ts';
import type { IsolatedPlugin } from '@one-pod/simulator/internal/scheduler/isolation/isolated-plugin.ts';
import type { AnyPlugin, CycleState, Handle } from '@one-pod/simulator/plugin-api/scheduling/framework.ts';
import type { NodeInfo } from '@one-pod/simulator/plugin-api/scheduling/node-info.ts';
import type { Resource } from '@one-pod/simulator/plugin-api/scheduling/pod-requests.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import type { CallRecorder } from '@one-pod/simulator/sim/call-recorder.ts';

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
    const original: unknown = plugin[method as Method];
    if (typeof original !== 'function') return [method, original];
    const podAt = names.indexOf('pod');
    if (podAt < 0) return [method, original.bind(plugin)];
    const recorded = (...values: unknown[]): unknown => {
      const object = (values[podAt] as ReadonlyPod).metadata.name ?? '';
      const input = names === ONE_NODE ? (values[1] as NodeInfo).name : object;
      return recorder.record(
        { callee, method, object, input },
        () => copies.byName(names, values, plugin.changedArguments?.(values)),
        () => {
          try {
            return original.apply(plugin, values);
          } catch (error) {
            const hint = describeParameters(method, names, plugin.unwrapped?.[method as Method], error);
            throw hint ? Object.assign(error as TypeError, { hint }) : error;
          }
        },
      );
    };
    return [method, recorded];
  });
  return { name: callee, ...Object.fromEntries(methods) };
}

/** Says what a method's parameters hold, if a TypeError may come from listing them in another order. */
function describeParameters(method: string, names: readonly string[], code: unknown, error: unknown): string {
  const declared = /^[^(=]*\(([\w\s,]*)\)/.exec(String(code))?.[1]?.match(/\w+/g) ?? [];
  if (!(error instanceof TypeError)) return '';
  const wrong = declared.flatMap((name, at) =>
    name !== names[at] && (names.includes(name) || error.message.split(/\W/)[0] === name)
      ? `your \`${name}\` ${names[at] ? `is the ${names[at]}` : 'is undefined'}`
      : [],
  );
  const call = `${method}(${names.join(', ')})`;
  return wrong.length > 0 ? `Here, the scheduler calls \`${call}\`. So ${wrong.join(', and ')}.` : '';
}

class ArgumentCopies {
  /** Caches the copies of nodes, because most nodes don't change between one Pod's calls and the next's. */
  readonly #nodes = new WeakMap<NodeInfo, NodeInfo>();
  /** Caches of resource amounts and of the last cycle state, which are equal for many calls. */
  readonly #amounts = new Map<number, Resource>();
  #state: CycleState | undefined;

  /**
   * Copies a call's arguments into an object, keyed by parameter name.
   * @param changed the plugin's modified versions of the arguments, if any. They're copied too, as it may
   * change them again.
   */
  byName(names: readonly string[], values: readonly unknown[], changed?: readonly unknown[]): object {
    const copy: Record<string, unknown> = {};
    for (const [at, name] of names.entries()) {
      if (name === 'state')
        copy[name] = this.#copyState(values[at] as CycleState, changed?.[at] as CycleState);
      else if (name === 'pod') copy[name] = changed ? deepCopy(changed[at]) : values[at];
      else copy[name] = this.#copy((changed ?? values)[at], changed !== undefined);
    }
    return copy;
  }

  #copy(value: unknown, isChanged: boolean): unknown {
    if (Array.isArray(value)) return value.map((each) => this.#copy(each, isChanged));
    if (typeof value !== 'object' || !value) return value;
    // The engine is another bundle, so `instanceof` wouldn't know its classes.
    if ('nonZeroRequested' in value) return this.#copyNode(value as NodeInfo, isChanged);
    // Copy score entries, because `normalizeScore` changes them in place.
    return 'score' in value ? { ...value } : value;
  }

  #copyState(state: CycleState, changed: CycleState | undefined): object {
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

  #copyAmount(amount: Resource): Resource {
    const key = amount.milliCpu + amount.memory;
    const cached = this.#amounts.get(key);
    const copy = cached && isSameAmount(cached, amount) ? cached : amount.clone();
    this.#amounts.set(key, copy);
    return copy;
  }

  #copyNode(node: NodeInfo, isChanged: boolean): NodeInfo {
    const cached = this.#nodes.get(node);
    if (cached) return cached;
    const copy = node.clone();
    copy.allocatable = this.#copyAmount(node.allocatable);
    copy.requested = this.#copyAmount(node.requested);
    copy.nonZeroRequested = this.#copyAmount(node.nonZeroRequested);
    copy.labels = node.labels;
    copy.taints = [...node.taints];
    // Hide `position` from the reader, since it isn't part of the plugin API.
    Object.defineProperty(copy, 'position', { enumerable: false });
    // Only cache a node from the scheduler's snapshot (`position >= 0`), because those never change.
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

/**
 * Returns a stub with the handle's member names. The real handle would keep each busy day's scheduler in
 * memory.
 */
const outlineOf = (handle: Handle): object => ({
  ...Object.fromEntries(Object.keys(handle).map((name) => [name, emptyMethod])),
  client: Object.create(Object.getPrototypeOf(handle.client)),
});
