/** What a card says about a run: its bold sentence, an exercise's checks, and the comparison with the book's run. */

import { signal } from '@preact/signals';
import type { TraceEvent } from '#engine';
import type { Check } from '../../../explain/exercise/checks.ts';
import { callsOf } from '../../../explain/questions/calls.ts';
import { hasBrokenYaml, hasErrors } from '../../../explain/questions/half-typed.ts';
import { ofKind } from '../../../explain/questions/run.ts';
import { isWorkbench } from '../../../explain/workbenches.ts';
import { isYaml, namesFile } from '../../../runtime/card-text.ts';
import type { SentencePair } from '../../state/change/sentence.ts';
import { firstError, longerMsOf, type PageRun } from '../../state/run/run.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import type { Cell } from './cell.ts';
import type { Status } from './notices.tsx';
import type { Result } from './runs.ts';
import { tabsOf } from './source.ts';

/** A longer output isn't saved, because it would take more room than all of a reader's texts. */
const SAVED_OUTPUT_MAX = 100_000;

/** After this long without a key, a second run doesn't get in the reader's way. */
const REST_MS = 500;

const COMPARING = ['Comparing with the run without your change…'];

type EditedResult = typeof import('./edited-result.ts');

/** Undefined until it has loaded. */
export const editedResult = signal<EditedResult | undefined>(undefined);

export const loadEditedResult = async (): Promise<EditedResult> =>
  (editedResult.value ??= await import('./edited-result.ts'));

/** Loads what `showResult` needs for this run. */
export async function prepareResult(cell: Cell, run: PageRun): Promise<void> {
  if (run.cell?.original || firstError(run)) await cell.load('the output', loadEditedResult);
}

export const warmComparison = () => import('../../state/change/change-summary.ts');

export const checksOf = async (file: string): Promise<Check> =>
  (await import('../../../explain/exercise/checks.ts')).checksOf(file);

/** A workbench's headline says what the reader's rule did. */
const isComparable = ({ cell }: PageRun, { source }: Cell): boolean =>
  cell?.original !== undefined && !isWorkbench(source.key);

/** How kubectl begins when the API server says no. */
const REJECTED = /^(?:Error from server|The \w+ ".*" is invalid)/m;

export function statusOf(run: PageRun, byReader: boolean): Status {
  const { status, cell, from, outputs } = run;
  if (status === 'stopped')
    return { words: byReader ? 'Stopped' : 'Stopped because you ran another program', tone: 'failed' };
  if (firstError(run)?.failure) return { words: 'Didn’t run', tone: 'failed' };
  if (status === 'failed')
    return { words: longerMsOf(run) ? 'Took too long' : 'Stopped with an error', tone: 'failed' };
  if (cell?.original && (outputs.some(({ kind }) => kind === 'error') || hasBrokenYaml(run.events)))
    return { words: 'Ran into an error', tone: 'failed', leadsToRuntime: true };
  if (cell?.original && !from && outputs.some((output) => 'text' in output && REJECTED.test(output.text)))
    return { words: 'A request was rejected', tone: 'done' };
  const words = cell?.original ? `Ran with your change${from ? ` from event ${from} on` : ''}` : 'Ran';
  return { words, tone: 'done', leadsToRuntime: true };
}

export function showResult(cell: Cell, run: PageRun, wasAskedFor: boolean): void {
  const { id, exitCode = 0, swapped } = run;
  const code = run.cell?.code ?? '';
  const edited = editedResult.peek();
  const {
    outputs = run.outputs,
    advice,
    isConsequence,
  } = edited?.explainMistakes(cell.source, code, run, cell.places) ?? {};
  const shown = cell.store.run.peek();
  const hasCluster = shown?.id === id;
  const isCompared = wasAskedFor && hasCluster && isComparable(run, cell);
  const hasError = outputs.some(({ kind }) => kind === 'error');
  if (hasCluster || !hasError) {
    cell.playback.listCalls(callsOf(run), code);
    cell.playback.offerCallsOf({ id, code, isCutShort: run.status === 'stopped' || !!longerMsOf(run) });
  }
  cell.runs.showResult({
    code,
    outputs: run.trigger === 'typing' && hasError ? firstErrorAndLogs(outputs) : outputs,
    run: id,
    advice,
    isConsequence,
    wasAskedFor,
    sentence: edited?.writtenSentence(cell, run),
    ...(!hasError && edited?.markOutput(cell, run)),
    // The real sentence takes this line's place, so nothing below it moves.
    ...(isCompared && { comparison: { sentence: COMPARING, isPending: true } }),
    note:
      (hasError || hasBrokenYaml(run.events)) && !hasCluster && !cell.source.driver
        ? stillShownWords(shown)
        : swappedWords(swapped),
  });
  const isOwnEdit =
    run.trigger !== 'control' && code !== cell.source.original && !isForeign(cell.origin.peek());
  const isWorthSaving = isOwnEdit && JSON.stringify(outputs).length <= SAVED_OUTPUT_MAX;
  if (isWorthSaving && cell.draft.isOpen)
    void cell
      .keep()
      .then((work) => work?.keepRun({ cell: cell.source.key, at: Date.now(), code, exitCode, outputs }))
      .catch(console.warn);
}

export function stillShownWords(shown: PageRun | undefined): string {
  if (shown && hasErrors(shown)) return 'kubectl still shows an earlier run, which also had an error.';
  return `The picture and kubectl still show ${shown ? 'your last run that worked' : 'the book’s program'}.`;
}

/** One error is enough for a line that's half typed. It comes first, because only the result's start may be in view. */
function firstErrorAndLogs(outputs: Result['outputs']): Result['outputs'] {
  const at = outputs.findIndex(({ kind }) => kind === 'error');
  return [...outputs.slice(at, at + 1), ...outputs.slice(0, at).filter(({ kind }) => kind === 'log')];
}

