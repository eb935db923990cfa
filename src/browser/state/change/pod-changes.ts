/** What a webhook changed in an object, as a person would say it: "added the container log". */
import type { TraceEvent } from '#engine';
import { deepEqual } from '../../../engine/api/object.ts';
import { ofKind } from '../../../explain/questions/run.ts';
import { indexByMergeKey } from './list-items.ts';

export interface PodChange {
  readonly verb: 'added' | 'removed' | 'dropped' | 'stopped dropping' | 'set' | 'changed';
  /**
   * The kind of thing that changed, such as `container` or `label`. Empty for a plain field, such as `image`.
   */
  readonly noun: string;
  /** The name of the container, label or field, such as `log`, `team` or `image`. */
  readonly name: string;
  readonly value?: string;
  /** The path from the object or from the container, such as `['resources', 'limits', 'cpu']`. */
  readonly path: readonly string[];
}

/** The change that step 7's unedited webhook makes. It's listed after the reader's own changes. */
export const BOOK_CHANGE = 'added the label team=web';

/** The fields that tend to decide where and whether a Pod runs, most decisive first. */
const decisiveFields = [
  'containers',
  'nodeName',
  'schedulerName',
  'schedulingGates',
  'nodeSelector',
  'affinity',
  'image',
  'command',
  'args',
  'securityContext',
  'livenessProbe',
  'startupProbe',
  'readinessProbe',
  'volumes',
  'resources',
];

/** Sorts changes by how likely they are to matter in later steps. Labels and annotations come last. */
export function sortByImportance(changes: readonly PodChange[]): PodChange[] {
  const rankOf = (change: PodChange): number => {
    const others = decisiveFields.length;
    if (change.path.includes('metadata')) return others + (describeChange(change) === BOOK_CHANGE ? 2 : 1);
    const rank = decisiveFields.findIndex((field) => change.path.includes(field));
    return rank < 0 ? others : rank;
  };
  return changes.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** What one entry of each list or map is called. */
const nouns = new Map([
  ['containers', 'container'],
  ['initContainers', 'init container'],
  ['labels', 'label'],
  ['annotations', 'annotation'],
  ['env', 'variable'],
  ['volumes', 'volume'],
  ['volumeMounts', 'mount'],
  ['tolerations', 'toleration'],
  ['requests', 'request'],
  ['limits', 'limit'],
  ['nodeSelector', 'node selector'],
  ['imagePullSecrets', 'pull secret'],
]);

/**
 * The objects whose fields are compared one by one. Others, such as `affinity`, are reported as a single
 * change.
 */
const groups = ['', 'metadata', 'spec', 'template', 'resources', 'securityContext'];

/**
 * Lists the mutations in these events, starting with added or removed containers. The same change in two
 * containers is listed once.
 */
export function changesIn(events: readonly TraceEvent[]): PodChange[] {
  const changes = ofKind(events, 'admission.mutated').flatMap(({ data }): PodChange[] => {
    const differences = compare(data.before, data.object);
    return differences.length > 0
      ? differences
      : [{ verb: 'changed', noun: '', name: data.patch[0]?.path ?? '', path: [] }];
  });
  const rank = ({ noun }: PodChange): number => (noun === nouns.get('containers') ? 0 : 1);
  return [...new Map(changes.map((each) => [describeChange(each), each])).values()].sort(
    (a, b) => rank(a) - rank(b),
  );
}

/** Lists the mutations in these events that are still in `stored`, the object's final version. */
export function findLastingChanges(events: readonly TraceEvent[], stored: unknown): PodChange[] {
  const remaining = ofKind(events, 'admission.mutated').flatMap(({ data }) => compare(data.before, stored));
  return changesIn(events).filter(
    ({ verb, noun, name }) =>
      verb === 'changed' || remaining.some((each) => each.noun === noun && each.name === name),
  );
}

function compare(before: unknown, after: unknown, parents: readonly string[] = []): PodChange[] {
  const field = parents.at(-1) ?? '';
  const [old, now] = [entriesOf(field, before), entriesOf(field, after)];
  const noun = nouns.get(field) ?? '';
  return [...new Set([...now.keys(), ...old.keys()])].flatMap((key): PodChange[] => {
    const [from, to, name] = [old.get(key), now.get(key), key.trimEnd()];
    const path = [...parents, name];
    if (name === 'managedFields' || deepEqual(from, to)) return [];
    if (field === 'securityContext' && name === 'capabilities')
      return compareCapabilities(from ?? {}, to ?? {}, path);
    if (!noun && (nouns.has(name) || groups.includes(name))) return compare(from, to, path);
    if (from && to && /^(?:initC|c)ontainers$/.test(field)) return compare(from, to);
    // A mount is matched by its path, but called by its volume's shorter name.
    const subject = {
      noun,
      path,
      name: (noun === 'mount' && ((from ?? to) as { name?: string } | null)?.name) || name,
    };
    if (to === undefined) return [{ verb: 'removed', ...subject }];
    if (typeof to === 'object') return [{ verb: from ? 'changed' : 'added', ...subject }];
    return [{ verb: noun && from === undefined ? 'added' : 'set', ...subject, value: String(to) }];
  });
}

interface Capabilities {
  readonly add?: readonly string[];
  readonly drop?: readonly string[];
}

/** Describes capabilities by their effect, because adding an item to `drop` takes a capability away. */
function compareCapabilities(
  before: Capabilities,
  after: Capabilities,
  path: PodChange['path'],
): PodChange[] {
  const listMissing = (
    verb: PodChange['verb'],
    names?: readonly string[],
    others?: readonly string[],
  ): PodChange[] =>
    (names ?? [])
      .filter((name) => !others?.includes(name) && !others?.includes('ALL'))
      .map((name) =>
        name === 'ALL'
          ? { verb, noun: '', name: 'all capabilities', path }
          : { verb, noun: 'capability', name, path },
      );
  const changes = [
    ...listMissing('stopped dropping', before.drop, after.drop),
    ...listMissing('dropped', after.drop, before.drop),
    ...listMissing('added', after.add, before.add),
    ...listMissing('removed', before.add, after.add),
  ];
  return changes.length > 0 ? changes : [{ verb: 'changed', noun: '', name: 'capabilities', path }];
}

const entriesOf = (field: string, value: unknown): Map<string, unknown> =>
  Array.isArray(value) ? indexByMergeKey(field, value) : new Map(Object.entries(value ?? {}));

/** Describes a change, such as "added the label team=web" or "set image to redis". */
export function describeChange({ verb, noun, name, value }: PodChange): string {
  const thing = noun ? `the ${noun} ${name}` : name;
  return `${verb} ${thing}${value === undefined ? '' : `${verb === 'set' ? ' to ' : '='}${value}`}`;
}
