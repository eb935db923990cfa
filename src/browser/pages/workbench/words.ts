/** What a workbench says about a run: its finding, and what the run was tried on. */

import { changeOf } from '../../../engine/workbench/comparison/shift.ts';
import { count, series } from '../../../explain/words.ts';
import type { Workbench } from '../../../explain/workbenches.ts';
import { fileIn } from '../../../runtime/card-text.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import type { Row, RowAnswer, Table } from '../../pictures/close-ups/steps/admission/rows.ts';
import type { Day, Row as Figure } from '../../pictures/close-ups/steps/scheduling/day/facts.ts';
import { resultOf } from '../../pictures/close-ups/steps/scheduling/day/words.tsx';

/** A program that the reader has rewritten may have neither. */
export const busyDayIn = ({ facts }: Scene): { readonly day?: Day; readonly table?: Table } => facts ?? {};

/** What a rule does to a request, and the same as a label for a list of requests. */
const deeds: readonly (readonly [Row['result'], string, string])[] = [
  ['denied', 'denies', 'Denied'],
  ['failed', 'fails on', 'Failed'],
  ['ignored', 'fails but is ignored on', 'Failed, but let through'],
  ['changed', 'changes', 'Changed'],
  ['warned', 'warns about', 'Warned'],
  ['audited', 'audits', 'Audited'],
];

/** If PodSecurity or several rules took part, only the rows say who did what. */
function actorIn({ rows, rules: [rule, another] }: Table): string {
  const isOthers = ({ by, result }: RowAnswer): boolean =>
    by !== rule?.name && deeds.some(([deed]) => deed === result);
  const answers = rows.flatMap((row) => [row, ...(row.dependents ?? [])]).flatMap(({ answers }) => answers);
  return rule && !another && !answers.some(isOthers) ? 'Your rule' : 'Admission';
}

export function headlineOf({ name }: Workbench, scene: Scene): string {
  const { day, table } = busyDayIn(scene);
  if (day) return resultOf(day, name === 'filter' ? 'filter' : 'score');
  if (!table) return 'This program runs no busy day.';
  if (table.failure) return `Couldn’t use ${table.failure.file}.`;
  const { rows } = table;
  const countOf = (result: Row['result']): number => rows.filter((row) => row.result === result).length;
  const [first, ...others] = deeds.flatMap(([result, verb]) =>
    countOf(result) > 0 ? `${verb} ${countOf(result)}` : [],
  );
  const actor = actorIn(table);
  const guessed = countOf('depends');
  const depend = `${guessed === 1 ? 'depends' : 'depend'} on a guess.`;
  if (first)
    return `${actor} ${series([`${first} of ${count(rows.length, 'request')}`, ...others], 'and', deeds.length)}.${guessed > 0 ? ` Another ${guessed} ${depend}` : ''}`;
  if (guessed > 0) return `The answer for ${guessed} of ${count(rows.length, 'request')} depends on a guess.`;
  if (countOf('allowed') > 0)
    return `${actor} denies none of ${count(rows.length, 'request')}, and changes none.`;
  return rows.length > 0
    ? 'Your rule ran on none of the requests.'
    : 'There are no requests to try your rule on.';
}

/** The outcome in words, without the numbers that the picture has. */
export function outcomesOf(scene: Scene): string[] {
  const { day, table } = busyDayIn(scene);
  const listed = (label: string, names: readonly string[]): string[] =>
    names.length > 0 ? [`${label}: ${series(names)}.`] : [];
  if (table) {
    const titlesOf = (result: Row['result']): string[] =>
      table.rows.filter((row) => row.result === result).map(({ title }) => title);
    const outcomes = deeds.flatMap(([result, , label]) => listed(label, titlesOf(result)));
    return table.rows.length > 0
      ? [
          ...outcomes,
          ...listed('Depends on a guess', titlesOf('depends')),
          'Select a row of the table for details.',
        ]
      : [];
  }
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
