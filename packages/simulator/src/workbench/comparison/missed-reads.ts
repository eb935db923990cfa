/**
 * Records which missing fields of Pods and nodes the reader's code tries to read, and which node labels it
 * reads. A path is a kind followed by field names, such as `Pod spec volumes`.
 */
import { type GoType, kindType } from '../../api/go-types/go-types.ts';
import { isJsonObject, type KubeObject } from '../../api/object.ts';
import { CycleState } from '../../plugin-api/scheduling/framework.ts';
import { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import { detectMisread, POD_REQUESTS } from '../../scheduler/isolation/misread-amounts.ts';
import { clusterKinds } from '../export/cluster-file.ts';
import { isList, type Shape, shapeOfField } from '../export/shape.ts';
import type { Misread } from './comparison.ts';

export const NODE_LABELS = 'Node metadata labels';
export const IMAGES = 'Node status images';
/** The pseudo-path for a Pod's total requests (`state.podRequests`). */
export const REQUESTS = 'Pod requests';

/** Fields that each call of `podRequests` reads once. Equal read counts are attributed to that function. */
const CONTAINER_STATUSES = ['Pod status containerStatuses', 'Pod status initContainerStatuses'];
/** The optional fields that `podRequests` reads. */
const FOR_REQUESTS =
  /^Pod spec (?:initContainers|overhead|resources|\w+ (?:restartPolicy|resources requests))$/;
/** The fields of a Pod's status that are set before a kubelet starts the Pod. */
const EARLY_STATUS = ['nominatedNodeName', 'qosClass'];

/**
 * Gives the reader's code proxies of Pods and nodes, which record reads of fields that a comparison may lack.
 */
export class MissedReads {
  readonly nodeLabels: Set<string> = new Set();
  /** Resources that were read from the wrong property, keyed by the wrong expression. */
  readonly misread: Map<string, Misread> = new Map();
  /** The paths of the strings, numbers and booleans that the code read. */
  readonly present: Set<string> = new Set();
  hasUnitlessSleep = false;
  readonly #counts = new Map<string, number>();
  readonly #proxies = new WeakMap<object, unknown>();
  readonly #absent = new Map<string, { path: string; key?: string }>();

  /** The fields and map keys that the code read from an object that didn't have them. */
  get absent(): { path: string; key?: string }[] {
    const hasSummed = CONTAINER_STATUSES.every((path) => this.#counts.has(path));
    return [...this.#absent.values()].filter(
      ({ path, key }) => key || !(hasSummed && FOR_REQUESTS.test(path)),
    );
  }

  /**
   * The fields that the code read, but that are stripped from a pasted export or only exist once a Pod
   * starts.
   */
  get paths(): string[] {
    const byRequests = Math.min(...CONTAINER_STATUSES.map((path) => this.#counts.get(path) ?? 0));
    return [...this.#counts].flatMap(([path, count]) =>
      CONTAINER_STATUSES.includes(path) && count === byRequests ? [] : path,
    );
  }

  #recordRead(path: string): void {
    this.#counts.set(path, 1 + (this.#counts.get(path) ?? 0));
  }

  #recordMiss(path: string, key?: string): void {
    this.#absent.set(`${path} ${key}`, { path, ...(key !== undefined && { key }) });
  }

  /**
   * Wraps a plugin, a plugin factory or the custom metrics, so that their functions receive recording
   * proxies.
   */
  readonly watch = <T extends object>(code: T): T =>
    new Proxy({} as T, {
      has: (_, key) => key in code,
      // Forward writes, because the scheduler sets the name of a plugin that a factory created.
      set: (_, key, value) => Reflect.set(code, key, value),
      get: (_, key) => {
        const member: unknown = Reflect.get(code, key);
        if (typeof member !== 'function') return member;
        if (key === 'create')
          return (args: unknown, handle: object) =>
            this.watch(member.call(code, args, this.#wrapHandle(handle)));
        return (...args: unknown[]) => member.apply(code, args.map(this.#wrap));
      },
    });

  #wrapHandle(handle: object): object {
    return new Proxy(handle, {
      get: (_, key) => {
        const member: unknown = Reflect.get(handle, key);
        if (typeof member !== 'function') return member;
        return (...args: unknown[]) => {
          this.hasUnitlessSleep ||= key === 'sleep' && typeof args[0] === 'number';
          return this.#wrap(member(...args));
        };
      },
    });
  }

  #wrapState(state: CycleState): CycleState {
    return new Proxy(state, {
      get: (_, key) => {
        if (key === 'podRequests')
          return this.#detectMisreads(this.#wrapAmounts(state.podRequests, REQUESTS), POD_REQUESTS);
        const member: unknown = key === 'handle' ? this.#wrapHandle(state.handle) : Reflect.get(state, key);
        return typeof member === 'function' ? member.bind(state) : member;
      },
    });
  }

  readonly #wrap = (value: unknown): unknown => {
    if (value instanceof CycleState) {
      if (!this.#proxies.has(value)) this.#proxies.set(value, this.#wrapState(value));
      return this.#proxies.get(value);
    }
    if (Array.isArray(value))
      return value.some((each) => this.#wrap(each) !== each) ? value.map(this.#wrap) : value;
    const { kind = '' } = Object(value) as Partial<KubeObject>;
    if (!(value instanceof NodeInfo) && kind !== 'Pod' && kind !== 'Node') return value;
    const copy =
      this.#proxies.get(value as object) ??
      (value instanceof NodeInfo
        ? this.#wrapNodeInfo(value)
        : this.#wrapFields(value, kind, kindType('', kind), clusterKinds.get(kind)?.fields));
    this.#proxies.set(value as object, copy).set(copy as object, copy);
    return copy;
  };

  #wrapNodeInfo(node: NodeInfo): NodeInfo {
    const labels = this.#wrapMap(node.labels, NODE_LABELS);
    const scalar = this.#wrapAmounts(node.allocatable.scalar, 'Node status allocatable');
    const allocatable = this.#detectMisreads(
      Object.assign(node.allocatable.clone(), { scalar }),
      'node.allocatable',
    );
    return new Proxy(node, {
      get: (_, key) => {
        if (key === 'images') this.#recordRead(IMAGES);
        if (key === 'images' && node.images.size === 0) this.#recordMiss(IMAGES);
        if (key === 'taints' && node.taints.length === 0) this.#recordMiss('Node spec taints');
        if (key === 'labels') return labels;
        if (key === 'allocatable') return allocatable;
        if (key === 'requested' || key === 'nonZeroRequested')
          return this.#detectMisreads(node[key], `node.${key}`);
        return key === 'node' || key === 'pods' ? this.#wrap(node[key]) : Reflect.get(node, key);
      },
    });
  }

  /** Wraps resource amounts to detect reads of a wrong property, such as `cpu` instead of `milliCpu`. */
  #detectMisreads(amounts: object, name: string, within = ''): object {
    return new Proxy(amounts, {
      get: (_, key) => {
        const member: unknown = Reflect.get(amounts, key);
        const wrong = member === undefined && typeof key === 'string' && detectMisread(name, key, within);
        if (wrong) this.misread.set(wrong.read, wrong);
        if (key === 'scalar' && member) return this.#detectMisreads(member, name, '.scalar');
        return typeof member === 'function' && key !== 'constructor' ? member.bind(amounts) : member;
      },
    });
  }

  /** Wraps a map field, such as `labels`, to record reads of missing keys and of node labels. */
  #wrapMap(map: object, path: string): object {
    // Printing or copying a map lists its keys and then reads them in order. That doesn't count as using a
    // label.
    let listed: string[] = [];
    const has = (copy: object, key: string | symbol): boolean => {
      if (typeof key !== 'string') return key in copy;
      if (!(key in copy) && key !== 'toJSON') this.#recordMiss(path, key);
      if (listed.shift() === key) return key in copy;
      if (path === NODE_LABELS) this.nodeLabels.add(key);
      if (Object.hasOwn(copy, key)) this.present.add(`${path} ${key}`);
      return key in copy;
    };
    return new Proxy(
      { ...map },
      {
        has,
        get: (copy, key) => (has(copy, key) ? Reflect.get(copy, key) : undefined),
        ownKeys: (copy) => [...(listed = Object.keys(copy))],
      },
    );
  }

  /** Wraps a `Map` of resources, to record calls of `get` and `has` for missing keys. */
  #wrapAmounts(amounts: ReadonlyMap<string, number>, path: string): object {
    return new Proxy(amounts, {
      get: (_, key) => {
        const member: unknown = Reflect.get(amounts, key);
        if (typeof member !== 'function' || key === 'constructor') return member;
        return (...args: [string]) => {
          if ((key === 'get' || key === 'has') && !amounts.has(args[0]))
            this.#recordMiss(path, String(args[0]));
          return member.apply(amounts, args);
        };
      },
    });
  }

  /**
   * Wraps a value recursively, to record reads of missing fields.
   * @param retained the fields of this value that aren't stripped from a pasted export
   */
  #wrapFields(value: unknown, path: string, type: GoType | undefined, retained: Shape | undefined): unknown {
    if (type?.kind === 'list' && Array.isArray(value))
      return value.map((item) =>
        this.#wrapFields(item, path, type.item, retained && isList(retained) ? retained[0] : undefined),
      );
    if (type?.kind === 'map' && isJsonObject(value)) return this.#wrapMap(value, path);
    if (type?.kind !== 'struct' || !isJsonObject(value)) return value;
    const retainedShapeOf = (key: string): Shape | undefined =>
      typeof retained === 'object' && !isList(retained) ? shapeOfField(retained, key) : undefined;
    const fields = Object.entries(value).map(([key, field]) => [
      key,
      this.#wrapFields(field, `${path} ${key}`, type.fields.get(key)?.type, retainedShapeOf(key)),
    ]);
    // Printing or copying an object lists its keys and then reads each one, which doesn't make a rule depend on them.
    let listed = new Set<string>();
    return new Proxy(Object.fromEntries(fields), {
      ownKeys: (copy) => [...(listed = new Set(Object.keys(copy)))],
      get: (copy, key) => {
        if (typeof key !== 'string' || !type.fields.has(key) || listed.delete(key)) return copy[key];
        // An export drops every volume that isn't a claim.
        const isRemoved = !(key in copy) && (!retainedShapeOf(key) || key === 'volumes');
        if (path === 'Pod status' ? !EARLY_STATUS.includes(key) : isRemoved)
          this.#recordRead(`${path} ${key}`);
        if (key in copy && typeof copy[key] !== 'object') this.present.add(`${path} ${key}`);
        if (key in copy || path === 'Pod status') return copy[key];
        this.#recordMiss(`${path} ${key}`);
        // Return an empty proxy, so that we learn which key `annotations?.['team']` asks for.
        return key === 'annotations' || key === 'labels' ? this.#wrapMap({}, `${path} ${key}`) : undefined;
      },
    });
  }
}
