/** What a workbench says about a run: its finding, and what the run was tried on. */

import { count } from '../../../explain/words.ts';
import type { Workbench } from '../../../explain/workbenches.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { headlineFor, resultLines } from '../../pictures/close-ups/steps/admission/outcome-words.ts';
import type { Table } from '../../pictures/close-ups/steps/admission/rows.ts';
import type { Day } from '../../pictures/close-ups/steps/scheduling/day/facts.ts';
import { resultOf } from '../../pictures/close-ups/steps/scheduling/day/words.tsx';
import { fileTriedOn, hasBooksInput } from './input-file.ts';

/** A program that the reader has rewritten may have neither. */
export const busyDayIn = ({ facts }: Scene): { readonly day?: Day; readonly table?: Table } => facts ?? {};

export function headlineOf({ name, title }: Workbench, scene: Scene): string {
  const { day, table } = busyDayIn(scene);
  if (day) return resultOf(day, name === 'filter' ? 'filter' : 'score');
  if (!table)
    return title === 'Scheduler plugin'
      ? 'This program compares no schedulers.'
      : 'This program sends no objects to your rule.';
  return table.failure ? `Couldn’t use ${table.failure.file}.` : headlineFor(table.outcome);
}

/** The outcome in words, for Result. */
export function outcomesOf(scene: Scene): readonly string[] {
  const { day, table } = busyDayIn(scene);
  if (table) return resultLines(table.outcome);
  return day?.remarks ?? [];
}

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
  if (hasBooksInput(program, original)) return bookInputs[workbench.name];
  const file = fileTriedOn(program);
  const { day, table } = busyDayIn(scene);
  if (day)
    return `Your ${file} has ${count(day.loads.with.length, 'node')}. Every day, the scheduler gets ${count(day.arrivals, 'Pod')} in a new order.`;
  return table ? `The API server gets ${count(table.rows.length, 'request')} from your ${file}.` : '';
}
