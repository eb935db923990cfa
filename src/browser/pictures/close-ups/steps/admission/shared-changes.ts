/**
 * Lists each distinct mutation by the reader's rules (webhooks and policies) once, as a diff, with the
 * objects that it was applied to. A diff only has the changes that reach the stored object.
 */
import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import { deepEqual, isJsonObject } from '@one-pod/simulator/api/object.ts';
import { isSubset } from '../../../../../explain/admission/is-subset.ts';
import {
  compareObjects,
  type Difference,
  keyedEntries,
} from '../../../../../explain/change/compare-objects.ts';
import { groupBy } from '../../../../../explain/group-by.ts';
import { templateOf } from '../../../../../explain/manifest/workloads.ts';
import { type Admission, mutationsOf, storedObjectOf } from '../../../../../explain/questions/admission.ts';
import { authorOf } from '../../../../../explain/questions/rule-verdicts.ts';
import type { MarkedLine } from './marked-lines.ts';

export interface SharedChange {
  readonly titles: readonly string[];
  readonly by: string;
  /** Which containers were changed, if the change is inside containers. */
  readonly containers?: 'all' | 'no init' | 'some' | undefined;
  /** Whether the new value differs between the objects, so that `lines` only shows the first. */
  readonly isExample: boolean;
  readonly lines: readonly MarkedLine[];
}

/** A change to one value, or to one item of a list. */
interface Edit {
  /** The field's path, relative to `container` if that's set, or else to the object. */
  readonly path: readonly string[];
  /** For each key in `path`, whether the key itself was added or removed. */
  readonly marks: readonly MarkedLine['mark'][];
  readonly container?: string | undefined;
  /** The name of the changed item, if the field is a list. */
  readonly item?: string;
  readonly before: unknown;
  readonly after: unknown;
}

interface ObjectEdit extends Edit {
  readonly title: string;
  readonly by: string;
  readonly object: unknown;
}

/** If a field is set to more distinct values than this, only one example is shown. */
const VALUES_MAX = 2;

/** Groups the mutations of all accepted objects, and puts the most common ones first. */
export function findSharedChanges(requests: ReadonlyMap<string, Admission>): SharedChange[] {
  const edits = [...requests].flatMap(([title, admission]) =>
    [admission, ...admission.dependents]
      .filter(({ isAccepted }) => isAccepted)
      .flatMap((request) => findStoredEdits(request, title)),
  );
  const fields = groupBy(edits, ({ by, path, item, container, after }) => [
    by,
    path,
    item,
    !container,
    after === undefined,
  ]);
  const changes = fields.flatMap((field) => {
    const values = groupBy(field, ({ after }) => after);
    const isExample = values.length > VALUES_MAX;
    return (isExample ? [field] : values).map((same) => {
      const [first] = same;
      const showsOld =
        isExample || first.after === undefined || same.every(({ before }) => deepEqual(before, first.before));
      const titles = [...new Set(same.map(({ title }) => title))];
      return {
        about: {
          titles,
          by: first.by,
          isExample,
          containers: first.container ? containersWith(same) : undefined,
        },
        edit: { ...first, marks: majorityMarks(same), before: showsOld ? first.before : undefined },
      };
    });
  });
  return groupBy(changes, ({ about }) => about)
    .map((same) => ({ ...same[0].about, lines: formatDiff(same.map(({ edit }) => edit)) }))
    .sort((a, b) => b.titles.length - a.titles.length);
}

const diffObjects = (before: unknown, after: unknown): Edit[] =>
  splitEdit({ path: [], marks: [], before, after }, compareObjects(before, after));

const isSameField = (a: Edit, b: Edit): boolean =>
  a.container === b.container && a.item === b.item && deepEqual(a.path, b.path);

/** Returns each rule's edits to a request's object, without those that were later undone or overwritten. */
function findStoredEdits(admission: Admission, title: string): ObjectEdit[] {
  const stored = storedObjectOf(admission);
  const edits = mutationsOf(admission).flatMap((mutation) =>
    diffObjects(mutation.before, mutation.object).map(
      (edit): ObjectEdit => ({ ...edit, title, by: authorOf(mutation), object: mutation.before }),
    ),
  );
  return groupBy(edits, ({ by }) => by).flatMap(([{ by, object }]) =>
    diffObjects(object, stored).flatMap((net) => {
      const last = edits.findLast((edit) => isSameField(edit, net));
      if (last?.by !== by) return [];
      // Show a new container as the rule wrote it, without the defaults that the API server filled in.
      return { ...last, ...net, after: isSubset(last.after, net.after) ? last.after : net.after };
    }),
  );
}

