/**
 * Describes the side effects on the Pods that the reader's webhook or policy changed, and which checks were
 * run.
 */

import { qosClass } from '@one-pod/simulator/api/qos-class.ts';
import type { Pod } from '#engine';
import { groupBy } from '../../../explain/group-by.ts';
import { spellCount } from '../../../explain/wording/format-count.ts';
import { capitalized, code, count, formatList } from '../../../explain/words.ts';
import type { TrialTable } from '../../pictures/close-ups/steps/admission/rows.ts';
import {
  countUnchecked,
  formatSymptom,
  type Startups,
} from '../../pictures/close-ups/steps/admission/startups.ts';

/**
 * Describes the problems found, such as Pods that no longer start. The first sentence, if any, is the
 * headline.
 */
export function describePodProblems(table: TrialTable, startups: Startups): string[] {
  const results = [...startups.results.values()];
  const pods = (amount: number, noun = 'Pod'): string =>
    `${countUnchecked(table, startups) > 0 ? 'at least ' : ''}${count(amount, noun)}`;
  const failures = groupBy(
    results.filter((each) => each.kind === 'fails'),
    ({ symptom = '' }) => symptom,
  ).sort((a, b) => b.length - a.length);
  const needy = results.filter(({ kind }) => kind === 'needs').length;
  const clauses = [
    formatList(failures.map((same) => `${pods(same.length)} ${formatSymptom(same[0].symptom, same.length)}`)),
    describeLostOwners(table),
    describeLostSettings(table),
    needy > 0 &&
      `${pods(needy, failures.length > 0 ? 'other Pod' : 'Pod')} ${needy === 1 ? 'needs' : 'need'} something that your cluster may lack`,
  ].filter((clause): clause is string => Boolean(clause));
  return clauses.map((clause, index) =>
    index === 0 ? `With your ${table.outcome.ruleNoun}, ${clause}.` : `${capitalized(clause)}.`,
  );
}

function describeLostSettings({ rows }: TrialTable): string {
  const lists = rows.flatMap(({ lostSettings = [] }) => (lostSettings.length > 0 ? [lostSettings] : []));
  const [first, ...others] = new Set(lists.flat());
  if (!first) return '';
  const example = first.replace(/`(.*?)`/g, '“$1”');
  return `${count(lists.length, 'Pod')} ${lists.length === 1 ? 'loses' : 'lose'} ${others.length > 0 ? 'settings such as ' : ''}${example}`;
}

function describeLostOwners({ rows }: TrialTable): string {
  const lost = rows
    .map(({ losses = [] }) => [
      ...new Set(losses.map(({ kind }) => (kind === 'Service' ? kind : 'controller'))),
    ])
    .filter(({ length }) => length > 0);
  const clauses = groupBy(lost, (owners) => owners).map(
    ({ length, 0: owners }) =>
      `${count(length, 'Pod')} ${length === 1 ? 'loses its' : 'lose their'} ${formatList(owners)}`,
  );
  return clauses.join(', and ');
}

/** Describes the checks that found no problem, and how many Pods couldn't be checked. */
export function describeChecks({ rows }: TrialTable, { results }: Startups): string[] {
  const startups = rows.flatMap(({ title, losses, lostSettings }) =>
    losses?.length || lostSettings?.length ? [] : (results.get(title) ?? []),
  );
  const times = startups.flatMap((each) => (each.kind === 'quiet' ? each.minutes : []));
  const [least, most] = [Math.min(...times), Math.max(...times)];
  const unknown = startups.filter(({ kind }) => kind === 'unknown').length;
  const relabeled = rows.flatMap(({ losses }) => (losses ? [losses] : []));
  const hasFindings = times.length + unknown < results.size;
  const ran = count(times.length, hasFindings ? 'other Pod' : 'Pod');
  const [endless] = startups.flatMap((each) => (each.kind === 'quiet' && each.endlessContainer) || []);
  const hasJob = rows.some(({ kind, pod }) => kind === 'Job' || kind === 'CronJob' || pod?.isJob);
  return [
    times.length > 0
      ? `We ran ${ran} for ${least < most ? 'at least ' : ''}${spellCount(least, 'minute')}, and saw no new problem.`
      : [],
    unknown > 0 ? `We couldn’t check ${count(unknown, unknown < results.size ? 'other Pod' : 'Pod')}.` : [],
    endless && !hasJob ? `A Job that got ${code(endless)} would never finish.` : [],
    relabeled.length > 0 && relabeled.every(({ length }) => length === 0)
      ? 'No Pod loses its controller or Service.'
      : [],
  ].flat();
}

/** Describes changes to a Pod that are easy to miss but aren't problems, such as a new QoS class. */
export const describeSideEffects = (table: TrialTable): string[] => [
  ...describeTransitions(table, 'QoS class', qosClass),
  ...describeTransitions(table, 'DNS policy', ({ spec }) => spec.dnsPolicy ?? 'ClusterFirst'),
  ...(table.undoneFields.length > 0
    ? [`The diff leaves out what the API server restores in ${formatList(table.undoneFields.map(code))}.`]
    : []),
];

function describeTransitions({ rows }: TrialTable, property: string, read: (pod: Pod) => string): string[] {
  const changes = rows
    .flatMap(({ pod }) => (pod ? [[read(pod.before), read(pod.after)]] : []))
    .filter(([before, after]) => before !== after);
  return groupBy(changes, (values) => values).map(
    ({ length, 0: [before, after] }) =>
      `The ${property} of ${count(length, 'Pod')} changes from ${before} to ${after}.`,
  );
}
