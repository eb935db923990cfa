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

/** An object's method with this key tells `console.log` what to print. Node.js would print a getter as `[Getter]`. */
export const INSPECT: unique symbol = Symbol.for('nodejs.util.inspect.custom');
const SOURCE = Symbol('source');

/** What a copy's getters work with. */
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
  /** The copies that outlast a cycle, by their originals. */
  readonly #lasting = new WeakMap<object, object>();

  readonly of = <T>(value: T): T =>
    isObject(value) ? ((this.#lasting.get(value) ?? this.#copy(value)) as T) : value;

  /** Copies a plain object that the scheduler keeps changing, so the copy can't be used again. */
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

  /** A linked field, without the plugin's changes from earlier cycles. */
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
    return copy === this.#lasting.get(original);
  }

  #copy(value: object): object {
    if (Array.isArray(value)) return value.map(this.of);
    if (value instanceof NodeInfo) return this.#node(value);
    if (isPlain(value)) return this.#frozen(value);
    if (value instanceof Set) return new Set(value);
    if (value instanceof Map) {
      // A Pod's requests are a Map with fields.
      const copy = Object.assign(new (value.constructor as MapConstructor)(), value);
      for (const [key, item] of value) copy.set(key, this.of(item));
      return copy;
    }
    if (value instanceof Status) return new Status(value.code, [...value.reasons], value.plugin);
    if (value instanceof NodeToStatus) return Object.assign(new NodeToStatus(), this.ofFields(value));
    return 'clone' in value && typeof value.clone === 'function' ? value.clone() : value;
  }

  #frozen(object: object): object {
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
    this.#lasting.set(object, Object.freeze(copy));
    return copy;
  }

  #node(node: NodeInfo): NodeInfo {
    const copy: NodeInfo = Object.create(NodeCopy.prototype);
    this.link(copy, node, [...Object.keys(node), 'usedPorts']);
    // A node in the snapshot never changes. Preemption changes its own nodes between two calls.
    if (node.position >= 0) this.#lasting.set(node, copy);
    return copy;
  }
}

/** All copies share their getters and setters, because V8 makes an object with its own ones much slower. */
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