/** Returns the names of the fields, such as `tolerations`, in which a rule's edit was undone. */
export function findUndoneFields(admission: Admission): string[] {
  if (!admission.isAccepted) return [];
  return mutationsOf(admission).flatMap(({ before, object }) => {
    const lasting = diffObjects(before, storedObjectOf(admission));
    return diffObjects(before, object)
      .filter((edit) => !lasting.some((net) => isSameField(edit, net)))
      .flatMap(({ path }) => path.slice(-1));
  });
}

/** Splits an edit into one for each changed value or list item. `differences` are those inside the edit. */
function splitEdit(edit: Edit, differences: readonly Difference[]): Edit[] {
  const { path, marks, container } = edit;
  const versions = [edit.before, edit.after].filter((value) => value !== undefined);
  const isList = versions.every(Array.isArray);
  // If no item of a list differs, the list was only reordered, so report it as a whole.
  if (isList ? differences.length === 0 : !versions.every(isJsonObject)) return [edit];
  return differences.flatMap(({ key, inner, ...values }): Edit[] => {
    const mark = values.before === undefined ? 'added' : values.after === undefined ? 'removed' : undefined;
    if (!isList)
      return splitEdit({ ...values, container, path: [...path, key], marks: [...marks, mark] }, inner);
    if (!mark && /^(?:initC|c)ontainers$/.test(`${path.at(-1)}`))
      return splitEdit({ ...values, container: key, path: [], marks: [] }, inner);
    return [{ ...values, container, path, marks, item: key }];
  });
}

/** Marks each key of the path as added or removed, if that's true for most of the edits. */
const majorityMarks = (edits: readonly [Edit, ...Edit[]]): Edit['marks'] =>
  edits[0].path.map((_, depth) =>
    (['added', 'removed'] as const).find(
      (mark) => edits.filter(({ marks }) => marks[depth] === mark).length > edits.length / 2,
    ),
  );

function containersWith(edits: readonly ObjectEdit[]): SharedChange['containers'] {
  const covers = (list: 'containers' | 'initContainers'): boolean[] =>
    groupBy(edits, ({ title }) => title).flatMap((objectEdits) =>
      [...keyedEntries(templateOf(Object(objectEdits[0].object))?.spec?.[list]).keys()].map((name) =>
        objectEdits.some(({ container }) => container === name),
      ),
    );
  const main = covers('containers');
  const init = covers('initContainers');
  if (main.length === 0 || main.includes(false)) return 'some';
  if (!init.includes(false)) return 'all';
  return init.includes(true) ? 'some' : 'no init';
}

/** Removes the empty `resources` that the API server adds to a new container. */
function withoutEmptyResources(item: unknown): unknown {
  if (!isJsonObject(item)) return item;
  const fields = Object.entries(item).filter(([key, value]) => key !== 'resources' || !deepEqual(value, {}));
  return Object.fromEntries(fields);
}

/** Formats edits as one YAML diff, in which common parent keys appear once. */
function formatDiff(edits: readonly Edit[], depth = 0): MarkedLine[] {
  const indent = '  '.repeat(depth);
  const print = (value: unknown, mark: MarkedLine['mark']): MarkedLine[] =>
    toYaml(value)
      .trimEnd()
      .split('\n')
      .map((text) => ({ text: indent + text, mark }));
  return groupBy(edits, ({ path }) => path[depth]).flatMap((same) => {
    const key = `${same[0].path[depth]}`;
    const deeper = same.filter(({ path }) => path.length > depth + 1);
    const lines = same
      .filter((edit) => !deeper.includes(edit))
      .flatMap(({ item, before, after }) => {
        const version = (value: unknown, mark: MarkedLine['mark']): MarkedLine[] =>
          value === undefined
            ? []
            : print(item === undefined ? { [key]: value } : [withoutEmptyResources(value)], mark);
        return [...version(before, 'removed'), ...version(after, 'added')];
      });
    const isParent = deeper.length > 0 || same[0].item !== undefined;
    const mark = same.every(({ marks }) => marks[depth] === same[0].marks[depth])
      ? same[0].marks[depth]
      : undefined;
    return [
      ...(isParent ? [{ text: `${indent}${key}:`, mark }] : []),
      ...lines,
      ...formatDiff(deeper, depth + 1),
    ];
  });
}
