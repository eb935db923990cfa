/** Builds a note for the user about each field of an object that this cluster doesn't simulate. */
import { isJsonObject, type KubeObject } from '../../api/object.ts';
import { quantityValue } from '../../api/quantities.ts';
import { notSimulated } from '../../sim/notes.ts';
import { type FieldGroup, specFields } from './fields.ts';

export function fieldNotes(object: KubeObject): string[] {
  const group = specFields[`${object.kind}.${object.apiVersion.replace(/\/?[^/]*$/, '')}`];
  const notes = group ? valuesAt(object, 'spec').flatMap((spec) => collectNotes(spec, group)) : [];
  return object.kind === 'Pod' ? [...notes, ...bandwidthNotes(object), ...cpuNotes(object)] : notes;
}

const bandwidthNotes = ({ metadata }: KubeObject): string[] =>
  Object.keys(metadata.annotations ?? {})
    .filter((key) => /^kubernetes\.io\/(in|e)gress-bandwidth$/.test(key))
    .map((key) =>
      notSimulated(
        `the annotation ${key}`,
        "On a real node, the Pod doesn't start unless the value is a quantity from 1k to 1P, such as 10M.",
      ),
    );

/**
 * The largest CPU limit that Linux accepts: a quota of 2^44 µs, at 100,000 µs per core. Source:
 * `max_cfs_runtime`.
 */
const CORES_MAX = 175_921_860;

const cpuNotes = (pod: KubeObject): string[] =>
  ['spec', 'spec.initContainers', 'spec.containers']
    .flatMap((path) => valuesAt(pod, `${path}.resources.limits.cpu`) as string[])
    .filter((limit) => quantityValue(limit) > CORES_MAX)
    .map((limit) =>
      notSimulated(
        `a CPU limit of ${limit}`,
        `That's ${quantityValue(limit)} cores. Linux refuses so many, so a real container doesn't start.`,
      ),
    );

function collectNotes(value: unknown, group: FieldGroup, isOnHost = false): string[] {
  const { noun, notSimulated: gaps = {}, parts = {} } = group;
  const hostNetwork = isOnHost || valuesAt(value, 'hostNetwork').includes(true);
  const directNotes = Object.entries(gaps)
    .filter(([path, { except = [], withHostNetwork }]) =>
      valuesAt(value, path).some(
        (used) => !except.includes(used as string) && !(hostNetwork && used === withHostNetwork),
      ),
    )
    .map(([path, { instead }]) => notSimulated(`${path} in ${noun}`, instead));
  const nestedNotes = Object.entries(parts).flatMap(([path, part]) =>
    valuesAt(value, path).flatMap((each) => collectNotes(each, part, hostNetwork)),
  );
  return [...directNotes, ...nestedNotes];
}

/** Collects the values at a path such as `ports.hostIP`. If the path crosses a list, visits every item. */
const valuesAt = (value: unknown, path: string): unknown[] =>
  path
    .split('.')
    .reduce(
      (values, name) => values.flatMap((each) => (isJsonObject(each) ? (each[name] ?? []) : [])),
      [value],
    );
