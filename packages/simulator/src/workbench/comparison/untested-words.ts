/**
 * Explains why a scheduler comparison can't test a part of the reader's code, and what they can do about it.
 */
import { formatList } from '../../display/listed.ts';
import type { UntestedField } from './comparison.ts';

const NAMES_MAX = 2;

/** Returns a field's short name, such as `annotations` for `metadata.annotations`. */
export const shortFieldOf = ({ path }: UntestedField): string =>
  path.replace(/.*\./, '').replace(/^image$/, 'images');

const namesOf = (fields: readonly UntestedField[], nameOf: (field: UntestedField) => string): string =>
  formatList([...new Set(fields.map(nameOf))], 'and', NAMES_MAX);

/** Completes "… couldn't be tested, because", such as "the paste removed annotations". */
export function describeMissingFields(fields: readonly UntestedField[]): string {
  const cause = fields.find((field) => field.cause === 'unstarted')?.cause ?? fields[0]?.cause;
  const names = namesOf(
    fields.filter((field) => field.cause === cause),
    shortFieldOf,
  );
  if (cause === 'unstarted') return `it reads a Pod’s ${names}, and a day’s Pods never start`;
  if (cause === 'removed') return `the paste removed ${names}`;
  return `${cause === 'absent' ? 'this cluster file' : 'a day'} has no ${names.replace(' and ', ' or ')}`;
}

/** Returns sentences that suggest how to test the missing fields. Backticks mark code. */
export function adviceFor(fields: readonly UntestedField[]): string[] {
  const addable = fields.filter(({ cause }) => cause === 'removed' || cause === 'absent');
  const additions = (['Node', 'Pod'] as const).flatMap((kind) => {
    const paths = namesOf(
      addable.filter((field) => field.kind === kind),
      ({ path }) => `\`${path}\``,
    );
    const place = kind === 'Node' ? 'the Nodes' : 'the Pods, or to their owner’s `spec.template`,';
    return paths ? `Add ${paths} to ${place} in the cluster file. Copy it from \`kubectl get -o yaml\`.` : [];
  });
  const has = (wanted: UntestedField['cause']): boolean => fields.some(({ cause }) => cause === wanted);
  return [
    ...additions,
    ...(has('unstarted') ? ['A day’s Pods stay Pending, even on a node. Try this on a test cluster.'] : []),
    ...(has('unsimulated') ? ['A day doesn’t simulate storage or devices. Try this on a test cluster.'] : []),
  ];
}
