/** What a workbench says about a run: its finding, and what the run was tried on. */

import { changeOf } from '../../../engine/workbench/comparison/shift.ts';
import { count, series } from '../../../explain/words.ts';
import type { Workbench } from '../../../explain/workbenches.ts';
import { fileIn } from '../../../runtime/card-text.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { headlineFor, resultLines } from '../../pictures/close-ups/steps/admission/outcome-words.ts';
import type { Table } from '../../pictures/close-ups/steps/admission/rows.ts';
import type { Day, Row as Figure } from '../../pictures/close-ups/steps/scheduling/day/facts.ts';
import { resultOf } from '../../pictures/close-ups/steps/scheduling/day/words.tsx';

/** A program that the reader has rewritten may have neither. */
export const busyDayIn = ({ facts }: Scene): { readonly day?: Day; readonly table?: Table } => facts ?? {};

export function headlineOf({ name }: Workbench, scene: Scene): string {
  const { day, table } = busyDayIn(scene);
  if (day) return resultOf(day, name === 'filter' ? 'filter' : 'score');
  if (!table) return 'This program runs no busy day.';
  return table.failure ? `Couldn’t use ${table.failure.file}.` : headlineFor(table.outcome);
}

/** The outcome in words, without the numbers that the picture has. */
export function outcomesOf(scene: Scene): string[] {
  const { day, table } = busyDayIn(scene);
  const listed = (label: string, names: readonly string[]): string[] =>
    names.length > 0 ? [`${label}: ${series(names)}.`] : [];
  if (table) return resultLines(table.outcome);
  if (!day || day.error) return [];
  const changes = (...wanted: Figure['verdict'][]): string[] =>
    day.series.filter(({ verdict }) => wanted.includes(verdict)).map(changeWords);
  return [
    ...listed('Better', changes('better')),
    ...listed('Worse', changes('worse')),
    ...listed('Changed', changes('rises', 'falls')),
    ...listed('Could be chance', changes('could be chance')),
  ];
}

/** Such as "fewer nodes in use". The reader's own figure may not be a count. */
function changeWords(row: Figure): string {
  const change = changeOf(row);
  const name = row.figure === 'own' ? `“${row.name}”` : row.name;
  if (change === 0) return `a change in ${name}`;
  if (row.figure === 'own' || row.figure === 'cost') return `a ${change > 0 ? 'higher' : 'lower'} ${name}`;
  return `${change > 0 ? 'more' : 'fewer'} ${name}`;
}

/** The sentences under a comparison's table, with the package's caveat in plainer words. */
export const sentencesIn = (caption: string): string[] =>
  caption
    .split(/(?<=\.) (?=[A-Z])/)
    .map((each) =>
      each.startsWith('Each day places') ? 'On a real cluster, your rule would only affect new Pods.' : each,
    );

/** The file with the nodes and Pods, or with the objects. */
export const inputFileOf = ({ title }: Workbench): string =>
  title === 'Scheduler plugin' ? 'cluster.yaml' : 'objects.yaml';

const BOOK_CLUSTER =
  'There are six nodes in three zones, and each has a price and either an SSD or a hard disk. Every day, 20 Pods arrive in a new order: 10 small web, 5 api, 3 db, and 2 ml that need 6 CPUs each.';

const bookInputs: Readonly<Record<Workbench['name'], string>> = {
  filter: BOOK_CLUSTER,
  score: BOOK_CLUSTER,
  mutate:
    'The API server gets eight Pods, a Service, and a Deployment that’s then updated. One Pod has an init container, one already has a sidecar, and one is in kube-system.',
  validate:
    'The API server gets eight Pods, a Service, two Deployments and an update. Privileged containers hide in a few of them, and the one in kube-system is the network plugin.',
};

/** Two sentences about what's in the cluster, or among the objects. */
export function inputWords(workbench: Workbench, scene: Scene, program: string, original: string): string {
  const file = /\bcluster: readFile\('(.+?)'\)/.exec(program)?.[1] ?? inputFileOf(workbench);
  if (fileIn(program, file) === fileIn(original, file)) return bookInputs[workbench.name];
  const { day, table } = busyDayIn(scene);
  if (day)
    return `Your ${file} has ${count(day.loads.with.length, 'node')}. Every day, the scheduler gets ${count(day.arrivals, 'Pod')} in a new order.`;
  return table ? `The API server gets ${count(table.rows.length, 'request')} from your ${file}.` : '';
}
