/** The fields in which two stored objects differ, without those that differ in every run. */

export interface FieldChange {
  /** Such as `metadata.labels.team`. */
  readonly path: string;
  readonly before?: unknown;
  readonly after?: unknown;
}

/** Set by the cluster: names, times, and everything that components report. */
const shifting =
  /^(status|metadata\.(uid|resourceVersion|creationTimestamp|generation|managedFields|selfLink)|spec\.nodeName)\b/;

export function fieldChanges(before: unknown, after: unknown, path = ''): readonly FieldChange[] {
  if (before === after || shifting.test(path)) return [];
  // An added object is reported field by field. A removed one is reported once.
  if (before === undefined && isObjectOrArray(after))
    return fieldChanges(Array.isArray(after) ? [] : {}, after, path);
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
