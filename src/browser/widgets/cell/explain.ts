/**
 * Finds the facts for a card's feedback on a run: its status, mistakes, exercise checks, and comparison with
 * the original program.
 */

import { formatList } from '@one-pod/simulator/display/listed.ts';
import { signal } from '@preact/signals';
import type { TraceEvent } from '#engine';
import type { Check } from '../../../explain/exercise/checks.ts';
import { readCalls } from '../../../explain/questions/calls.ts';
import { hasBrokenYaml } from '../../../explain/questions/half-typed.ts';
import { ofKind } from '../../../explain/questions/run.ts';
import { isYaml, namesFile } from '../../../runtime/card-text.ts';
import { load } from '../../base/loading/load.ts';
import type { CardResultData } from '../../state/run/card-result.ts';
import { outcomeOf, wasNotRun } from '../../state/run/outcome.ts';
import { firstError, isCurrent, longerMsOf, type PageRun } from '../../state/run/run.ts';
import { saveRun } from '../../state/saved-work/last-runs.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import type { Cell } from './cell.ts';
import type { CardStatus } from './notices.tsx';
import { tabsOf } from './source.ts';

/**
 * The longest output that's saved, in characters of JSON. More would use more storage than all of a reader's
 * code.
 */
const SAVED_OUTPUT_MAX = 100_000;

type EditedResult = typeof import('./edited-result.ts');

/** The lazy-loaded edited-result.ts module, or undefined until it has loaded. */
export const editedResult = signal<EditedResult | undefined>(undefined);

export const loadEditedResult = async (): Promise<EditedResult> =>
  (editedResult.value ??= await import('./edited-result.ts'));

/** Loads what `showResult` needs to explain this run. */
export async function prepareResult(run: PageRun): Promise<void> {
  if (!wasNotRun(run) && (run.cell?.original || firstError(run))) await load('the output', loadEditedResult);
}

export const loadComparison = () => import('../../../explain/change/change-summary.ts');

export const checksOf = async (file: string): Promise<Check> =>
  (await import('../../../explain/exercise/checks.ts')).loadCheck(file);

const isComparable = ({ cell }: PageRun, { kind }: Cell): boolean => !!cell?.original && !kind.comparison;

export function statusOf(run: PageRun, byReader: boolean): CardStatus {
  const { status, cell, from, outputs } = run;
  if (status === 'stopped')
    return { text: byReader ? 'Stopped' : 'Stopped because you ran another program', tone: 'failed' };
  if (wasNotRun(run)) return { text: 'Didn’t run', tone: 'failed' };
  if (status === 'failed')
    return { text: longerMsOf(run) ? 'Took too long' : 'Stopped with an error', tone: 'failed' };
  if (cell?.original && (outputs.some(({ kind }) => kind === 'error') || hasBrokenYaml(run.events)))
    return { text: 'Ran into an error', tone: 'failed', leadsToRuntime: true };
  const words = cell?.original ? `Ran with your change${from ? ` from event ${from} on` : ''}` : 'Ran';
  return { text: words, tone: 'done', leadsToRuntime: true };
}

export function showResult(cell: Cell, run: PageRun): void {
  const wasAskedFor = run.purpose === 'button';
  const { id, exitCode = 0, swapped } = run;
  const code = run.cell?.code ?? '';
  if (wasNotRun(run)) {
    const outputs = run.outputs.filter((output) => output.kind === 'error' && output.error.failure);
    return cell.state.showResult({ code, outputs: outputs.slice(0, 1), run: id, wasAskedFor }, run);
  }
  const edited = editedResult.peek();
  const { outputs = run.outputs, ...mistakes } = edited?.explainMistakes(cell, code, run, cell.places) ?? {};
  const hasCluster = cell.state.shown.peek()?.id === id;
  const isCompared = wasAskedFor && hasCluster && isComparable(run, cell);
  const hasError = outputs.some(({ kind }) => kind === 'error');
  if (hasError) cell.playback.revealCalls();
  if (hasCluster || !hasError) {
    cell.playback.setCalls(readCalls(run), code);
    cell.playback.setCalledRun({ id, code, isCutShort: run.status === 'stopped' || !!longerMsOf(run) });
  }
  cell.state.showResult(
    {
      code,
      outputs: run.purpose === 'typing' && hasError ? firstErrorAndLogs(outputs) : outputs,
      run: id,
      wasAskedFor,
      isUnfinished: run.status !== 'done',
      hasBrokenYaml: hasBrokenYaml(run.events),
      note: describeSwapped(swapped),
    },
    run,
  );
  cell.state.addFacts(id, {
    ...mistakes,
    ...(!hasError && edited?.markOutput(cell, run)),
    authored: edited?.findAuthoredSentence(cell, run),
    comparison: isCompared ? 'pending' : undefined,
  });
  const isOwnEdit =
    run.purpose !== 'control' && code !== cell.source.original && !isForeign(cell.origin.peek());
  const isWorthSaving = isOwnEdit && JSON.stringify(outputs).length <= SAVED_OUTPUT_MAX;
  if (isWorthSaving) void saveRun({ cell: cell.source.key, at: Date.now(), code, exitCode, outputs });
}

/**
 * Reduces the output of half-typed code to the first error and the logs before it. The error comes first,
 * because only the top of the result may be visible.
 */
