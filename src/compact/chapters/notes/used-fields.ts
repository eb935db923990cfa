/**
 * Decides which writes need a second opinion from the detailed engine (referee.ts), which is slow to load. A
 * write needs none if it only has fields that the compact cluster uses, with values that are clearly valid.
 */
import { isSame } from '../../cluster/objects.ts';
import type { Entry, Write } from '../../driver/entries.ts';
import type { KubeObject } from '../../objects.ts';
import { isRecord } from '../field-changes.ts';

const matches = (pattern: RegExp) => (value: unknown) => typeof value === 'string' && pattern.test(value);
const isName = matches(/^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/);
const isText = matches(/^/);
/**
 * Whether a label's key has no prefix, or a clearly valid one, such as `app.kubernetes.io/`. check-pod.ts has
 * already validated the rest of a Pod's label.
 */
const hasPlainPrefix = matches(/^(([a-z\d]{1,40}[.-]){0,5}[a-z\d]{1,40}\/)?[^/]+$/);

/** Maps a field's path to a test. A value that passes is plain, which means that Kubernetes is sure to accept it. */
type UsedFields = Map<string, (value: unknown) => boolean>;

const POD_FIELDS: UsedFields = new Map([
  ['apiVersion', isText],
  ['kind', isText],
  ['metadata.name', isName],
  ['metadata.generateName', matches(/^[a-z\d][a-z\d-]{0,50}$/)],
  ['metadata.namespace', isName],
  ['metadata.labels', (labels) => isRecord(labels) && Object.keys(labels).every(hasPlainPrefix)],
  ['metadata.uid', isText],
  ['metadata.resourceVersion', matches(/^$/)],
  ['spec.nodeName', isName],
  ['spec.containers[0].name', isName],
  ['spec.containers[0].image', matches(/^\S+$/)],
  ['status.phase', isText],
  ['status.reason', isText],
  ['status.podIP', matches(/^10\.244(\.([1-9]?\d|1\d\d|2[0-4]\d)){2}$/)],
  ['status.restarts', Number.isInteger],
]);

const isPlainLabel = ([key, value]: [string, unknown]): boolean =>
  hasPlainPrefix(key) && isName(key.split('/').at(-1)) && isName(value);

const NODE_FIELDS: UsedFields = new Map([
  ['apiVersion', matches(/^v1$/)],
  ['kind', isText],
  ['metadata.name', isName],
  ['metadata.labels', (labels) => isRecord(labels) && Object.entries(labels).every(isPlainLabel)],
  ['spec.unschedulable', (value) => typeof value === 'boolean'],
  // We use the next two fields, but have no simple test for them, so the engine checks each change.
  ['spec.taints', () => false],
  ['status.allocatable', () => false],
]);

export const USED_FIELDS: Record<string, UsedFields> = { Pod: POD_FIELDS, Node: NODE_FIELDS };

/** Flattens an object into paths like those in `USED_FIELDS`. For example, all of `metadata.labels` is one field. */
export function listFields(value: unknown, path = ''): [path: string, value: unknown][] {
  if (path === 'spec.containers' && Array.isArray(value))
    return value.flatMap((container, at) => listFields(container, `${path}[${at}]`));
  if (!isRecord(value) || !/^(|metadata|spec|status|spec\.containers\[0])$/.test(path))
    return [[path, value]];
  return Object.entries(value).flatMap(([key, field]) => listFields(field, path ? `${path}.${key}` : key));
}

/** A write of a Pod or a Node, with the fields that it changed to something other than a plain value. */
export interface UnusualWrite extends Write {
  after: KubeObject;
  paths: string[];
}

export function findUnusualWrites(entries: Entry[]): UnusualWrite[] {
  const writes = new Map<string, UnusualWrite>();
  for (const entry of entries) {
    if (entry.kind !== 'write' || !entry.after) continue;
    const used = USED_FIELDS[entry.after.kind];
    if (!used) continue;
    const old = new Map(listFields(entry.before ?? {}));
    const fields = new Map(listFields(entry.sent ?? entry.after));
    // A `resourceVersion` is only a mistake in a new Pod that a client has sent.
    if (entry.before || !entry.sent) fields.delete('metadata.resourceVersion');
    const paths = [...fields]
      .filter(([path, value]) => !used.get(path)?.(value) && !isSame(value, old.get(path)))
      .map(([path]) => path);
    // `paths` has no removed fields. Add this one, because Kubernetes refuses to remove tolerations.
    if (old.has('spec.tolerations') && !fields.has('spec.tolerations')) paths.push('spec.tolerations');
    if (paths.length === 0) continue;
    // A part that loops may write the same fields 100 times, so join those updates into one.
    const key = `${entry.key} ${entry.after.metadata.uid} ${entry.before ? 'update' : 'create'} ${paths}`;
    const { before } = writes.get(key) ?? entry;
    writes.set(key, { ...entry, before, after: entry.after, paths });
  }
  return [...writes.values()];
}
