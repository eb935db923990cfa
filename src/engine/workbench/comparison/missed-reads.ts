/** Watches which fields of Pods and nodes the reader's code reads without finding them, and which labels of nodes it reads. */
import { type GoType, kindType } from '../../api/go-types/go-types.ts';
import { isJsonObject, type KubeObject } from '../../api/object.ts';
import { CycleState } from '../../plugin-api/scheduling/framework.ts';
import { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import { clusterKinds } from '../export/cluster-file.ts';
import { isList, type Shape, shapeOfField } from '../export/shape.ts';
import type { Misread } from './comparison.ts';
import { misreadOf, POD_REQUESTS } from './misread-amounts.ts';

export const NODE_LABELS = 'Node metadata labels';
export const IMAGES = 'Node status images';
/** Stands for all of a Pod's requests, as `state.podRequests` adds them up. */
export const REQUESTS = 'Pod requests';

/** `podRequests` reads both of these, once each, of any Pod. */
const CONTAINER_STATUSES = ['Pod status containerStatuses', 'Pod status initContainerStatuses'];
/** The optional fields that `podRequests` reads. */
const FOR_REQUESTS =
  /^Pod spec (?:initContainers|overhead|resources|\w+ (?:restartPolicy|resources requests))$/;
/** The parts of a Pod's status that don't wait for a kubelet. */
const EARLY_STATUS = ['nominatedNodeName', 'qosClass'];

/** Hands the reader's code copies of Pods and nodes, which record each read of a field that a day may lack. */
export class MissedReads {
  readonly nodeLabels: Set<string> = new Set();
  /** By the code that was wrong. */
  readonly misread: Map<string, Misread> = new Map();
  readonly #counts = new Map<string, number>();
  readonly #copies = new WeakMap<object, unknown>();
  readonly #absent = new Map<string, { path: string; key?: string }>();

  /** The fields, and the keys of maps, that some object didn't have. */
  get absent(): { path: string; key?: string }[] {
    const hasSummed = CONTAINER_STATUSES.every((path) => this.#counts.has(path));
    return [...this.#absent.values()].filter(
      ({ path, key }) => key || !(hasSummed && FOR_REQUESTS.test(path)),
    );
  }

  /** The fields that a paste removes, or that only a started Pod has. */
  get paths(): string[] {
    const byRequests = Math.min(...CONTAINER_STATUSES.map((path) => this.#counts.get(path) ?? 0));
    return [...this.#counts].flatMap(([path, count]) =>
      CONTAINER_STATUSES.includes(path) && count === byRequests ? [] : path,
    );
  }

  #read(path: string): void {
    this.#counts.set(path, 1 + (this.#counts.get(path) ?? 0));
  }

  #miss(path: string, key?: string): void {
    this.#absent.set(`${path} ${key}`, { path, ...(key !== undefined && { key }) });
  }

  /** The same plugin, factory or figures, whose functions get such copies. */
  readonly watch = <T extends object>(code: T): T =>
    new Proxy({} as T, {
      has: (_, key) => key in code,
      // The scheduler gives a factory's plugin its name.
      set: (_, key, value) => Reflect.set(code, key, value),
      get: (_, key) => {
        const member: unknown = Reflect.get(code, key);
        if (typeof member !== 'function') return member;
        if (key === 'create')
          return (args: unknown, handle: object) => this.watch(member.call(code, args, this.#handle(handle)));
        return (...args: unknown[]) => member.apply(code, args.map(this.#copy));
      },
    });

  #handle(handle: object): object {
    return new Proxy(handle, {
      get: (_, key) => {
        const member: unknown = Reflect.get(handle, key);
        return typeof member === 'function' ? (...args: unknown[]) => this.#copy(member(...args)) : member;
      },
    });
  }

  #state(state: CycleState): CycleState {
    return new Proxy(state, {
      get: (_, key) => {
        if (key === 'podRequests')
          return this.#spelled(this.#amounts(state.podRequests, REQUESTS), POD_REQUESTS);
        const member: unknown = key === 'handle' ? this.#handle(state.handle) : Reflect.get(state, key);
        return typeof member === 'function' ? member.bind(state) : member;
      },
    });
  }

  readonly #copy = (value: unknown): unknown => {
    if (value instanceof CycleState) {
      if (!this.#copies.has(value)) this.#copies.set(value, this.#state(value));
      return this.#copies.get(value);
    }
    if (Array.isArray(value))
      return value.some((each) => this.#copy(each) !== each) ? value.map(this.#copy) : value;
    const { kind = '' } = Object(value) as Partial<KubeObject>;
    if (!(value instanceof NodeInfo) && kind !== 'Pod' && kind !== 'Node') return value;
    const copy =
      this.#copies.get(value as object) ??
      (value instanceof NodeInfo
        ? this.#nodeInfo(value)
        : this.#fields(value, kind, kindType('', kind), clusterKinds.get(kind)?.fields));
    this.#copies.set(value as object, copy).set(copy as object, copy);
    return copy;
  };

  #nodeInfo(node: NodeInfo): NodeInfo {
    const labels = this.#map(node.labels, NODE_LABELS);
    const scalar = this.#amounts(node.allocatable.scalar, 'Node status allocatable');
    const allocatable = this.#spelled(
      Object.assign(node.allocatable.clone(), { scalar }),
      'node.allocatable',
    );
    return new Proxy(node, {
      get: (_, key) => {
        if (key === 'images') this.#read(IMAGES);
        if (key === 'images' && node.images.size === 0) this.#miss(IMAGES);
        if (key === 'taints' && node.taints.length === 0) this.#miss('Node spec taints');
        if (key === 'labels') return labels;
        if (key === 'allocatable') return allocatable;
        if (key === 'requested' || key === 'nonZeroRequested') return this.#spelled(node[key], `node.${key}`);
        return key === 'node' || key === 'pods' ? this.#copy(node[key]) : Reflect.get(node, key);
      },
    });
  }

  /** Watches for resources that are read as fields, which these amounts don't have. */
  #spelled(amounts: object, name: string, within = ''): object {
    return new Proxy(amounts, {
      get: (_, key) => {
        const member: unknown = Reflect.get(amounts, key);
        const wrong = member === undefined && typeof key === 'string' && misreadOf(name, key, within);
        if (wrong) this.misread.set(wrong.read, wrong);
        if (key === 'scalar' && member) return this.#spelled(member, name, '.scalar');
        return typeof member === 'function' && key !== 'constructor' ? member.bind(amounts) : member;
      },
    });
  }

  /** Watches a map in an object, such as its labels. */
  #map(map: object, path: string): object {
    // Printing or copying a map lists its keys, and then reads them in that order.
    let listed: string[] = [];
    const has = (copy: object, key: string | symbol): boolean => {
      if (typeof key !== 'string') return key in copy;
      if (!(key in copy) && key !== 'toJSON') this.#miss(path, key);
      if (path === NODE_LABELS && listed.shift() !== key) this.nodeLabels.add(key);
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

  /** Watches a `Map` of resources. */
  #amounts(amounts: ReadonlyMap<string, number>, path: string): object {
    return new Proxy(amounts, {
      get: (_, key) => {
        const member: unknown = Reflect.get(amounts, key);
        if (typeof member !== 'function' || key === 'constructor') return member;
        return (...args: [string]) => {
          if ((key === 'get' || key === 'has') && !amounts.has(args[0])) this.#miss(path, String(args[0]));
          return member.apply(amounts, args);
        };
      },
    });
  }

  /** @param kept the part of the value that an export keeps */
  #fields(value: unknown, path: string, type: GoType | undefined, kept: Shape | undefined): unknown {
    if (type?.kind === 'list' && Array.isArray(value))
      return value.map((item) =>
        this.#fields(item, path, type.item, kept && isList(kept) ? kept[0] : undefined),
      );
    if (type?.kind === 'map' && isJsonObject(value)) return this.#map(value, path);
    if (type?.kind !== 'struct' || !isJsonObject(value)) return value;
    const keptOf = (key: string): Shape | undefined =>
      typeof kept === 'object' && !isList(kept) ? shapeOfField(kept, key) : undefined;
    const fields = Object.entries(value).map(([key, field]) => [
      key,
      this.#fields(field, `${path} ${key}`, type.fields.get(key)?.type, keptOf(key)),
    ]);
    // Printing or copying an object lists its keys and then reads each one, which doesn't make a rule depend on them.
    let listed = new Set<string>();
    return new Proxy(Object.fromEntries(fields), {
      ownKeys: (copy) => [...(listed = new Set(Object.keys(copy)))],
      get: (copy, key) => {
        if (typeof key !== 'string' || !type.fields.has(key) || listed.delete(key)) return copy[key];
        // An export drops every volume that isn't a claim.
        const isRemoved = !(key in copy) && (!keptOf(key) || key === 'volumes');
        if (path === 'Pod status' ? !EARLY_STATUS.includes(key) : isRemoved) this.#read(`${path} ${key}`);
        if (key in copy || path === 'Pod status') return copy[key];
        this.#miss(`${path} ${key}`);
        // Without a map, `annotations?.['team']` would never reveal its key.
        return key === 'annotations' || key === 'labels' ? this.#map({}, `${path} ${key}`) : undefined;
      },
    });
  }
}
