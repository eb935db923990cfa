/**
 * Updates a recorded exchange with a real server's response. Values that the comparison treats as equal, such
 * as UIDs and timestamps, keep their recorded form.
 */
import { type ExchangeComparison, trimToRecorded } from '../../golden/adapters/api-exchange.ts';
import { type Exchange, type RecordedFile, withObject } from '../../golden/adapters/api-recording.ts';
import { isObject, parseExactly } from '../record/json-text.ts';

type Path = readonly (string | number)[];

interface Renewal {
  readonly comparison: ExchangeComparison;
  /** The exchange's index in its case's `steps`. */
  readonly index: number;
  /** Prepares a value from the real server for the recording (see `normalizeForRecording`). */
  readonly clean: <T>(value: T) => T;
}

export function renewExchange(
  recorded: Exchange,
  real: Exchange,
  { comparison, index, clean }: Renewal,
): Exchange {
  const { unordered } = recorded.response;
  const same = (old: unknown, now: unknown, path: Path): boolean =>
    comparison.isEquivalent(old, now, ['steps', index, ...path], unordered);

  function merge(old: unknown, now: unknown, path: Path): unknown {
    if (same(old, now, path)) return old;
    if (Array.isArray(old) && Array.isArray(now)) {
      const items = unordered ? inOrderOf(old, now, (a, b) => same(a, b, [...path, 0])) : now;
      return items.map((item, at) => merge(old[at], item, [...path, at]));
    }
    if (!isObject(old) || !isObject(now)) return clean(now);
    return Object.fromEntries(
      Object.keys(clean(now)).map((key) => [key, merge(old[key], now[key], [...path, key])]),
    );
  }

  // Trim the body in the same way as the recorded one, but always record an error in full.
  const answer =
    real.response.status >= 400 ? real.response : trimToRecorded(recorded.response, real.response);
  const { request: _, ...seen } = { ...real, response: { ...answer, ...(unordered && { unordered }) } };
  // The bytes in etcd are volatile, so they're only renewed if the object in them has changed.
  const etcd = real.etcd?.map((now, at) => {
    const old = recorded.etcd?.[at] ?? now;
    return same(withObject(old).object, withObject(now).object, ['etcd', at, 'object'])
      ? merge(old, now, ['etcd', at])
      : now;
  });
  return { ...recorded, ...(merge(recorded, seen, []) as object), ...(etcd && { etcd }) } as Exchange;
}

/** Reorders `now` so that items that match one in `old` get its position. The others fill the gaps. */
function inOrderOf(
  old: readonly unknown[],
  now: readonly unknown[],
  same: (a: unknown, b: unknown) => boolean,
): unknown[] {
  const rest = [...now];
  const matches = old.map((wanted) => {
    const at = rest.findIndex((item) => same(wanted, item));
    return at < 0 ? undefined : rest.splice(at, 1);
  });
  return [...matches.flatMap((match) => match ?? rest.splice(0, 1)), ...rest];
}

/** Whether a value is safe to search and replace. A short value or a timestamp could match by chance. */
const isUnique = (value: string): boolean => value.length >= 16 && !/^\d{4}-\d\d-\d\dT/.test(value);

/**
 * Prepares a value for the recording. Drops managedFields unless the file records them, and replaces values
 * that were saved from earlier responses, such as UIDs, with `{{name}}` placeholders.
 */
export function normalizeForRecording<T>(
  value: T,
  file: RecordedFile,
  saved: ReadonlyMap<string, string>,
): T {
  let text = JSON.stringify(value, (key, item) =>
    key === 'managedFields' && file.managedFields !== 'recorded' ? undefined : item,
  );
  for (const [name, each] of saved) if (isUnique(each)) text = text.replaceAll(each, `{{${name}}}`);
  return parseExactly(text) as T;
}
