/**
 * The list of the book's steps, from which all step counts are derived. Part 2's steps come from the engine,
 * and cover the headline run.
 */
import { type Phase, type StepInfo, steps } from '@one-pod/simulator/trace/steps.ts';

/** Where in the cluster a step happens. */
export type StepPlace = 'laptop' | 'server' | 'etcd' | 'pipes' | 'scheduler' | 'controllers' | 'node';

export interface StepTitle {
  readonly number: number;
  /** The step's HTML anchor on pages that show all steps, such as `step-14-score`. */
  readonly id: string;
  readonly title: string;
  /** The step's chapter, as named at the end of the chapter's file name. */
  readonly phase: Phase | 'life';
  /**
   * The part of the book. Part 3 covers what happens after nginx starts, and no trace event has its step
   * numbers.
   */
  readonly part: 2 | 3;
  readonly place: StepPlace;
}

const placeOfPhase: Readonly<Record<Phase, StepPlace>> = {
  client: 'laptop',
  gate: 'server',
  handoff: 'scheduler',
  node: 'node',
  'first-breath': 'node',
};

function placeOf({ id, phase }: StepInfo): StepPlace {
  if (id.endsWith('-etcd-and-raft')) return 'etcd';
  return id.endsWith('-watch-fan-out') ? 'pipes' : placeOfPhase[phase];
}

const partThree: readonly [slug: string, title: string, place: StepPlace][] = [
  ['first-request', 'The first request', 'node'],
  ['deleting', 'Deleting', 'node'],
  ['coming-back', 'Coming back', 'controllers'],
  ['rollout', 'The rollout', 'controllers'],
  ['node-dies', 'A node dies', 'node'],
  ['logs-and-exec', 'Logs and exec', 'node'],
];

export const stepTitles: readonly StepTitle[] = [
  ...steps.map((step): StepTitle => ({ ...step, part: 2, place: placeOf(step) })),
  ...partThree.map(([slug, title, place], index): StepTitle => {
    const number = steps.length + index + 1;
    return { number, id: `step-${number}-${slug}`, title, phase: 'life', part: 3, place };
  }),
];
