/**
 * Computes a submission's verdict: a sentence on how the program did on its goal or exercise. It shows the
 * instructor who's stuck on what.
 */
import { effect, type ReadonlySignal } from '@preact/signals';
import type { CloseUp } from '../../browser/pictures/close-ups/close-up.ts';
import { loadCloseUpOf } from '../../browser/pictures/close-ups/load-close-up.ts';
import { buildScene, meetsGoal } from '../../browser/pictures/close-ups/scene.ts';
import { throwIfNotRun, wasNotRun } from '../../browser/state/run/outcome.ts';
import { firstError, type PageRun } from '../../browser/state/run/run.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import type { ChapterState } from '../../browser/widgets/cell/extensions.ts';
import { fileNameOf, isStepProgram } from '../../browser/widgets/cell/source.ts';
import type { TaskVerdict } from '../../explain/exercise/task-verdict.ts';
import { chapterTaskKey, goalKey } from '../../explain/progress-keys.ts';
import { NOT_JUDGED, tickedRulesOf } from '../../explain/step-rules.ts';
import { needsNode } from '../../runtime/needs-node.ts';
import { PENDING_VERDICT } from '../protocol/saved-ranking.ts';
import { isPassing, type SubmissionPurpose } from '../protocol/shared-code.ts';
import type { Practice } from './practice.ts';

/**
 * How long to wait for a verdict before sending the code without it. A large cluster can take much longer.
 */
const WAIT_MS_MAX = 10_000;

const withTimeout = <T>(work: Promise<T>): Promise<T | undefined> =>
  Promise.race([work, new Promise<undefined>((done) => setTimeout(done, WAIT_MS_MAX))]);

/**
 * Calls `send` with the verdict. If the verdict takes too long, sends a placeholder first, and the real one
 * later if `shouldResend` returns true.
 */
export async function sendWithVerdict<Sent>(
  pendingVerdict: Promise<TaskVerdict>,
  send: (verdict: TaskVerdict) => Promise<Sent>,
  shouldResend: (sent: Sent) => boolean,
): Promise<Sent> {
  // The code is worth sending even if it can't be judged.
  const judged = pendingVerdict.catch(() => ({ task: '', verdict: '' }));
  const verdict = await withTimeout(judged);
  const sent = await send(verdict ?? { task: '', verdict: PENDING_VERDICT });
  if (!verdict) void judged.then((late) => (shouldResend(sent) ? send(late) : undefined));
  return sent;
}

/**
 * Computes the verdict for a contest entry, however long its runs take. Resolves to undefined if the plugin
 * lacks a bill. Such a plugin mustn't be sent, because it would replace an entry that works.
 */
export async function computeEntryVerdict(
  cell: Cell,
  text: string,
  ownRun: ReadonlySignal<PageRun | undefined>,
  practice: Practice,
): Promise<TaskVerdict | undefined> {
  const verdict = await computeVerdict(cell, text, ownRun, practice).catch(() => undefined);
  return practice.hasAllBills(text) ? verdict : undefined;
}

/**
 * Waits until the card stops running. That includes checking its exercise, and any run that replaces this
 * one.
 */
async function waitUntilIdle({ runs, extensions }: Cell): Promise<void> {
  let stop: (() => void) | undefined;
  await new Promise<void>((resolve) => {
    stop = effect(
      () => void (runs.running.value || extensions.get('chapterState')?.().isPending || resolve()),
    );
  });
  stop?.();
}

/** Decides which of a chapter's tasks a verdict is about. */
export interface VerdictFocus {
  /** The ID of the task that the room is working on. */
  readonly assigned?: string | undefined;
  /** A request for help is about a task that isn't done yet, and an answer is about one that is. */
  readonly purpose?: SubmissionPurpose;
}

/**
 * Computes the verdict for a card's `text`, and runs the card first if needed. If the result's `task` is
 * empty, the server fills in the card's default task. Rejects if we couldn't run the program.
 */
