/** What a webhook changed in an object, as a person would say it: "added the container log". */

import type { TraceEvent } from '#engine';
import { ofKind } from '../questions/run.ts';
import { compareObjects, type Difference } from './compare-objects.ts';

export interface PodChange {
  readonly verb: 'added' | 'removed' | 'dropped' | 'stopped dropping' | 'set' | 'changed';
  /**
   * The kind of thing that changed, such as `container` or `label`. Empty for a plain field, such as `image`.
   */
  readonly noun: string;
  /** The name of the container, label or field, such as `log`, `team` or `image`. */
  readonly name: string;
  readonly value?: string;
  /** The path from the object, with merge keys for list items: `['spec', 'containers', 'nginx', 'image']`. */
  readonly path: readonly string[];
}

/** The change that step 7's unedited webhook makes. It's listed after the reader's own changes. */
export const BOOK_CHANGE = 'added the label team=web';

/** Puts changes in reading order: the spec, then the metadata, and last the book's own label. */
export function sortChanges(changes: readonly PodChange[]): PodChange[] {
  const placeOf = (change: PodChange): number =>
    describeChange(change) === BOOK_CHANGE ? 2 : Number(change.path.includes('metadata'));
  return changes.toSorted((a, b) => placeOf(a) - placeOf(b));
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

/** Lists the mutations in these events. The same change in two containers is listed once. */
export function changesIn(events: readonly TraceEvent[]): PodChange[] {
  const changes = ofKind(events, 'admission.mutated').flatMap(({ data }): PodChange[] => {
    const differences = findChanges(data.before, data.object);
    return differences.length > 0
      ? differences
      : [{ verb: 'changed', noun: '', name: data.patch[0]?.path ?? '', path: [] }];
  });
  return [...new Map(changes.map((each) => [describeChange(each), each])).values()];
}

/** Lists the mutations in these events that are still in `stored`, the object's final version. */
export function findLastingChanges(events: readonly TraceEvent[], stored: unknown): PodChange[] {
  const remaining = ofKind(events, 'admission.mutated').flatMap(({ data }) =>
    findChanges(data.before, stored),
  );
  return changesIn(events).filter(
    ({ verb, noun, name }) =>
      verb === 'changed' || remaining.some((each) => each.noun === noun && each.name === name),
  );
}

const findChanges = (before: unknown, after: unknown): PodChange[] =>
  nameDifferences(compareObjects(before, after));

/** Chooses the level at which a person would name each difference, such as a whole variable or one limit. */
function nameDifferences(
  differences: readonly Difference[],
  parents: readonly string[] = [],
  field = '',
): PodChange[] {
  const noun = nouns.get(field) ?? '';
  return differences.flatMap(({ key, before: from, after: to, inner }): PodChange[] => {
    const [name, path] = [key.trimEnd(), [...parents, key]];
    if (field === 'securityContext' && name === 'capabilities')
      return compareCapabilities(from ?? {}, to ?? {}, path);
    if (!noun && (nouns.has(name) || groups.includes(name))) return nameDifferences(inner, path, name);
    if (from && to && ['containers', 'initContainers', 'tolerations'].includes(field))
      return nameDifferences(inner, path);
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
    list: keyof Capabilities,
    from: Capabilities,
    others: Capabilities,
  ): PodChange[] =>
    (from[list] ?? [])
      .filter((name) => !others[list]?.includes(name) && !others[list]?.includes('ALL'))
      .map((name) => ({
        verb,
        path: [...path, list, name],
        ...(name === 'ALL' ? { noun: '', name: 'all capabilities' } : { noun: 'capability', name }),
      }));
  const changes = [
    ...listMissing('stopped dropping', 'drop', before, after),
    ...listMissing('dropped', 'drop', after, before),
    ...listMissing('added', 'add', after, before),
    ...listMissing('removed', 'add', before, after),
  ];
  return changes.length > 0 ? changes : [{ verb: 'changed', noun: '', name: 'capabilities', path }];
}

/** Describes a change, such as "added the label team=web" or "set image to redis". */
export const describeChange = (change: PodChange): string =>
  `${change.verb} ${change.noun && 'the '}${describeSubject(change)}`;

/** Names what changed, such as "label team=web". */
function describeSubject({ verb, noun, name, value }: PodChange): string {
  // A toleration without a key is named after its operator (see compare-objects.ts).
  if (noun === 'toleration' && name === 'Exists') return 'wildcard toleration';
  return `${noun && `${noun} `}${name}${value === undefined ? '' : `${verb === 'set' ? ' to ' : '='}${value}`}`;
}