function firstErrorAndLogs(outputs: CardResultData['outputs']): CardResultData['outputs'] {
  const at = outputs.findIndex(({ kind }) => kind === 'error');
  return [...outputs.slice(at, at + 1), ...outputs.slice(0, at).filter(({ kind }) => kind === 'log')];
}

export async function revealFailedCall(cell: Cell, run: PageRun): Promise<void> {
  if (run.clusters > 0 && outcomeOf(run).kind === 'failed')
    await editedResult.peek()?.showFailedCall(cell, run);
}

function describeSwapped(names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  if (names.length === 1) return `${names[0]} is your version in this run.`;
  return `${formatList(names, 'and', names.length)} are your versions in this run.`;
}

/** Marks the lines of the card's YAML files that got a warning, or that kubectl rejected. */
export async function markFileProblems(cell: Cell, run: PageRun): Promise<void> {
  const warnings = ofKind(run.events, 'manifest.noted').flatMap(({ data }) =>
    data.isWarning ? { ...data, column: 1 } : [],
  );
  if (warnings.length > 0) cell.state.addFacts(run.id, { problems: warnings });
  const files = Object.entries(tabsOf(cell.source, run.cell?.code ?? '')).filter(([file]) => isYaml(file));
  const commands = files.length > 0 ? ofKind(run.events, 'command.finished') : [];
  const refused = files.flatMap(([file, text]) => {
    const command = commands.find(({ data }) => data.exitCode !== 0 && namesFile(data.line ?? '', file));
    return command ? [{ file, text, stderr: command.data.stderr }] : [];
  });
  if (refused.length === 0) return;
  const { locateKubectlErrors } = await load('the output', () => import('./refused-file.ts'));
  const fileProblems = (await Promise.all(refused.map(locateKubectlErrors))).flat();
  cell.state.addFacts(run.id, {
    problems: [...warnings, ...fileProblems],
    isFileRefused: fileProblems.length > 0,
  });
}

/** Explains why a webhook or a policy failed. */
export async function explainAdmission(cell: Cell, run: PageRun): Promise<void> {
  const hasRule = ofKind(run.events, 'hook.called', 'policy.evaluated').length > 0;
  const mayNeedAdvice = run.events.some(
    ({ kind, data }) => kind === 'hook.queried' || (kind === 'response.sent' && data.status >= 400),
  );
  if (!hasRule || !mayNeedAdvice) return;
  const { adviceForRun } = await load('the output', () => import('../../../explain/admission/advice.ts'));
  cell.state.addFacts(run.id, { admissionAdvice: adviceForRun(run) });
}

/**
 * Runs an exercise's checks, and shows the verdict. Checks only see the trace and the
 * output, never the code.
 */
export async function checkExercise(cell: Cell, run: PageRun): Promise<void> {
  const { check: file } = cell.source;
  if (!file || run.status === 'stopped' || firstError(run)) return;
  const shownRun = cell.state.result.peek()?.run;
  const [check, { describeExerciseResult }] = await load('the exercise’s checks', () =>
    Promise.all([checksOf(file), loadEditedResult()]),
  );
  const results = check(await fetchAllEvents(cell, run), run.outputs);
  if (cell.state.result.peek()?.run !== shownRun) return;
  const isSolved = results.every(({ passed }) => passed);
  cell.showStatus({
    text: isSolved ? 'Solved' : 'Not solved yet',
    tone: isSolved ? 'solved' : 'failed',
    isOfRun: true,
  });
  cell.state.addFacts(run.id, { checks: results, exercise: describeExerciseResult(results) });
}

async function fetchAllEvents({ store }: Cell, { events, kept }: PageRun): Promise<readonly TraceEvent[]> {
  const rest = kept > 0 ? await store.ask({ from: events.length, to: Number.MAX_SAFE_INTEGER }) : undefined;
  return events.concat(rest?.events ?? []);
}

/** Runs the book's program too, and says what the reader's change did. After typing, only a step's card does. */
export function compareWithBook(cell: Cell, run: PageRun): void {
  const { runs, state, store } = cell;
  const wasAskedFor = run.purpose === 'button';
  const showsMarks = (): boolean => state.result.peek()?.lines !== undefined;
  const isWanted = (): boolean => {
    if (!isComparable(run, cell) || store.runOf(state)?.id !== run.id) return false;
    const isTyped = run.purpose === 'typing' && isCurrent(run.cell, cell.text.peek());
    return wasAskedFor || (isTyped && showsMarks() && !state.result.peek()?.authored && run.kept === 0);
  };
  async function compare(): Promise<void> {
    if (!isWanted()) return;
    const [original, summaries] = await Promise.all([
      store.compare(),
      load('the comparison', loadComparison),
    ]);
    if (!isWanted()) return;
    if (!original) {
      if (wasAskedFor) state.addFacts(run.id, { comparison: 'failed' });
      throw new Error('Couldn’t run the program without the reader’s change.');
    }
    const comparison = wasAskedFor
      ? summaries.compareRuns(original, run, showsMarks())
      : { sentence: summaries.summarizeChange(original, run, 'With', true).parts };
    state.addFacts(run.id, { comparison });
  }
  if (isWanted()) void runs.comparison.request({ pauseMs: wasAskedFor ? 0 : undefined, run: compare });
}
