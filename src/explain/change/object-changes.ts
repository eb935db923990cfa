/**
 * Finds and describes the fields that differ between two stored objects, ignoring those that vary in every
 * run.
 */
import { isObjectOrArray, keyedEntries } from './compare-objects.ts';
import type { SentencePart } from './sentence.ts';

export interface FieldChange {
  /** The field's path, such as `metadata.labels.team` or `spec.containers[0].env[REGION]`. */
  readonly path: string;
  readonly before?: unknown;
  readonly after?: unknown;
}

/** Matches the fields to ignore because the cluster sets them, such as the UID, timestamps and status. */
const ignoredFields =
  /^(status|metadata\.(uid|resourceVersion|creationTimestamp|deletionTimestamp|deletionGracePeriodSeconds|generation|managedFields|selfLink|annotations\.kubectl\.kubernetes\.io)|spec\.nodeName)\b/;

export function findFieldChanges(before: unknown, after: unknown, path = ''): readonly FieldChange[] {
  if (before === after || ignoredFields.test(path)) return [];
  // Report an added object as one change, unless it has a single value or is part of `metadata`.
  if (before === undefined && isObjectOrArray(after)) {
    const inside = findFieldChanges(Array.isArray(after) ? [] : {}, after, path);
    return inside.length > 1 && !path.startsWith('metadata') ? [{ path, after }] : inside;
  }
  if (Array.isArray(before) && Array.isArray(after)) return findListChanges(before, after, path);
  if (isObjectOrArray(before) && isObjectOrArray(after)) {
    const keys = new Set([...Object.keys(before), ...Object.keys(after)]);
    return [...keys].flatMap((key) =>
      findFieldChanges(before[key], after[key], path ? `${path}.${key}` : key),
    );
  }
  if (withoutIds(before) === withoutIds(after)) return [];
  return [{ path, ...(before !== undefined && { before }), ...(after !== undefined && { after }) }];
}

/** Compares two lists' items by their merge keys. A list's only item is called `[0]`, and may be renamed. */
function findListChanges(
  before: readonly unknown[],
  after: readonly unknown[],
  path: string,
): readonly FieldChange[] {
  if (before.length <= 1 && after.length <= 1) return findFieldChanges(before[0], after[0], `${path}[0]`);
  // Compare scalars by position, so that a changed argument reads as `args[1] is 200 instead of 100`.
  const entriesOf = (list: readonly unknown[]): [string, unknown][] =>
    list.some(isObjectOrArray) ? [...keyedEntries(list, path.split('.').at(-1))] : Object.entries(list);
  const index = (list: readonly unknown[]): Map<string, unknown> =>
    new Map(entriesOf(list).map(([key, item]) => [key.replace(/(?<=^kube-api-access-)\w{5}/, '…'), item]));
  const [old, now] = [index(before), index(after)];
  const changes = [...new Set([...now.keys(), ...old.keys()])].flatMap((key) =>
    findFieldChanges(old.get(key), now.get(key), `${path}[${key.trimEnd()}]`),
  );
  const isReordered = changes.length === 0 && `${[...old.keys()]}` !== `${[...now.keys()]}`;
  return isReordered ? [{ path, before, after }] : changes;
}

const withoutIds = (value: unknown): string =>
  (JSON.stringify(value) ?? '').replace(/kube-api-access-\w{5}|[0-9a-f]{8}-[0-9a-f-]{27}/g, '');

/** Ranks a change by interest: `spec` and `data` first, then labels. A set field beats a removed one. */
export const importanceOf = ({ path, after }: FieldChange): number =>
  (/^(spec|data)\b/.test(path) ? 4 : /^metadata\.labels/.test(path) ? 2 : 0) + (after === undefined ? 0 : 1);

export function describeFieldChange(
  { path, before, after }: FieldChange,
  object: string,
): readonly SentencePart[] {
  const label = /^metadata\.(label|annotation)s\.(.+)$/.exec(path);
  if (label) {
    const [, kind, key] = label;
    if (after === undefined) return [`${object} has no ${kind} `, { mark: `${key}` }];
    const was = before === undefined ? '' : ` instead of ${key}=${before}`;
    return [`${object} has the ${kind} `, { mark: `${key}=${after}` }, was];
  }
  const field = path.replace(/^spec\.(containers\[0\]\.)?/, '');
  if (after === undefined) return [`${object} has no `, { mark: field }];
  const value = formatValue(after);
  if (value === undefined)
    return [`${object} has ${before === undefined ? 'the field' : 'another'} `, { mark: field }];
  const was = formatValue(before);
  return [
    `${/^\w+$/.test(field) ? 'the ' : ''}${field} of ${object} is `,
    { mark: value },
    was === undefined ? '' : ` instead of ${was}`,
  ];
}

const VALUE_MAX = 50;

/** Formats a value in YAML's flow style. Returns undefined if it's too long for a sentence. */
function formatValue(value: unknown): string | undefined {
  if (value === undefined) return undefined;
  const text = isObjectOrArray(value)
    ? JSON.stringify(value, undefined, 1)
        .replace(/\n */g, ' ')
        .replace(/"([\w./-]+)"/g, '$1')
    : String(value);
  if (text.length > VALUE_MAX) return undefined;
  return typeof value === 'string' && /^$|\s|\W$/.test(value) ? `“${text}”` : text;
}
