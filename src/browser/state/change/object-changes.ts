/** The fields in which two stored objects differ, without those that differ in every run, and the words for one. */
import type { Part } from './sentence.ts';

export interface FieldChange {
  /** Such as `metadata.labels.team`. */
  readonly path: string;
  readonly before?: unknown;
  readonly after?: unknown;
}

/** Set by the cluster: names, times, and everything that components report. */
const shifting =
  /^(status|metadata\.(uid|resourceVersion|creationTimestamp|deletionTimestamp|deletionGracePeriodSeconds|generation|managedFields|selfLink|annotations\.kubectl\.kubernetes\.io)|spec\.nodeName)\b/;

export function fieldChanges(before: unknown, after: unknown, path = ''): readonly FieldChange[] {
  if (before === after || shifting.test(path)) return [];
  // An added object is reported once, like a removed one, unless it has just one value, or labels.
  if (before === undefined && isObjectOrArray(after)) {
    const inside = fieldChanges(Array.isArray(after) ? [] : {}, after, path);
    return inside.length > 1 && !path.startsWith('metadata') ? [{ path, after }] : inside;
  }
  if (isObjectOrArray(before) && isObjectOrArray(after)) {
    const keys = new Set([...Object.keys(before), ...Object.keys(after)]);
    return [...keys].flatMap((key) =>
      fieldChanges(
        before[key],
        after[key],
        Array.isArray(before) ? `${path}[${key}]` : path ? `${path}.${key}` : key,
      ),
    );
  }
  if (withoutIds(before) === withoutIds(after)) return [];
  return [{ path, ...(before !== undefined && { before }), ...(after !== undefined && { after }) }];
}

const withoutIds = (value: unknown): string =>
  (JSON.stringify(value) ?? '').replace(/kube-api-access-\w{5}|[0-9a-f]{8}-[0-9a-f-]{27}/g, '');

const isObjectOrArray = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

/** We prefer to mention labels, then the spec, and a field that's set before one that's missing. */
export const weightOf = ({ path, after }: FieldChange): number =>
  (/^metadata\.labels/.test(path) ? 4 : /^(spec|data)\b/.test(path) ? 2 : 0) + (after === undefined ? 0 : 1);

export function fieldWords({ path, before, after }: FieldChange, object: string): readonly Part[] {
  const label = /^metadata\.(label|annotation)s\.(.+)$/.exec(path);
  if (label) {
    const [, kind, key] = label;
    if (after === undefined) return [`${object} has no ${kind} `, { mark: `${key}` }];
    const was = before === undefined ? '' : ` instead of ${key}=${before}`;
    return [`${object} has the ${kind} `, { mark: `${key}=${after}` }, was];
  }
  const field = path.replace(/^spec\.(containers\[0\]\.)?/, '');
  if (after === undefined) return [`${object} has no `, { mark: field }];
  const value = valueWords(after);
  if (value === undefined)
    return [`${object} has ${before === undefined ? 'the field' : 'another'} `, { mark: field }];
  const was = valueWords(before);
  return [
    `${/^\w+$/.test(field) ? 'the ' : ''}${field} of ${object} is `,
    { mark: value },
    was === undefined ? '' : ` instead of ${was}`,
  ];
}

const VALUE_MAX = 50;

/** As in YAML's short form. Undefined if it doesn't fit into a sentence. */
function valueWords(value: unknown): string | undefined {
  if (value === undefined) return undefined;
  const text = isObjectOrArray(value)
    ? JSON.stringify(value, undefined, 1)
        .replace(/\n */g, ' ')
        .replace(/"([\w./-]+)"/g, '$1')
    : String(value);
  if (text.length > VALUE_MAX) return undefined;
  return typeof value === 'string' && /^$|\s|\W$/.test(value) ? `“${text}”` : text;
}
