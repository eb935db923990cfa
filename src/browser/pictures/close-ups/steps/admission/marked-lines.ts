/** Formats an object as YAML lines, marking the fields that a policy read or a webhook changed. */
import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import { deepEqual } from '@one-pod/simulator/api/object.ts';
import { type Admission, mutationsOf } from '../../../../../explain/questions/admission.ts';
import { isNotable } from '../../../../../explain/questions/rule-verdicts.ts';

export interface MarkedLine {
  readonly text: string;
  /**
   * How to highlight the line. `missing` is an absent field that a policy tried to read. `context` helps to
   * locate a marked line, such as its parent key.
   */
  readonly mark?: 'read' | 'missing' | 'added' | 'removed' | 'context' | undefined;
}

type Path = readonly (string | number)[];

/** A field's value, with the changes and reads that happened during admission. */
interface Field {
  readonly value: unknown;
  /** The field's value before and after each webhook or policy call that changed it. */
  readonly changes: readonly (readonly [unknown, unknown])[];
  /** The paths that a policy read, relative to this field. */
  readonly reads: readonly Path[];
}

/** Returns the name of the CEL variable that holds the request's object. */
export const rootOf = ({ operation }: Admission): string => (operation === 'delete' ? 'oldObject' : 'object');

export function buildMarkedLines(admission: Admission): MarkedLine[] {
  const { object, verdicts } = admission;
  const objecting = verdicts.filter((each) => each.reads && isNotable(each));
  const reads = (objecting.length > 0 ? objecting : verdicts)
    .flatMap(({ reads = [] }) => reads)
    .flatMap(({ path: [root, ...path] }) => (root === rootOf(admission) ? [path] : []));
  const changes = mutationsOf(admission).map(({ before, object }) => [before, object] as const);
  return linesInside({ value: object, changes, reads });
}

const isNested = (value: unknown): value is object => typeof value === 'object' && value !== null;
const entriesOf = (value: unknown): [string, unknown][] => (isNested(value) ? Object.entries(value) : []);

/**
 * Returns an object's entries, or a list's items keyed by name, so that an insertion doesn't make later items
 * look changed.
 */
export function keyedEntries(value: unknown): Map<string, unknown> {
  if (!Array.isArray(value)) return new Map(entriesOf(value));
  const parts = new Map<string, unknown>();
  for (const [index, item] of value.entries()) {
    let key = String(isNested(item) ? (Object(item).name ?? Object(item).key ?? index) : item);
    while (parts.has(key)) key += ' ';
    parts.set(key, item);
  }
  return parts;
}

function linesInside({ value, changes, reads }: Field): MarkedLine[] {
  const isList = Array.isArray(value);
  const parts = keyedEntries(value);
  const versions = changes.map(([before, after]) => [keyedEntries(before), keyedEntries(after)] as const);
  const wanted = isList ? [] : reads.flatMap((path) => path.slice(0, 1).map(String));
  const keys = new Set([...parts.keys(), ...versions.flatMap(([before]) => [...before.keys()]), ...wanted]);
  keys.delete('managedFields');
  const lines = [...keys].flatMap((key, index) =>
    linesOf(isList ? undefined : key, {
      value: parts.get(key),
      // Skip a change that was undone, such as the removal of a default toleration.
      changes: versions
        .map(([before, after]) => [before.get(key), after.get(key)] as const)
        .filter(([before, after]) => !deepEqual(before, after) && !deepEqual(before, parts.get(key))),
      reads: reads.filter(([step]) => step === (isList ? index : key)).map((path) => path.slice(1)),
    }),
  );
  if (!lines.some(({ mark }) => mark)) return lines;
  return lines.map((line) =>
    !line.mark && /^(?:name|kind): /.test(line.text) ? { ...line, mark: 'context' } : line,
  );
}

/** Formats one field as marked lines of YAML. `key` is undefined for a list item. */
function linesOf(key: string | undefined, field: Field): MarkedLine[] {
  const { value, changes, reads } = field;
  const print = (shown: unknown, mark: MarkedLine['mark']): MarkedLine[] =>
    shown === undefined
      ? []
      : toYaml(key === undefined ? [shown] : { [key]: shown })
          .trimEnd()
          .split('\n')
          .map((text) => ({ text, mark }));
  const [change] = changes;
  const isWhole = reads.some((path) => path.length === 0);
  const inner = isNested(value) ? linesInside(field) : [];
  if (inner.length === 0) {
    if (change) return [...print(change[0], 'removed'), ...print(value, 'added')];
    if (value === undefined && reads.length > 0) return [{ text: `${key}:`, mark: 'missing' }];
    return print(value, isWhole ? 'read' : undefined);
  }
  const shown = isWhole
    ? inner.map((line): MarkedLine => ({ ...line, mark: line.mark ?? 'context' }))
    : inner;
  const isOnPath = shown.some(({ mark }) => mark) ? 'context' : undefined;
  if (key === undefined)
    return shown.map(({ text, mark }, at) =>
      at === 0 ? { text: `- ${text}`, mark: mark ?? isOnPath } : { text: `  ${text}`, mark },
    );
  const indent = Array.isArray(value) ? '' : '  ';
  return [
    { text: `${key}:`, mark: change && change[0] === undefined ? 'added' : isWhole ? 'read' : isOnPath },
    ...shown.map((line) => ({ ...line, text: indent + line.text })),
  ];
}
