/** Formats an object as YAML lines, marking the fields that a policy read or a webhook changed. */
import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import { deepEqual } from '@one-pod/simulator/api/object.ts';
import {
  compareObjects,
  type Difference,
  keyedEntries,
} from '../../../../../explain/change/compare-objects.ts';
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
  /** The field's difference in each webhook or policy call that changed it. */
  readonly changes: readonly Difference[];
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
  const differences = mutationsOf(admission).flatMap(({ before, object }) => compareObjects(before, object));
  return linesInside(object, differences, reads);
}

/** Formats the fields or items of `value`, which is the field `name` of its parent. */
function linesInside(
  value: unknown,
  differences: readonly Difference[],
  reads: readonly Path[],
  name?: string,
): MarkedLine[] {
  const isList = Array.isArray(value);
  const parts = keyedEntries(value, name);
  const wanted = isList ? [] : reads.flatMap((path) => path.slice(0, 1).map(String));
  const keys = new Set([...parts.keys(), ...differences.map(({ key }) => key), ...wanted]);
  keys.delete('managedFields');
  const lines = [...keys].flatMap((key, index) =>
    linesOf(isList ? undefined : key, {
      value: parts.get(key),
      // Skip a change that was undone, such as the removal of a default toleration.
      changes: differences.filter((each) => each.key === key && !deepEqual(each.before, parts.get(key))),
      reads: reads.filter(([step]) => step === (isList ? index : key)).map((path) => path.slice(1)),
    }),
  );
  if (!lines.some(({ mark }) => mark)) return lines;
  return lines.map((line) =>
    !line.mark && /^(?:name|kind): /.test(line.text) ? { ...line, mark: 'context' } : line,
  );
}

/** Formats one field as marked lines of YAML. `key` is undefined for a list item. */
function linesOf(key: string | undefined, { value, changes, reads }: Field): MarkedLine[] {
  const print = (shown: unknown, mark: MarkedLine['mark']): MarkedLine[] =>
    shown === undefined
      ? []
      : toYaml(key === undefined ? [shown] : { [key]: shown })
          .trimEnd()
          .split('\n')
          .map((text) => ({ text, mark }));
  const [change] = changes;
  const isWhole = reads.some((path) => path.length === 0);
  const differences = changes.flatMap(({ inner }) => inner);
  const inner =
    typeof value === 'object' && value !== null ? linesInside(value, differences, reads, key) : [];
  if (inner.length === 0) {
    if (change) return [...print(change.before, 'removed'), ...print(value, 'added')];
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
    { text: `${key}:`, mark: change && change.before === undefined ? 'added' : isWhole ? 'read' : isOnPath },
    ...shown.map((line) => ({ ...line, text: indent + line.text })),
  ];
}
