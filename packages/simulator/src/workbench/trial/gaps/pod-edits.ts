/** Lists the edits that would give an allowed Pod the values of a rejected one, and turns them into patches. */
import type { Container, Pod } from '../../../api/generated/core-v1.ts';
import { deepCopy, deepEqual } from '../../../api/object.ts';

/** A new value for one field, or undefined to remove it. In a container's field, `path` has the index 0. */
export interface Edit {
  readonly path: readonly (string | number)[];
  readonly value: unknown;
  readonly old: unknown;
}

function compareFields(path: Edit['path'], from = {}, to = {}, skipped: readonly string[] = []): Edit[] {
  return Object.keys({ ...from, ...to }).flatMap((key) => {
    const [old, value] = [from, to].map((each) => Reflect.get(Object(each), key));
    return skipped.includes(key) || deepEqual(old, value) ? [] : { path: [...path, key], value, old };
  });
}

/** Keeps a list's old items, because an update may only add to some lists, such as `tolerations`. */
const keepOldItems = ({ path, value, old }: Edit): Edit => ({
  path,
  old,
  value: Array.isArray(old) && Array.isArray(value) ? [...old, ...value] : value,
});

/** Returns one set of edits for each of `to`'s containers, which stands for `from`'s first container. */
export function listEdits(from: Pod, to: Pod): Edit[][] {
  const ofPod = [
    ...compareFields(['metadata', 'labels'], from.metadata.labels, to.metadata.labels),
    ...compareFields(['metadata', 'annotations'], from.metadata.annotations, to.metadata.annotations),
    ...compareFields(['metadata'], from.metadata, to.metadata, ['name', 'labels', 'annotations']),
    ...compareFields(['spec'], from.spec, to.spec, ['containers', 'initContainers']).map(keepOldItems),
  ];
  return (['containers', 'initContainers'] as const).flatMap((list) => {
    const target = from.spec[list] ? list : 'containers';
    return (to.spec[list] ?? []).map((container) => [
      ...ofPod,
      ...compareFields(['spec', target, 0], from.spec[target]?.[0], container, ['name']),
    ]);
  });
}

/** Builds the strategic merge patch that makes these edits. */
export function buildPatch({ spec }: Pod, edits: readonly Edit[]): object {
  const patch = {};
  for (const { path, value = null } of edits)
    path.reduce((parent, key, depth) => {
      const child = path[depth + 1] === 0 ? [{ name: Object(spec)[key][0].name }] : {};
      return (parent[key] ??= depth === path.length - 1 ? value : child);
    }, Object(patch));
  return patch;
}

export const isContainerEdit = ({ path }: Edit): boolean => path[2] === 0;

/** Copies a container with these edits, under a name for adding it to its Pod. */
export const buildDebugger = (container: object, edits: readonly Edit[]): Container => ({
  ...container,
  ...Object.fromEntries(edits.map(({ path, value }) => [path[3], value])),
  name: 'debugger',
});

const FACTORS = [2, 4, 8, 16, 32, 64];

/**
 * Returns series of copies of a Pod, with ever more or ever less CPU or memory in its first container. They
 * find a rule's limit even if none of the reader's Pods crosses it.
 */
export function listResizedCopies(pod: Pod): Pod[][] {
  const [first, ...others] = pod.spec.containers as [Container];
  const copyWith = (name: string, factor: number): Pod => {
    const resized = { ...first, resources: scaleResources(first.resources, [name], factor) };
    return { ...pod, spec: { ...pod.spec, containers: [resized, ...others] } };
  };
  return Object.keys(first.resources?.requests ?? {}).flatMap((name) => [
    FACTORS.map((factor) => copyWith(name, factor)),
    FACTORS.map((factor) => copyWith(name, 1 / factor)),
  ]);
}

/** Multiplies the named requests and limits. Changing both keeps the Pod's QoS class. */
export function scaleResources(resources: Container['resources'], names: string[], factor: number): object {
  const scaled = deepCopy(resources ?? {});
  for (const amounts of [scaled.requests, scaled.limits])
    for (const name of names)
      if (amounts?.[name]) amounts[name] = amounts[name].replace(/^[\d.]+/, (n) => `${Number(n) * factor}`);
  return scaled;
}
