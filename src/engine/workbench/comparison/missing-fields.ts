/**
 * Finds what a rule needs and a day lacks. A pasted export loses most fields, and no Pod ever starts. A short extra
 * day shows which of those fields the reader's plugins and figures try to read.
 */
import { type GoType, kindType } from '../../api/go-types/go-types.ts';
import { isJsonObject, type KubeObject } from '../../api/object.ts';
import { CycleState } from '../../plugin-api/scheduling/framework.ts';
import { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import { host } from '../../sim/host.ts';
import { micros } from '../../sim/time.ts';
import { clusterKinds } from '../export/cluster-file.ts';
import { appOf } from '../export/owners.ts';
import { isList, type Shape, shapeOfField } from '../export/shape.ts';
import type { UntestedField } from './comparison.ts';
import { type DayPlan, scheduleDay } from './one-day.ts';
import { type Figures, measure } from './own-figures.ts';
import type { Rule } from './rule.ts';
import type { Workload } from './workload.ts';

const IMAGES = 'Node status images';

/** What the built-in plugins need, apart from the fields that an export keeps. */
const needs: Readonly<Record<string, string>> = {
  DynamicResources: 'devices',
  NodeVolumeLimits: 'volume limits',
  VolumeBinding: 'PersistentVolumes',
  VolumeZone: 'PersistentVolumes',
};

/** What the built-in plugins that the configuration changes would need. */
export function missingForConfiguration(rule: Rule, workload: Workload, isTrimmed: boolean): UntestedField[] {
  const images = rule.changes('ImageLocality') ? [IMAGES, 'Pod spec containers image'] : [];
  const lacking = hasField(workload, IMAGES) ? [] : images.filter((path) => !hasField(workload, path));
  return [
    ...lacking.map((path) => fieldAt(path, isTrimmed ? 'removed' : 'absent')),
    ...Object.entries(needs).flatMap(([plugin, path]): UntestedField | [] =>
      rule.changes(plugin) ? { path, cause: 'unsimulated' } : [],
    ),
  ];
}

function fieldAt(path: string, cause: UntestedField['cause']): UntestedField {
  const [kind, ...keys] = path.split(' ');
  return { kind: kind === 'Node' ? kind : 'Pod', path: keys.join('.'), cause };
}

/** The extra day has a Pod of each app, and then more Pods up to this number. */
export const PODS_ENOUGH = 200;

/**
 * The fields that the reader's code reads in vain, unless the reader has added them to some object.
 * @param isTrimmed the file is from a paste. Any other file has all the fields that its author wanted.
 */
export async function missingForCode(
  rule: Rule,
  figures: Figures,
  workload: Workload,
  plan: DayPlan,
  isTrimmed: boolean,
): Promise<UntestedField[]> {
  if (!rule.options.plugins?.length && Object.keys(figures).length === 0) return [];
  const reads = new MissedReads();
  const byFigure = Object.keys(figures).map((figure) => ({ figure, reads: new MissedReads() }));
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
    for (const { figure, reads } of byFigure)
      measure({ [figure]: reads.watch(figures)[figure] } as Figures, workload, day);
  } catch {
    // The reads so far still count.
  } finally {
    host.readerError = readerError;
  }
  const fieldsOf = ({ paths }: MissedReads): UntestedField[] =>
    paths.flatMap((path) => {
      if (path.startsWith('Pod status ')) return fieldAt(path, 'unstarted');
      if (!isTrimmed || hasField(workload, path)) return [];
      return fieldAt(path, path === 'Pod spec resourceClaims' ? 'unsimulated' : 'removed');
    });
  return [
    ...fieldsOf(reads),
    ...byFigure.flatMap(({ figure, reads }) => fieldsOf(reads).map((field) => ({ ...field, figure }))),
  ];
}

/** @param path a kind and its fields, such as `Pod spec containers image` */
function hasField({ nodes, pods }: Workload, path: string): boolean {
  const [kind, ...keys] = path.split(' ');
  const objects: readonly unknown[] = kind === 'Node' ? nodes : pods;
  return (
    keys.reduce((values, key) => values.flatMap((value) => Object(value)[key] ?? []), objects).length > 0
  );
}

/** `podRequests` reads both of these, once each, of any Pod. */
const CONTAINER_STATUSES = ['Pod status containerStatuses', 'Pod status initContainerStatuses'];
/** The parts of a Pod's status that don't wait for a kubelet. */
const EARLY_STATUS = ['nominatedNodeName', 'qosClass'];

/** Hands the reader's code copies of Pods and nodes, which record each read of a field that a day may lack. */
class MissedReads {
  readonly #counts = new Map<string, number>();
  readonly #copies = new WeakMap<object, unknown>();

  get paths(): string[] {
    const byRequests = Math.min(...CONTAINER_STATUSES.map((path) => this.#counts.get(path) ?? 0));
    return [...this.#counts].flatMap(([path, count]) =>
      CONTAINER_STATUSES.includes(path) && count === byRequests ? [] : path,
    );
  }

  #read(path: string): void {
    this.#counts.set(path, 1 + (this.#counts.get(path) ?? 0));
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
    return new Proxy(node, {
      get: (_, key) => {
        if (key === 'images') this.#read(IMAGES);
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
    // Printing or copying an object lists its keys and then reads each one, which doesn't make a rule depend on them.
    let listed = new Set<string>();
    return new Proxy(Object.fromEntries(fields), {
      ownKeys: (copy) => [...(listed = new Set(Object.keys(copy)))],
      get: (copy, key) => {
        if (typeof key !== 'string' || !type.fields.has(key) || listed.delete(key)) return copy[key];
        // An export drops every volume that isn't a claim.
        const isRemoved = !(key in copy) && (!keptOf(key) || key === 'volumes');
        if (path === 'Pod status' ? !EARLY_STATUS.includes(key) : isRemoved) this.#read(`${path} ${key}`);
        return copy[key];
      },
    });
  }
}
