/** Finds the fields of an object that this cluster doesn't simulate. */
import { isJsonObject, type KubeObject } from '../../api/object.ts';
import { quantityValue } from '../../api/quantities.ts';
import { notSimulated } from '../../sim/notes.ts';
import { type FieldGroup, specFields } from './fields.ts';

export function fieldNotes(object: KubeObject): string[] {
  const group = specFields[`${object.kind}.${object.apiVersion.replace(/\/?[^/]*$/, '')}`];
  const notes = group ? valuesAt(object, 'spec').flatMap((spec) => notesIn(spec, group)) : [];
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

/** Linux's largest quota is 2^44 microseconds, and a core is 100,000 of them. Source: `max_cfs_runtime`. */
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

function notesIn(value: unknown, group: FieldGroup, isOnHost = false): string[] {
  const { noun, notSimulated: gaps = {}, parts = {} } = group;
  const hostNetwork = isOnHost || valuesAt(value, 'hostNetwork').includes(true);
  const own = Object.entries(gaps)
    .filter(([path, { except = [], withHostNetwork }]) =>
      valuesAt(value, path).some(
        (used) => !except.includes(used as string) && !(hostNetwork && used === withHostNetwork),
      ),
    )
    .map(([path, { instead }]) => notSimulated(`${path} in ${noun}`, instead));
  const inner = Object.entries(parts).flatMap(([path, part]) =>
    valuesAt(value, path).flatMap((each) => notesIn(each, part, hostNetwork)),
  );
  return [...own, ...inner];
}

/** The values at a path such as `ports.hostIP`, from every item of the lists on the way. */
const valuesAt = (value: unknown, path: string): unknown[] =>
  path
    .split('.')
    .reduce(
      (values, name) => values.flatMap((each) => (isJsonObject(each) ? (each[name] ?? []) : [])),
      [value],
    );