export async function computeVerdict(
  cell: Cell,
  text: string,
  ownRun: ReadonlySignal<PageRun | undefined>,
  practice?: Practice,
  focus: VerdictFocus = {},
): Promise<TaskVerdict> {
  const checked = await cell.extensions.get('lastVerdict')?.();
  if (checked) return checked;
  const matchingRun = (): PageRun | undefined =>
    ownRun.peek()?.cell?.code === text ? ownRun.peek() : undefined;
  await waitUntilIdle(cell);
  const needsRun = !matchingRun() || wasNotRun(matchingRun());
  if (needsRun && !cell.origin.peek().waitsForRun && !needsNode(cell.program.files))
    await cell.run({ purpose: 'typing' });
  await waitUntilIdle(cell);
  const run = matchingRun();
  if (run) throwIfNotRun(run);
  const chapterState = cell.extensions.get('chapterState')?.();
  if (chapterState && (run || chapterState.brokenFile))
    return computeChapterVerdict(chapterState, focus, run);
  if (!run) return { task: '', verdict: 'The program hasn’t run to its end.' };
  if (practice)
    return {
      task: '',
      verdict: describeError(run) ?? (await practice.describeVerdict(text)) ?? 'It has no bill yet.',
    };
  if (tickedRulesOf(cell.source.key, text).length > 0)
    return { task: '', verdict: describeError(run) ?? NOT_JUDGED };
  if (isStepProgram(cell.source)) {
    const step = document.getElementById('picture')?.dataset['closeUp'] ?? '';
    const closeUp = await loadCloseUpOf(cell.source.key);
    if (closeUp) return computeGoalVerdict(step, closeUp, run);
  }
  const checks = run.status === 'done' ? cell.runs.checks.peek() : [];
  const failed = checks.find(({ passed }) => !passed);
  if (checks.length > 0 && !failed) return { task: '', verdict: 'Solved.' };
  return { task: '', verdict: describeError(run) ?? failed?.words ?? 'The program runs without an error.' };
}

/** Returns the key of the task that a card's text solves, `''` for the card's default task, or null. */
export async function findSolvedTask(
  cell: Cell,
  ownRun: ReadonlySignal<PageRun | undefined>,
): Promise<string | null> {
  const judged = await withTimeout(computeVerdict(cell, cell.text.peek(), ownRun).catch(() => undefined));
  return judged && isPassing(judged.verdict) ? judged.task : null;
}

export function computeChapterVerdict(
  { done, open, describeProblem, brokenFile }: ChapterState,
  { assigned, purpose }: VerdictFocus,
  run?: PageRun,
): TaskVerdict {
  const solved = done.toReversed();
  const preferred = purpose === 'help' ? open : solved;
  const ids = preferred.length > 0 ? preferred : [...open, ...solved];
  const id = ids.find((each) => each === assigned) ?? ids[0] ?? '';
  const task = chapterTaskKey(id);
  const { file, line, message = '' } = firstError(run) ?? {};
  const error = file && line ? `${fileNameOf(file)}, line ${line}: ${message}` : message;
  if (brokenFile) return { task, verdict: `Their ${brokenFile} breaks this chapter. ${error}`.trim() };
  return {
    task,
    verdict: error || (done.includes(id) ? 'Solved.' : describeProblem(id).replaceAll('`', '')),
  };
}

/** Returns the verdict for the last of a step's goals that the run meets or nearly meets. */
export function computeGoalVerdict(step: string, closeUp: CloseUp, run: PageRun): TaskVerdict {
  const scene = buildScene(closeUp, run, undefined, undefined, true);
  for (const [index, goal] of [...closeUp.goals.entries()].reverse()) {
    const task = goalKey(step, goal.number ?? index + 1);
    if (meetsGoal(goal, scene))
      return { task, verdict: describeError(run) ?? `Reached goal ${goal.number ?? index + 1}.` };
    const hint = scene.facts === undefined ? undefined : goal.hint?.(scene.facts);
    if (hint) return { task, verdict: describeError(run) ?? withoutDays(hint) };
  }
  return { task: '', verdict: describeError(run) ?? 'Not close to a goal yet.' };
}

/** Removes the day numbers from a scheduling goal's hint, so that plugins with the same problem get the same verdict. */
const withoutDays = (hint: string): string =>
  hint.replace(/^\d+ of \d+ days meets? the goal\. On day \d+,/, 'On a busy day,');

/**
 * Describes a run's first error. Omits the line number, so that the same mistake gives everyone the same
 * verdict.
 */
function describeError(run: PageRun): string | undefined {
  const error = firstError(run);
  return error && `Error: ${error.message}`;
}
