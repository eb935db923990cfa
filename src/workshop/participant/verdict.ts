/** Computes a submission's verdict from its card's tasks. It shows the instructor who's stuck on what. */

import { effect } from '@preact/signals';
import { outcomeOf, throwIfNotRun, wasNotRun } from '../../browser/state/run/outcome.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import type { TaskVerdict } from '../../explain/exercise/task-verdict.ts';
import { type TaskStatus, UNFINISHED, WARM_UP } from '../../explain/task-status.ts';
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
  practice: Practice,
): Promise<TaskVerdict | undefined> {
  const verdict = await computeVerdict(cell, text, practice).catch(() => undefined);
  return practice.hasAllBills(text) ? verdict : undefined;
}

/** Waits until the card has run and judged its files, or those that replace them. */
const waitUntilJudged = ({ tasks }: Cell): Promise<void> =>
  new Promise((resolve) =>
    effect(function () {
      if (tasks.isPending.value) return;
      resolve();
      this.dispose();
    }),
  );

/** Decides which of a card's tasks a verdict is about. */
export interface VerdictFocus {
  /** The keys of the tasks to prefer: the one that the room is working on, and then the one that the card shows. */
  readonly preferred?: readonly (string | undefined)[];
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
  practice?: Practice,
  focus: VerdictFocus = {},
): Promise<TaskVerdict> {
  const { state, tasks, origin } = cell;
  const readResult = () => (state.resultRun.peek()?.cell?.code === text ? state.result.peek() : undefined);
  await waitUntilJudged(cell);
  const needsRun = !readResult() || wasNotRun(readResult());
  if (needsRun && !origin.peek().waitsForRun && !needsNode(cell.program.files))
    await cell.run({ purpose: 'typing' });
  await waitUntilJudged(cell);
  const result = readResult();
  if (!result) return { task: '', verdict: UNFINISHED };
  throwIfNotRun(result);
  const outcome = outcomeOf(result);
  const error = outcome.kind === 'failed' ? `Error: ${outcome.error.message}` : undefined;
  if (result.isUnfinished && !error && (practice || tasks.all.peek().length === 0))
    return { task: '', verdict: UNFINISHED };
  if (practice)
    return { task: '', verdict: error ?? (await practice.describeVerdict(text)) ?? 'It has no bill yet.' };
  const preferred = [...(focus.preferred ?? []), tasks.focus];
  return (
    chooseVerdict(tasks.all.peek(), { ...focus, preferred }) ?? {
      task: '',
      verdict: error ?? 'The program runs without an error.',
    }
  );
}

/** Returns the key of the task that a card's text solves, or null. */
export async function findSolvedTask(cell: Cell): Promise<string | null> {
  const judged = await withTimeout(computeVerdict(cell, cell.text.peek()).catch(() => undefined));
  return judged && isPassing(judged.verdict) ? judged.task : null;
}

/** Words the status of the task that a submission is most likely about. */
export function chooseVerdict(
  statuses: readonly TaskStatus[],
  { preferred = [], purpose }: VerdictFocus = {},
): TaskVerdict | undefined {
  const all = statuses.filter(({ key }) => key !== WARM_UP);
  const done = all.filter(({ state }) => state === 'done').toReversed();
  const open = all.filter(({ state }) => state !== 'done');
  const tasks = (purpose === 'help' ? [open, done] : [done, open]).find(({ length }) => length > 0) ?? [];
  const task =
    preferred.map((key) => tasks.find((each) => each.key === key)).find(Boolean) ??
    tasks.findLast(({ state }) => state === 'near miss') ??
    tasks[0];
  if (!task) return undefined;
  return {
    task: task.key,
    verdict: task.state === 'done' ? 'Solved.' : withoutDays(task.sentence).replaceAll('`', ''),
  };
}

/** Removes the day numbers from a scheduling goal's hint, so that plugins with the same problem get the same verdict. */
const withoutDays = (hint: string): string =>
  hint.replace(/^\d+ of \d+ days meets? the goal\. On day \d+,/, 'On a busy day,');
