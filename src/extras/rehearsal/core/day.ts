/**
 * Simulates a "day": one pass through the four events (start, rollout, drain, node loss). The rollout
 * continues on the start's cluster, and the others each get a new one.
 */

import { busiestNode } from '../../../explain/disruption-commands.ts';
import { drain, nodeLoss, type Played, rollout, start, withoutRollout } from './events.ts';
import type { Fault } from './fault.ts';
import { faultOf, warningsOf } from './faults.ts';
import { hasEarlyPod, hasOutage, microsWhile } from './measures.ts';
import { type Plan, refitted, type Subject } from './plan.ts';
import { badness, type Ending, type EventName, type EventResult, eventNames, isFatal } from './report.ts';
import { sentenceOf } from './sentences.ts';
import { shotsOf } from './shots.ts';
import { sideFaultOf } from './side-faults.ts';
import { Stage } from './stage.ts';
import { asWarning, unknownBehind, withNodeCount } from './unknowns.ts';
import { claimsOf, waitsForDisk } from './unlucky-node.ts';
import { unnoticedFaultOf } from './unnoticed-faults.ts';

/** The outcome of one event for the workload with this `key`. */
export interface Entry {
  readonly key: string;
  readonly result: EventResult;
  /** How the run ended, even if the result says that we can't tell. */
  readonly observed?: Ending;
  readonly faults: readonly Fault[];
}

export interface Day {
  readonly entries: Entry[];
}

export interface DayListener {
  /** Called after each event, with the results so far. */
  onEvent?(day: Day): void;
  /** Called whenever a Pod reaches a new state during an event. */
  onNews?(event: EventName): void;
}

export async function playDay(plan: Plan, { onEvent, onNews }: DayListener = {}): Promise<Day> {
  const day: Day = { entries: [] };
  let playing: EventName = 'start';
  const stageFor = (stagePlan: Plan): Stage => new Stage(stagePlan, () => onNews?.(playing));
  const skip = ({ key }: Subject, event: EventName, sentence: string): void =>
    void day.entries.push({ key, result: { event, ending: null, sentence, shots: [] }, faults: [] });
  const unlucky = await findDiskPlacementFailures(plan, stageFor);
  const unluckyEntry = ({ key }: Subject, event: EventName): Entry | undefined =>
    unlucky.find((entry) => entry.key === key && entry.result.event === event);
  const play = async (event: EventName, act: typeof start, stage: Stage, subjects: readonly Subject[]) => {
    playing = event;
    if (subjects.length > 0)
      await act(stage, subjects, async (subject, ending) => {
        const entry = await entryOf(stage, subject, event, ending);
        const isCertain = entry.faults.some(({ rank }) => rank === 'fatal');
        day.entries.push((!isCertain && unluckyEntry(subject, event)) || entry);
      });
    onEvent?.(day);
  };
  const createStartedStage = async (): Promise<Stage> => {
    const stage = stageFor(plan);
    await start(stage, plan.subjects, () => {});
    stage.begin();
    return stage;
  };

  const first = stageFor(plan);
  await play('start', start, first, plan.subjects);
  const running = plan.subjects.filter((each) => first.isWhole(each) && !unluckyEntry(each, 'start'));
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
  if (running.length > 0) await play('drain', drain, await createStartedStage(), running);
  for (const node of new Set(victims.values()))
    await play(
      'node-loss',
      nodeLoss,
      await createStartedStage(),
      running.filter((each) => victims.get(each) === node),
    );
  return day;
}

/**
 * Returns the starts and rollouts that get stuck if the scheduler puts a Pod on a different node than its
 * disk.
 */
async function findDiskPlacementFailures(plan: Plan, stageFor: (plan: Plan) => Stage): Promise<Entry[]> {
  const { setup, subjects } = plan;
  const hasClaim = (subject: Subject): boolean => claimsOf(subject).length > 0;
  if (setup.nodes === 1 || !subjects.some(hasClaim)) return [];
  const stage = stageFor(refitted({ ...plan, isUnlucky: true }));
  const entries: Entry[] = [];
  const play = (event: EventName, act: typeof start, tried: readonly Subject[]): Promise<void> =>
    act(stage, tried, async (subject, ending) => {
      if (ending === 'stuck' && waitsForDisk(stage.fleetOf(subject)))
        entries.push(await entryOf(stage, subject, event, ending));
    });
  const claiming = stage.plan.subjects.filter(hasClaim);
  await play('start', start, claiming);
  stage.begin();
  await play(
    'rollout',
    rollout,
    claiming.filter((each) => stage.isWhole(each) && !withoutRollout(each)),
  );
  return entries;
}

export async function entryOf(
  stage: Stage,
  subject: Subject,
  event: EventName,
  ending: Ending,
): Promise<Entry> {
  const cause = ending === 'ok' ? undefined : await stage.causeOf(subject);
  const played: Played = { stage, subject, event, ending, cause, takes: stage.takesOf(subject) };
  const mainFault = faultOf(played);
  const unknown = mainFault && unknownBehind(played, mainFault);
  const warning = mainFault && unknown ? [asWarning(mainFault, unknown)] : [];
  const doubt = unknown ?? describeDoubt(played);
  const sentence = doubt ? `We can't tell. ${doubt}` : sentenceOf(played);
  const faults = [
    ...(doubt ? warning : [mainFault && withNodeCount(played, mainFault), sideFaultOf(played)]),
    unnoticedFaultOf(played),
    ...warningsOf(played),
  ].flatMap((fault) => fault ?? []);
  const shots = shotsOf(played, sentence, faults[0]);
  const result = { event, ending: doubt ? null : played.ending, sentence, shots };
  return { key: subject.key, result, observed: ending, faults };
}

/**
 * Explains why an outcome may only be due to the stand-ins that replace the real containers, or returns
 * undefined.
 */
function describeDoubt(played: Played): string | undefined {
  const unknown = played.subject.unknowns[played.event];
  if (unknown && !isFatal(played.ending)) return unknown;
  if (trustsCommandProbe(played)) return "It depends on your probe's command, which we can't run.";
  const hasUnknownHook = played.subject.containers.some(({ container: { lifecycle } }) => {
    const hook = lifecycle?.preStop;
    return hook && !/\bsleep\b/.test(JSON.stringify(hook));
  });
  // A preStop hook such as `nginx -s quit` can close the port sooner than our stand-in did.
  const stopsServer =
    played.event === 'rollout' || (played.event === 'drain' && played.subject.kind !== 'DaemonSet');
  const hasRequests = played.takes[0]?.fleet.pods.some(({ requests }) => requests);
  return hasUnknownHook && stopsServer && hasRequests && badness(played.ending) <= badness('loses-requests')
    ? "It depends on your preStop hook, which we can't run."
    : undefined;
}

/**
 * Whether requests failed only because the stand-in app passes an `exec` probe before it listens. The real
 * app may not.
 */
const trustsCommandProbe = ({ subject, ending, takes }: Played): boolean =>
  (ending === 'outage' || ending === 'loses-requests') &&
  subject.containers.some(
    ({ container }) => container.readinessProbe?.exec || container.startupProbe?.exec,
  ) &&
  microsWhile(takes, hasEarlyPod) > 0 &&
  microsWhile(takes, hasOutage) === 0;