export async function findFailedCall(cell: Cell, run: PageRun): Promise<void> {
  if (run.clusters > 0 && firstError(run)) await editedResult.peek()?.showFailedCall(cell, run);
}

function swappedWords(names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  if (names.length === 1) return `${names[0]} is your version in this run.`;
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)} are your versions in this run.`;
}

/** Changes the card's result, unless another run has replaced it. */
function revise(cell: Cell, run: number | undefined, change: (result: Result) => Partial<Result>): void {
  const result = cell.runs.result.peek();
  if (result && result.run === run) cell.runs.showResult({ ...result, ...change(result) });
}

/** If kubectl refused one of the card's YAML files, this finds the line. */
export async function markFileProblems(cell: Cell, run: PageRun): Promise<void> {
  const files = Object.entries(tabsOf(cell.source, run.cell?.code ?? '')).filter(([file]) => isYaml(file));
  const commands = files.length > 0 ? ofKind(run.events, 'command.finished') : [];
  const refused = files.flatMap(([file, text]) => {
    const command = commands.find(({ data }) => data.exitCode !== 0 && namesFile(data.line ?? '', file));
    return command ? [{ file, text, stderr: command.data.stderr }] : [];
  });
  if (refused.length === 0) return;
  const { problemsIn } = await import('./refused-file.ts');
  const found = (await Promise.all(refused.map(problemsIn))).flat();
  revise(cell, run.id, ({ problems = [] }) => ({ problems: [...problems, ...found] }));
}

/** Marks the warnings about a policy on their lines, and explains why a webhook or a policy failed. */
export async function explainAdmission(cell: Cell, run: PageRun): Promise<void> {
  const warnings = ofKind(run.events, 'manifest.noted').flatMap(({ data }) =>
    data.isWarning ? { ...data, column: 1 } : [],
  );
  if (warnings.length > 0)
    revise(cell, run.id, ({ problems = [] }) => ({ problems: [...problems, ...warnings] }));
  const hasRule = ofKind(run.events, 'hook.called', 'policy.evaluated').length > 0;
  const hasTrouble = run.events.some(
    ({ kind, data }) => kind === 'hook.queried' || (kind === 'response.sent' && data.status >= 400),
  );
  if (!hasRule || !hasTrouble) return;
  const found = (await import('../../../explain/admission/advice.ts')).adviceForRun(run);
  revise(cell, run.id, ({ advice = found }) => ({ advice }));
}

/** An exercise's checks look at what happened, never at the text. */
export async function checkExercise(cell: Cell, run: PageRun): Promise<void> {
  const { check: file } = cell.source;
  if (!file || run.status === 'stopped' || run.outputs.some(({ kind }) => kind === 'error')) {
    cell.runs.showChecks([]);
    return;
  }
  const shownRun = cell.runs.result.peek()?.run;
  const loaded = await cell.load('the exercise’s checks', () =>
    Promise.all([checksOf(file), loadEditedResult()]),
  );
  if (!loaded) return;
  const [check, { exerciseSentence, saveSolved }] = loaded;
  const results = check(await allEvents(cell, run), run.outputs);
  if (cell.runs.result.peek()?.run !== shownRun) return;
  const isSolved = results.every(({ passed }) => passed);
  cell.runs.showChecks(results);
  cell.say(isSolved ? 'Solved' : 'Not solved yet', isSolved ? 'solved' : 'failed');
  revise(cell, shownRun, () => ({ sentence: exerciseSentence(results) }));
  if (!isSolved || isForeign(cell.origin.peek())) return;
  cell.runs.markSolved();
  await saveSolved(cell, run.cell?.code ?? '');
}

async function allEvents({ store }: Cell, { events, kept }: PageRun): Promise<readonly TraceEvent[]> {
  const rest = kept > 0 ? await store.ask({ from: events.length, to: Number.MAX_SAFE_INTEGER }) : undefined;
  return events.concat(rest?.events ?? []);
}

/** Runs the book's program too, and says what the reader's change did. */
export async function compareWithBook(cell: Cell, run: PageRun): Promise<void> {
  if (!isComparable(run, cell) || cell.store.run.peek()?.id !== run.id) return;
  const show = (comparison: SentencePair): void => revise(cell, run.id, () => ({ comparison }));
  try {
    const [without, { compareRuns }] = await Promise.all([cell.store.compare(), warmComparison()]);
    show(
      without ? compareRuns(without, run, cell.runs.result.peek()?.lines !== undefined) : { sentence: [] },
    );
  } catch (error) {
    console.warn(error);
    show({ sentence: ["Couldn't compare the runs. Check your connection and run the program again."] });
  }
}

/** Once typing rests, a step gets the same sentence as after Run. The book's program only runs the first time. */
export async function compareAtRest(cell: Cell, run: PageRun): Promise<void> {
  const isWanted = (): boolean => {
    const [result, answer] = [cell.runs.result.peek(), cell.playback.answer.peek()];
    const isCurrent = cell.store.run.peek()?.id === run.id && cell.text.peek() === run.cell?.code;
    const isAnswered = result?.sentence ?? (answer?.run === run.id && answer.sentence);
    return isCurrent && !isAnswered && result?.lines !== undefined && run.kept === 0;
  };
  await new Promise((resolve) => setTimeout(resolve, REST_MS));
  if (!isWanted()) return;
  const [without, { summarizeChange }] = await Promise.all([cell.store.compare(), warmComparison()]);
  if (without && isWanted())
    revise(cell, run.id, () => ({
      comparison: { sentence: summarizeChange(without, run, 'With', true).parts },
    }));
}
