/** The list of the book's steps. Counts and limits come from here. Part one is the engine's: the headline run. */
import { type Phase, type StepInfo, steps } from '../engine/trace/steps.ts';

/** Where in the cluster a step happens. */
export type StepPlace = 'laptop' | 'server' | 'etcd' | 'pipes' | 'scheduler' | 'controllers' | 'node';

export interface StepTitle {
  readonly number: number;
  /** Its anchor on pages that have all steps: `step-14-score`. */
  readonly id: string;
  readonly title: string;
  /** The end of its chapter's file name. */
  readonly phase: Phase | 'life';
  /** Part two is about what happens after nginx has started, so no event in a trace has its numbers. */
  readonly part: 1 | 2;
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

const partTwo: readonly [slug: string, title: string, place: StepPlace][] = [
  ['first-request', 'The first request', 'node'],
  ['deleting', 'Deleting', 'node'],
  ['coming-back', 'Coming back', 'controllers'],
  ['rollout', 'The rollout', 'controllers'],
  ['node-dies', 'A node dies', 'node'],
  ['logs-and-exec', 'Logs and exec', 'node'],
];

export const stepTitles: readonly StepTitle[] = [
  ...steps.map((step): StepTitle => ({ ...step, part: 1, place: placeOf(step) })),
  ...partTwo.map(([slug, title, place], index): StepTitle => {
    const number = steps.length + index + 1;
    return { number, id: `step-${number}-${slug}`, title, phase: 'life', part: 2, place };
  }),
];
