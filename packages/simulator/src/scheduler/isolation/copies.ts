/**
 * One custom plugin's copies of the scheduler's data.
 *
 * - A list, a Map, a Set or an amount of resources is copied when the plugin first reads it. If the plugin changes
 *   that copy, it gets a new one in the next scheduling cycle.
 * - A plain object, such as a Pod or its labels, is frozen. Its copy lasts as long as the original, and has a getter
 *   for each list. A Proxy wouldn't do, because `structuredClone` rejects it.
 */
import { NodeToStatus } from '../../plugin-api/scheduling/framework.ts';
import { NodeInfo, type PodInfo } from '../../plugin-api/scheduling/node-info.ts';
import { Resource } from '../../plugin-api/scheduling/pod-requests.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { Status } from '../../plugin-api/scheduling/status.ts';
import { memoized } from '../../sim/memoized.ts';

/**
 * The key of the method that customizes `console.log` in Node.js, which would print a getter as `[Getter]`.
 */
export const INSPECT: unique symbol = Symbol.for('nodejs.util.inspect.custom');
const SOURCE = Symbol('source');

/** The hidden state behind a copy's getters: the original object, and the fields copied so far. */
interface Source {
  readonly copies: Copies;
  readonly original: Readonly<Record<string, unknown>>;
  readonly fields: Record<string, Field>;
}

interface Field {
  /** The last cycle in which the plugin used the field. */
  cycle: number;
  original: unknown;
  copy: unknown;
}

export class Copies {
  /** Counts the scheduling cycles. */
  cycle = 0;
  /** The fields that the plugin has used in this cycle. */
  #used: Field[] = [];
  /** Maps each original object to its copy, for the copies that are reused across cycles. */
  readonly #cache = new WeakMap<object, object>();

  readonly of = <T>(value: T): T =>
    isObject(value) ? ((this.#cache.get(value) ?? this.#copy(value)) as T) : value;

  /** Copies a plain object without caching the copy, for objects that the scheduler keeps changing. */
  ofFields(object: object): object {
    return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, this.of(value)]));
  }

  startCycle(): void {
    this.cycle++;
    this.#used = [];
  }

  /** Whether the plugin has changed a field's copy in this cycle. */
  get hasChanges(): boolean {
    return this.#used.some(({ copy, original }) => !this.#isSame(copy, original));
  }

  /** Gives `copy` a getter and a setter for each of these fields of `original`. */
  link(copy: object, original: object, keys: readonly string[]): void {
    for (const key of keys) Object.defineProperty(copy, key, accessorsOf(key));
    Object.defineProperty(copy, SOURCE, { value: { copies: this, original, fields: {} } });
  }

  /**
   * Returns a field that `link` has set up. On its first use in a cycle, discards the plugin's earlier
   * changes.
   */
  field({ original, fields }: Source, key: string): Field {
    const field = (fields[key] ??= { cycle: -1, original: undefined, copy: undefined });
    if (field.cycle === this.cycle) return field;
    field.original = original[key];
    field.cycle = this.cycle;
    if (!this.#isSame(field.copy, field.original)) field.copy = this.of(field.original);
    this.#used.push(field);
    return field;
  }

  #isSame(copy: unknown, original: unknown): boolean {
    if (copy === original) return true;
    if (!isObject(copy) || !isObject(original)) return false;
    if (copy instanceof Resource && original instanceof Resource)
      return (
        copy.milliCpu === original.milliCpu &&
        copy.memory === original.memory &&
        copy.ephemeralStorage === original.ephemeralStorage &&
        copy.allowedPodNumber === original.allowedPodNumber &&
        (copy.scalar.size + original.scalar.size === 0 || this.#isSame(copy.scalar, original.scalar))
      );
    if (Array.isArray(copy) && Array.isArray(original))
      return copy.length === original.length && original.every((item, at) => this.#isSame(copy[at], item));
    if (copy instanceof Map && original instanceof Map)
      return this.#isSame(contentsOf(copy), contentsOf(original));
    return copy === this.#cache.get(original);
  }

  #copy(value: object): object {
    if (Array.isArray(value)) return value.map(this.of);
    if (value instanceof NodeInfo) return this.#copyNode(value);
    if (isPlain(value)) return this.#frozenCopy(value);
    if (value instanceof Set) return new Set(value);
    if (value instanceof Map) {
      // Copy the Map's own properties too, such as `milliCpu` in a Pod's requests.
      const copy = Object.assign(new (value.constructor as MapConstructor)(), value);
      for (const [key, item] of value) copy.set(key, this.of(item));
      return copy;
    }
    if (value instanceof Status) return new Status(value.code, [...value.reasons], value.plugin);
    if (value instanceof NodeToStatus) return Object.assign(new NodeToStatus(), this.ofFields(value));
    return 'clone' in value && typeof value.clone === 'function' ? value.clone() : value;
  }

  #frozenCopy(object: object): object {
    if (Object.isFrozen(object) && !Object.values(object).some(isObject)) return object;
    const copy: Record<string, unknown> = {};
    let hasGetters = false;
    for (const [key, value] of Object.entries(object)) {
      if (isObject(value) && !isPlain(value)) {
        Object.defineProperty(copy, key, accessorsOf(key));
        hasGetters = true;
      } else copy[key] = this.of(value);
    }
    if (hasGetters) this.link(Object.defineProperty(copy, INSPECT, { value: withoutGetters }), object, []);
    this.#cache.set(object, Object.freeze(copy));
    return copy;
  }

  #copyNode(node: NodeInfo): NodeInfo {
    const copy: NodeInfo = Object.create(NodeCopy.prototype);
    this.link(copy, node, [...Object.keys(node), 'usedPorts']);
    // Only cache nodes in the snapshot, which never change. Preemption mutates its clones between calls.
    if (node.position >= 0) this.#cache.set(node, copy);
    return copy;
  }
}

/**
 * Returns the getter and setter for a key. All copies share them, because per-object accessors are slow in
 * V8.
 */
const accessorsOf = memoized((key: string): PropertyDescriptor & ThisType<{ [SOURCE]: Source }> => ({
  enumerable: true,
  get() {
    const source = this[SOURCE];
    return source.copies.field(source, key).copy;
  },
  set(value: unknown) {
    const source = this[SOURCE];
    source.copies.field(source, key).copy = value;
  },
}));

/** The methods of a node's copy. No constructor runs for a copy, so it lacks the private members of a NodeInfo. */
class NodeCopy extends NodeInfo {
  override addPod(info: PodInfo): void {
    const node = this[INSPECT]();
    node.addPod(info);
    Object.assign(this, node);
  }

  override removePod(pod: ReadonlyPod): boolean {
    const node = this[INSPECT]();
    const wasThere = node.removePod(pod);
    Object.assign(this, node);
    return wasThere;
  }

  [INSPECT](): NodeInfo {
    return Object.assign(this.clone(), { labels: this.labels, taints: this.taints, position: this.position });
  }
}

function withoutGetters(this: object): object {
  return { ...this };
}

const contentsOf = (map: Map<unknown, unknown>): unknown[] => [
  ...map.keys(),
  ...map.values(),
  ...Object.values(map),
];

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

const isPlain = (value: object): boolean => Object.getPrototypeOf(value) === Object.prototype;
