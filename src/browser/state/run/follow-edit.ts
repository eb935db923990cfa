/**
 * Finds out how an edit to one step's program affects the later steps. It replays the edited and the original
 * program, lets both clusters keep running, and compares what happens to the Pod.
 */

import { compareLives, type EditSummary } from '../../../explain/change/later-steps/edit-summary.ts';
import { findCounterpart, findFollowedPod } from '../../../explain/change/later-steps/followed-pod.ts';
import { hasSameFate } from '../../../explain/change/later-steps/verdict.ts';
import { type ContinuedRun, type PodLife, readPodLife } from '../../../explain/questions/pod-life.ts';
import type { Run } from '../../../explain/questions/run.ts';
import { needsNode } from '../../../runtime/needs-node.ts';
import type { CellRuntime, Program } from '../../../runtime/protocol.ts';
import { runContinued, withContinuation } from './continued-run.ts';
import type { Ticket } from './run-service.ts';

export interface Edit {
  /** The number of the step whose program was edited. */
  readonly step: number;
  readonly program: Program;
  readonly original: Program;
  /** The edited program's run, as the page shows it. */
  readonly run: Run;
  /** The Pod or command that the step's picture draws. */
  readonly subject: string;
}

export interface FollowedRun {
  /** The card's program, wrapped by `withContinuation` so that its cluster keeps running afterward. */
  readonly program: Program;
  readonly life: PodLife;
}

export interface FollowedEdit extends EditSummary {
  readonly edited: FollowedRun;
  readonly original: FollowedRun;
  /** Whether the verdict is beside the point: the step draws a command or a request, and the Pod fares as before. */
  readonly isVerdictIdle: boolean;
}

/**
 * The simulated minutes for which most Pods are watched. The original first runs for this long, so that its
 * cached run can usually be reused for the comparison.
 */
const USUAL_MINUTES = 2;

/** Caches the original's runs, by their program as JSON. */
const originals = new Map<string, ContinuedRun>();

/**
 * Compares an edit with the original. Returns undefined if there's no Pod to follow, or if the replay fails or
 * differs from the edit's run.
 * @param sandbox a sandbox that the card doesn't use, so that a replay never holds up the card's next run
 */
export async function followEdit(
  edit: Edit,
  sandbox: CellRuntime,
  ticket: Ticket,
): Promise<FollowedEdit | undefined> {
  const runOriginal = async (program: Program): Promise<ContinuedRun | undefined> => {
    const key = JSON.stringify(program);
    const run = originals.get(key) ?? (await runContinued(program, sandbox, ticket));
    if (run) originals.set(key, run);
    return run;
  };
  if (needsNode(edit.program.files)) return undefined;
  const usual = await runOriginal(withContinuation(edit.original, { minutes: USUAL_MINUTES }));
  const pod = usual && findFollowedPod(edit.run, edit.subject, usual);
  if (!pod) return undefined;

  const program = withContinuation(edit.program, { pod });
  // Only this replay sends the request. The page also runs `program`, and shows its output and trace.
  const withRequest = withContinuation(edit.program, { pod, endsWithRequest: true });
  const run = await runContinued(withRequest, sandbox, ticket);
  if (!run || !startsWith(run, edit.run)) return undefined;

  const originalProgram = withContinuation(edit.original, { minutes: run.outcome.minutes });
  const originalRun = await runOriginal(originalProgram);
  if (!originalRun) return undefined;
  const edited = readPodLife(run, pod);
  const original = readPodLife(originalRun, findCounterpart(originalRun, pod));
  return {
    ...compareLives(edited, original, edit.step),
    edited: { program, life: edited },
    original: { program: originalProgram, life: original },
    isVerdictIdle: edit.subject !== pod && hasSameFate(edited, original),
  };
}

/** Whether a replay repeats a run. It may not, for example if the program reads the real clock. */
const startsWith = (replay: Run, { events }: Run): boolean =>
  events.every((event, index) => JSON.stringify(event) === JSON.stringify(replay.events[index]));
