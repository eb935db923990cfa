/**
 * Simulates a "day": one pass through the four events (start, rollout, drain, node loss). The rollout
 * continues on the start's cluster, and the others each get a new one.
 */

import { busiestNode } from '../../../explain/disruption-commands.ts';
import {
  describeWhyNoRollout,
  type PlayedEvent,
  playDrain,
  playNodeLoss,
  playRollout,
  playStart,
} from './events.ts';
import type { RehearsalFault } from './fault.ts';
import { findFault, findMismatchWarnings } from './faults.ts';
import { hasEarlyPod, hasOutage, microsWhile } from './measures.ts';
import { type RehearsalPlan, type RehearsedWorkload, refitNodes } from './plan.ts';
import {
  type EventName,
  type EventOutcome,
  type EventResult,
  eventNames,
  isFatal,
  severityOf,
} from './report.ts';
import { describeOutcome } from './sentences.ts';
import { buildShots } from './shots.ts';
import { findSideFault } from './side-faults.ts';
import { RehearsalStage } from './stage.ts';
import { asWarning, describeUnknownFactor, withNodeCount } from './unknowns.ts';
import { claimsOf, waitsForDisk } from './unlucky-node.ts';
import { findUnnoticedFault } from './unnoticed-faults.ts';

/** The outcome of one event for the workload with this `key`. */
export interface DayEntry {
  readonly key: string;
  readonly result: EventResult;
  /**
   * The outcome in the simulation. Unlike `result.ending`, it's set even if it may not hold for the real app.
   */
  readonly observed?: EventOutcome;
  readonly faults: readonly RehearsalFault[];
}

export interface RehearsalDay {
  readonly entries: DayEntry[];
}

export interface DayListener {
  /** Called after each event, with the results so far. */
  onEvent?(day: RehearsalDay): void;
  /** Called whenever a Pod reaches a new state during an event. */
  onPodChange?(event: EventName): void;
}

export async function playDay(
  plan: RehearsalPlan,
  { onEvent, onPodChange }: DayListener = {},
): Promise<RehearsalDay> {
  const day: RehearsalDay = { entries: [] };
  let playing: EventName = 'start';
  const stageFor = (stagePlan: RehearsalPlan): RehearsalStage =>
    new RehearsalStage(stagePlan, () => onPodChange?.(playing));
  const skip = ({ key }: RehearsedWorkload, event: EventName, sentence: string): void =>
    void day.entries.push({ key, result: { event, ending: null, sentence, shots: [] }, faults: [] });
  const unlucky = await findDiskPlacementFailures(plan, stageFor);
  const unluckyEntry = ({ key }: RehearsedWorkload, event: EventName): DayEntry | undefined =>
    unlucky.find((entry) => entry.key === key && entry.result.event === event);
  const play = async (
    event: EventName,
    act: typeof playStart,
    stage: RehearsalStage,
    subjects: readonly RehearsedWorkload[],
  ) => {
    playing = event;
    if (subjects.length > 0)
      await act(stage, subjects, async (subject, ending) => {
        const entry = await buildDayEntry(stage, subject, event, ending);
        const isCertain = entry.faults.some(({ rank }) => rank === 'fatal');
        day.entries.push((!isCertain && unluckyEntry(subject, event)) || entry);
      });
    onEvent?.(day);
  };
  const createStartedStage = async (): Promise<RehearsalStage> => {
    const stage = stageFor(plan);
    await playStart(stage, plan.subjects, () => {});
    stage.startRecording();
    return stage;
  };

  const first = stageFor(plan);
  await play('start', playStart, first, plan.subjects);
  const running = plan.subjects.filter((each) => first.isFullyReady(each) && !unluckyEntry(each, 'start'));
  const victims = new Map(running.map((each) => [each, busiestNode(first.fleetOf(each))]));
  for (const subject of plan.subjects) {
    const reason = describeWhyNoRollout(subject);
    if (!running.includes(subject))
      for (const event of eventNames.slice(1)) skip(subject, event, 'It has to start first.');
    else if (reason) skip(subject, 'rollout', reason);
  }
  first.startRecording();
  await play(
    'rollout',
    playRollout,
    first,
    running.filter((each) => !describeWhyNoRollout(each)),
  );
  if (running.length > 0) await play('drain', playDrain, await createStartedStage(), running);
  for (const node of new Set(victims.values()))
    await play(
      'node-loss',
      playNodeLoss,
      await createStartedStage(),
      running.filter((each) => victims.get(each) === node),
    );
  return day;
}

