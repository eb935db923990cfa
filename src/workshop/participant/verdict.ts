/** How a card's program did on its goal or exercise. A submission carries this, so the instructor sees who's stuck on what. */
import { effect, type ReadonlySignal } from '@preact/signals';
import type { CloseUp } from '../../browser/pictures/close-ups/close-up.ts';
import { loadCloseUpOf } from '../../browser/pictures/close-ups/load-close-up.ts';
import { meetsGoal, sceneOf } from '../../browser/pictures/close-ups/scene.ts';
import { firstError, type PageRun } from '../../browser/state/run/run.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { isStepProgram } from '../../browser/widgets/cell/source.ts';
import type { TaskVerdict } from '../../explain/exercise/task-verdict.ts';
import { goalKey } from '../../explain/progress-keys.ts';
import { needsNode } from '../../runtime/needs-node.ts';
import type { Practice } from './practice.ts';

/** The days of a large cluster take longer than anyone waits for a button. */
const WAIT_MS_MAX = 10_000;

const inTime = <T>(work: Promise<T>): Promise<T | undefined> =>
  Promise.race([work, new Promise<undefined>((done) => setTimeout(done, WAIT_MS_MAX))]);

/**
 * Calls `send` with the verdict. If that takes long, the code goes out first, and `send` is called again when the verdict
 * arrives, provided that `isWanted`.
 */
export async function sendWithVerdict<Sent>(
  judging: Promise<TaskVerdict>,
  send: (verdict: TaskVerdict) => Promise<Sent>,
  isWanted: (sent: Sent) => boolean,
): Promise<Sent> {
  // The code is worth sending even if it can't be judged.
  const judged = judging.catch(() => ({ task: '', verdict: '' }));
  const verdict = await inTime(judged);
  const sent = await send(
    verdict ?? { task: '', verdict: 'The program was still running when it was sent.' },
  );
  if (!verdict) void judged.then((late) => (isWanted(sent) ? send(late) : undefined));
  return sent;
}

/** A card counts as running until its exercise has been checked, and while a newer run replaces an older one. */
async function runEnded({ runs }: Cell): Promise<void> {
  let stop: (() => void) | undefined;
  await new Promise<void>((resolve) => {
    stop = effect(() => void (runs.running.value || resolve()));
  });
  stop?.();
}

/** It runs the card's `text` first, if that hasn't happened yet. The server adds the card's task where this names none. */
export async function verdictOf(
  cell: Cell,
  text: string,
  ownRun: ReadonlySignal<PageRun | undefined>,
  practice?: Practice,
): Promise<TaskVerdict> {
  const checked = await cell.extensions.get('lastVerdict')?.();
  if (checked) return checked;
  const ofThisText = (): PageRun | undefined =>
    ownRun.peek()?.cell?.code === text ? ownRun.peek() : undefined;
  await runEnded(cell);
  if (!ofThisText() && !cell.origin.peek().waitsForRun && !needsNode(cell.program.files))
    await cell.run({ trigger: 'typing' });
  await runEnded(cell);
  const run = ofThisText();
  if (!run) return { task: '', verdict: 'The program hasn’t run to its end.' };
  if (practice)
    return {
      task: '',
      verdict: errorIn(run) ?? (await practice.verdictOn(text)) ?? 'It has no bill yet.',
    };
  if (isStepProgram(cell.source)) {
    const step = document.getElementById('picture')?.dataset['closeUp'] ?? '';
    const closeUp = await loadCloseUpOf(cell.source.key);
    if (closeUp) return goalVerdict(step, closeUp, run);
  }
  const checks = run.status === 'done' ? cell.runs.checks.peek() : [];
  const failed = checks.find(({ passed }) => !passed);
  if (checks.length > 0 && !failed) return { task: '', verdict: 'Solved.' };
  return { task: '', verdict: errorIn(run) ?? failed?.words ?? 'The program runs without an error.' };
}

/** It's about the last goal that the run meets or nearly meets. */
export function goalVerdict(step: string, closeUp: CloseUp, run: PageRun): TaskVerdict {
  const scene = sceneOf(closeUp, run, undefined, undefined, true);
  for (const [index, goal] of [...closeUp.goals.entries()].reverse()) {
    const task = goalKey(step, goal.number ?? index + 1);
    if (meetsGoal(goal, scene))
      return { task, verdict: errorIn(run) ?? `Reached goal ${goal.number ?? index + 1}.` };
    const hint = scene.facts === undefined ? undefined : goal.hint?.(scene.facts);
    if (hint) return { task, verdict: errorIn(run) ?? withoutDays(hint) };
  }
  return { task: '', verdict: errorIn(run) ?? 'Not close to a goal yet.' };
}

/** Removes the day numbers from a scheduling goal's hint, so that plugins with the same problem get the same verdict. */
const withoutDays = (hint: string): string =>
  hint.replace(/^\d+ of \d+ days meets? the goal\. On day \d+,/, 'On a busy day,');

/** Without its line, so that the same mistake has the same words for everyone. */
function errorIn(run: PageRun): string | undefined {
  const error = firstError(run);
  return error && `Error: ${error.message}`;
}
