/**
 * Finds what a rule needs and the cluster file lacks. A pasted export loses most fields, so a short extra day shows
 * which of those the reader's plugins and figures try to read.
 */
import { type GoType, kindType } from '../../api/go-types/go-types.ts';
import { isJsonObject, type KubeObject } from '../../api/object.ts';
import { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import { host } from '../../sim/host.ts';
import { micros } from '../../sim/time.ts';
import { clusterKinds } from '../export/cluster-file.ts';
import { appOf } from '../export/owners.ts';
import { isList, type Shape, shapeOfField } from '../export/shape.ts';
import { type DayPlan, scheduleDay } from './one-day.ts';
import { type Figures, measure } from './own-figures.ts';
import type { Rule } from './rule.ts';
import type { Workload } from './workload.ts';

const IMAGES = 'Node status images';

/** What the built-in plugins need, apart from the fields that an export keeps. */
const needs: Readonly<Record<string, string>> = {
  ImageLocality: 'images',
  DynamicResources: 'devices',
  NodeVolumeLimits: 'volume limits',
  VolumeBinding: 'PersistentVolumes',
  VolumeZone: 'PersistentVolumes',
};

/** What the built-in plugins that the configuration changes would need. */
export const missingForConfiguration = (rule: Rule, workload: Workload): string[] =>
  Object.entries(needs).flatMap(([plugin, need]) =>
    rule.changes(plugin) && !(need === 'images' && hasField(workload, IMAGES)) ? need : [],
  );

/** The extra day has a Pod of each app, and then more Pods up to this number. */
const PODS_ENOUGH = 200;

/** The names of the removed fields that the reader's code reads, unless the reader has added them to some object. */
export async function missingForCode(
  rule: Rule,
  figures: Figures,
  workload: Workload,
  plan: DayPlan,
): Promise<string[]> {
  if (!rule.options.plugins?.length && Object.keys(figures).length === 0) return [];
  const reads = new MissedReads();
  const firsts = new Map(workload.pods.map((pod, index) => [appOf(pod), index]));
  const arriving = new Set(plan.order);
  const order = [...new Set([...firsts.values(), ...plan.order])]
    .filter((index) => arriving.has(index))
    .slice(0, Math.max(firsts.size, PODS_ENOUGH));
  const { readerError } = host;
  // The real days report the same errors.
  host.readerError = () => {};
  try {
    const day = await scheduleDay(workload, { ...plan, order }, rule.withPlugins(reads.watch), micros(0));
    const watched = Object.keys(figures).map((name) => [name, reads.watch(figures)[name]]);
    measure(Object.fromEntries(watched), workload, day);
  } catch {
    // The reads so far still count.
  } finally {
    host.readerError = readerError;
  }
  return [...reads.paths]
    .filter((path) => !hasField(workload, path))
    .map((path) => path.replace(/.* /, '').replace(/^image$/, 'images'));
}

/** @param path a kind and its fields, such as `Pod spec containers image` */
function hasField({ nodes, pods }: Workload, path: string): boolean {
  const [kind, ...keys] = path.split(' ');
  const objects: readonly unknown[] = kind === 'Node' ? nodes : pods;
  return (
    keys.reduce((values, key) => values.flatMap((value) => Object(value)[key] ?? []), objects).length > 0
  );
}

/** `podRequests` reads these of any Pod. */
const RESIZE_STATUS = /^Pod status (?:conditions|\w*ontainerStatuses)$/;

/** Hands the reader's code copies of Pods and nodes, which record each read of a field that an export loses. */
class MissedReads {
  readonly paths = new Set<string>();
  readonly #copies = new WeakMap<object, unknown>();

  /** The same plugin, factory or figures, whose functions get such copies. */
  readonly watch = <T extends object>(code: T): T =>
    new Proxy({} as T, {
      has: (_, key) => key in code,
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

  readonly #copy = (value: unknown): unknown => {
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
    return new Proxy(node, {
      get: (_, key) => {
        if (key === 'images') this.paths.add(IMAGES);
        return key === 'node' || key === 'pods' ? this.#copy(node[key]) : Reflect.get(node, key);
      },
    });
  }

  /** @param kept the part of the value that an export keeps */
  #fields(value: unknown, path: string, type: GoType | undefined, kept: Shape | undefined): unknown {
    if (type?.kind === 'list' && Array.isArray(value))
      return value.map((item) =>
        this.#fields(item, path, type.item, kept && isList(kept) ? kept[0] : undefined),
      );
    if (type?.kind !== 'struct' || !isJsonObject(value)) return value;
    const keptOf = (key: string): Shape | undefined =>
      typeof kept === 'object' && !isList(kept) ? shapeOfField(kept, key) : undefined;
    const fields = Object.entries(value).map(([key, field]) => [
      key,
      this.#fields(field, `${path} ${key}`, type.fields.get(key)?.type, keptOf(key)),
    ]);
    return new Proxy(Object.fromEntries(fields), {
      get: (copy, key) => {
        if (typeof key === 'string' && !(key in copy) && type.fields.has(key)) {
          // An export drops every volume that isn't a claim.
          const isRemoved = !keptOf(key) || key === 'volumes';
          if (isRemoved && !RESIZE_STATUS.test(`${path} ${key}`)) this.paths.add(`${path} ${key}`);
        }
        return copy[key];
      },
    });
  }
}
