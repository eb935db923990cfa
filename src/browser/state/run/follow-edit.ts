/**
 * Finds out how an edit to one step's program affects the later steps. It replays the edited and the original
 * program, lets both clusters keep running, and compares what happens to the Pod.
 */

import { except } from '../../../explain/change/later-steps/difference.ts';
import {
  compareLives,
  type EditSummary,
  hasStarted,
} from '../../../explain/change/later-steps/edit-summary.ts';
import { findCounterpart, findFollowedPod } from '../../../explain/change/later-steps/followed-pod.ts';
import { listPodFates } from '../../../explain/change/later-steps/pod-fates.ts';
import { hasSameFate, type PodFate } from '../../../explain/change/later-steps/verdict.ts';
import { type ContinuedRun, type PodLife, readPodLife } from '../../../explain/questions/pod-life.ts';
import { choosePod } from '../../../explain/questions/pod-manifests.ts';
import type { Run } from '../../../explain/questions/run.ts';
import { stepNumber } from '../../../explain/step-number.ts';
import { needsNode } from '../../../runtime/needs-node.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { runContinued, withContinuation } from './continued-run.ts';
import type { Ticket } from './run-service.ts';
import type { Runner } from './runner.ts';

export interface Edit {
  /** The number of the step whose program was edited. */
  readonly step: number;
  readonly program: Program;
  readonly original: Program;
  /** The edited program's run, as the page shows it. */
  readonly run: Run;
  /** The Pod or command that the step's picture draws. */
  readonly subject: string;
  /** What the reader has picked, which may be a Pod that's only created after the program has ended. */
  readonly picked?: string | undefined;
}

export interface FollowedRun {
  /** The card's program, wrapped by `withContinuation` so that its cluster keeps running afterward. */
  readonly program: Program;
  readonly life: PodLife;
}

export interface FollowedEdit extends EditSummary {
  readonly edited: FollowedRun;
  readonly original: FollowedRun;
  readonly pods: readonly PodFate[];
  /** Whether to draw this step from the replay, because the card's picture has another Pod, or ends too early. */
  readonly replacesSubject: boolean;
  /** Whether the verdict is beside the point: the step draws a command or a request, and the Pod fares as before. */
  readonly isVerdictIdle: boolean;
}

/**
 * The simulated minutes for which most Pods are watched. The original first runs for this long, so that its
 * cached run can usually be reused for the comparison.
 */
const USUAL_MINUTES = 2;

/**
 * Compares an edit with the original. Returns undefined if there's no Pod to follow, or if the replay fails or
 * differs from the edit's run.
 */
export async function followEdit(
  edit: Edit,
  runner: Runner,
  ticket: Ticket,
): Promise<FollowedEdit | undefined> {
  const runOriginal = (program: Program): Promise<ContinuedRun | undefined> =>
    runContinued(program, runner, ticket);
  if (needsNode(edit.program.files)) return undefined;
  const usual = await runOriginal(withContinuation(edit.original, { minutes: USUAL_MINUTES }));
  const drawn = usual && findFollowedPod(edit.run, edit.subject, usual);
  if (!drawn) return undefined;

  // Only the replays send the request. The page also runs the edited program, and shows its output and trace.
  const replay = (pod: string): Promise<ContinuedRun | undefined> =>
    runContinued(withContinuation(edit.program, { pod, endsWithRequest: true }), runner, ticket);
  const first = await replay(drawn);
  if (!first || !startsWith(first, edit.run)) return undefined;
  // Follow a Pod that the edit has left stuck, and nginx before others. Most programs end before that shows.
  const [fates, usualFates] = [listPodFates(first), listPodFates(usual)];
  const stuck = except(listStuckPods(fates), listStuckPods(usualFates));
  const picked = fates.find(({ key }) => key === edit.picked)?.key;
  const pod = picked ?? choosePod(stuck, '') ?? drawn;
  const run = pod === drawn ? first : await replay(pod);
  if (!run) return undefined;
  const pods = run.outcome.minutes === first.outcome.minutes ? fates : listPodFates(run);

  const originalProgram = withContinuation(edit.original, { minutes: run.outcome.minutes });
  const originalRun = await runOriginal(originalProgram);
  if (!originalRun) return undefined;
  const edited = readPodLife(run, pod);
  const original = readPodLife(originalRun, findCounterpart(originalRun, pod));
  return {
    ...compareLives(edited, original, edit.step, pods),
    pods,
    replacesSubject:
      // Earlier steps draw a command or a request.
      edit.step >= stepNumber('mutating-admission') &&
      (pod !== drawn || (pods.length > 1 && endsEarly(edit, edited))),
    edited: { program: withContinuation(edit.program, { pod }), life: edited },
    original: { program: originalProgram, life: original },
    isVerdictIdle: edit.subject !== pod && pods.length === usualFates.length && hasSameFate(edited, original),
  };
}

/** Whether the program ended before the Pod got through the edited step, as when it only waits for nginx. */
function endsEarly({ run, step }: Edit, life: PodLife): boolean {
  const early = readPodLife(run, life.key);
  if (step >= stepNumber('sync-pod')) return hasStarted(early) !== hasStarted(life);
  return step >= stepNumber('filter') && early.cycle?.selected?.id !== life.cycle?.selected?.id;
}

const listStuckPods = (pods: readonly PodFate[]): string[] =>
  pods.flatMap(({ key, state }) => (state === 'stuck' ? key : []));

/** Whether a replay repeats a run. It may not, for example if the program reads the real clock. */
const startsWith = (replay: Run, { events }: Run): boolean =>
  events.every((event, index) => JSON.stringify(event) === JSON.stringify(replay.events[index]));
