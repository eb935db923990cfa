/** Runs the four events once, each on a new cluster. */

import type { Cause } from '../why/causes/cause.ts';
import { busiestNode } from './commands.ts';
import { drain, nodeLoss, type Played, rollout, start, withoutRollout } from './events.ts';
import { type Fault, faultOf, sideFaultOf, warningsOf } from './faults.ts';
import type { Plan, Subject } from './plan.ts';
import { type EventName, type EventResult, eventNames, isFatal } from './report.ts';
import { sentenceOf } from './sentences.ts';
import { shotsOf } from './shots.ts';
import { Stage } from './stage.ts';

export interface Entry {
  readonly key: string;
  readonly result: EventResult;
  readonly faults: readonly Fault[];
}

export interface Day {
  readonly entries: Entry[];
  /** What kubectl said about the documents that it couldn't apply. */
  refused: readonly string[];
}

/** @param onEvent is called after each event, with the day so far */
export async function playDay(plan: Plan, onEvent: (day: Day) => void = () => {}): Promise<Day> {
  const day: Day = { entries: [], refused: [] };
  const skip = ({ key }: Subject, event: EventName, sentence: string): void =>
    void day.entries.push({ key, result: { event, ending: null, sentence, shots: [] }, faults: [] });
  const play = async (event: EventName, act: typeof start, stage: Stage, subjects: readonly Subject[]) => {
    if (subjects.length > 0)
      await act(stage, subjects, async (subject, ending) => {
        const cause = ending === 'ok' ? undefined : await stage.causeOf(subject);
        day.entries.push(entryOf({ stage, subject, event, ending, cause, takes: stage.takesOf(subject) }));
      });
    onEvent(day);
  };
  const started = async (): Promise<Stage> => {
    const stage = new Stage(plan);
    await start(stage, plan.subjects, () => {});
    stage.begin();
    return stage;
  };

  const first = new Stage(plan);
  await play('start', start, first, plan.subjects);
  day.refused = first.refused;
  const running = plan.subjects.filter((each) => first.isWhole(each));
  const victims = new Map(running.map((each) => [each, busiestNode(first.fleetOf(each))]));
  for (const subject of plan.subjects) {
    const reason = withoutRollout(subject);
    if (!running.includes(subject))
      for (const event of eventNames.slice(1)) skip(subject, event, 'It has to start first.');
    else if (reason) skip(subject, 'rollout', reason);
  }
  first.begin();
  await play(
    'rollout',
    rollout,
    first,
    running.filter((each) => !withoutRollout(each)),
  );
  if (running.length > 0) await play('drain', drain, await started(), running);
  for (const node of new Set(victims.values()))
    await play(
      'node-loss',
      nodeLoss,
      await started(),
      running.filter((each) => victims.get(each) === node),
    );
  return day;
}

function entryOf(played: Played): Entry {
  const { event, subject } = played;
  const doubt = doubtAbout(played);
  const sentence = doubt ? `We can't tell. ${doubt}` : sentenceOf(played);
  const result = { event, ending: doubt ? null : played.ending, sentence, shots: shotsOf(played, sentence) };
  const faults = doubt ? [] : [faultOf(played), sideFaultOf(played)].flatMap((fault) => fault ?? []);
  return { key: subject.key, result, faults: [...faults, ...warningsOf(played)] };
}

const dependsOnCluster = ({ kind, blame }: Cause): boolean =>
  blame === 'not simulated' || ['gated', 'other scheduler', 'readiness gate'].includes(kind);

/** Why an ending may only be due to our stand-ins. */
function doubtAbout(played: Played): string | undefined {
  if (played.ending === 'stuck' && played.cause && dependsOnCluster(played.cause)) return played.cause.text;
  const unknown = played.subject.unknowns[played.event];
  if (unknown && !isFatal(played.ending)) return unknown;
  const hasUnknownHook = played.subject.containers.some(({ container: { lifecycle } }) => {
    const hook = lifecycle?.preStop;
    return hook && !/\bsleep\b/.test(JSON.stringify(hook));
  });
  return played.ending === 'loses-requests' && hasUnknownHook
    ? "It depends on your preStop hook, which we can't run."
    : undefined;
}