/**
 * Returns the starts and rollouts that get stuck if the scheduler puts a Pod on a different node than its
 * disk.
 */
async function findDiskPlacementFailures(
  plan: RehearsalPlan,
  stageFor: (plan: RehearsalPlan) => RehearsalStage,
): Promise<DayEntry[]> {
  const { setup, subjects } = plan;
  const hasClaim = (subject: RehearsedWorkload): boolean => claimsOf(subject).length > 0;
  if (setup.nodes === 1 || !subjects.some(hasClaim)) return [];
  const stage = stageFor(refitNodes({ ...plan, isUnlucky: true }));
  const entries: DayEntry[] = [];
  const play = (
    event: EventName,
    act: typeof playStart,
    tried: readonly RehearsedWorkload[],
  ): Promise<void> =>
    act(stage, tried, async (subject, ending) => {
      if (ending === 'stuck' && waitsForDisk(stage.fleetOf(subject)))
        entries.push(await buildDayEntry(stage, subject, event, ending));
    });
  const claiming = stage.plan.subjects.filter(hasClaim);
  await play('start', playStart, claiming);
  stage.startRecording();
  await play(
    'rollout',
    playRollout,
    claiming.filter((each) => stage.isFullyReady(each) && !describeWhyNoRollout(each)),
  );
  return entries;
}

export async function buildDayEntry(
  stage: RehearsalStage,
  subject: RehearsedWorkload,
  event: EventName,
  ending: EventOutcome,
): Promise<DayEntry> {
  const cause = ending === 'ok' ? undefined : await stage.causeOf(subject);
  const played: PlayedEvent = { stage, subject, event, ending, cause, snapshots: stage.snapshotsOf(subject) };
  const mainFault = findFault(played);
  const unknown = mainFault && describeUnknownFactor(played, mainFault);
  const warning = mainFault && unknown ? [asWarning(mainFault, unknown)] : [];
  const doubt = unknown ?? describeDoubt(played);
  const sentence = doubt ? `We can't tell. ${doubt}` : describeOutcome(played);
  const faults = [
    ...(doubt ? warning : [mainFault && withNodeCount(played, mainFault), findSideFault(played)]),
    findUnnoticedFault(played),
    ...findMismatchWarnings(played),
  ].flatMap((fault) => fault ?? []);
  const shots = buildShots(played, sentence, faults[0]);
  const result = { event, ending: doubt ? null : played.ending, sentence, shots };
  return { key: subject.key, result, observed: ending, faults };
}

/**
 * Explains why an outcome may only be due to the stand-ins that replace the real containers, or returns
 * undefined.
 */
function describeDoubt(played: PlayedEvent): string | undefined {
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
  const hasRequests = played.snapshots[0]?.fleet.pods.some(({ requests }) => requests);
  return hasUnknownHook &&
    stopsServer &&
    hasRequests &&
    severityOf(played.ending) <= severityOf('loses-requests')
    ? "It depends on your preStop hook, which we can't run."
    : undefined;
}

/**
 * Whether requests failed only because the stand-in app passes an `exec` probe before it listens. The real
 * app may not.
 */
const trustsCommandProbe = ({ subject, ending, snapshots }: PlayedEvent): boolean =>
  (ending === 'outage' || ending === 'loses-requests') &&
  subject.containers.some(
    ({ container }) => container.readinessProbe?.exec || container.startupProbe?.exec,
  ) &&
  microsWhile(snapshots, hasEarlyPod) > 0 &&
  microsWhile(snapshots, hasOutage) === 0;
