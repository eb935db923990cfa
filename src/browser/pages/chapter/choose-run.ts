/** Chooses the run, the moment and the verdict that a chapter's page shows. page-model.ts calls these pure functions. */
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import type { CardView } from '../../../explain/chapters/card-view.ts';
import {
  clusterAt,
  firstCommands,
  logUntil,
  momentAfter,
  rowsOf,
} from '../../../explain/chapters/cluster-at.ts';
import type {
  ChapterStop,
  Experiment,
  GuessResult,
} from '../../../explain/chapters/definitions/definition.ts';
import { lowerFirstWord } from '../../../explain/chapters/describe-moment.ts';
import { describeEnding } from '../../../explain/chapters/describe-run.ts';
import { editedFiles } from '../../../explain/chapters/files.ts';
import { judgeGuess } from '../../../explain/chapters/guesses.ts';
import { findStop } from '../../../explain/chapters/stops.ts';
import type { TestRun } from '../../../explain/chapters/tasks.ts';
import { formatFiles, type TextRun } from '../../../explain/chapters/text-runs.ts';
import { chooseExperimentVerdict, chooseVerdict } from '../../../explain/chapters/verdict.ts';
import { type Frame, viewProblem } from '../../../explain/chapters/view-problem.ts';
import { code, formatList } from '../../../explain/words.ts';
import type { CellError } from '../../../runtime/protocol.ts';
import { withPendingCommands } from '../../widgets/cluster/shown-log.ts';
import {
  type BookChapter,
  commandTargetOf,
  hasNewEvents,
  type PageInputs,
  sectionOf,
  type TaskVerdict,
  taskOf,
} from './page-state.ts';
import type { PicturedRun, RunKind } from './pictured-run.ts';

const BROKEN = 'Your files don’t run. The error is under “Try it”.';
const NOT_LOADED = 'Couldn’t load the full cluster. Check your connection.';
const FAILED_RUN: TextRun = { log: undefined, files: {}, edited: [] };

/** Whether a run has an error in the reader's code, and not a failure of ours. */
const hasFailed = ({ error }: PicturedRun): boolean => error !== undefined && !error.failure;

/** @param atCard the result of `chooseCardRun` */
export function chooseRun(state: PageInputs, atCard: PicturedRun): PicturedRun {
  const { runs, book } = state;
  const { kind, stop: name = '' } = sectionOf(state);
  const { experiment, stops } = book.chapter;
  if (runs.draft === 'opening') return showText(state, kind, undefined);
  if (state.shownTest) return showTest(state, state.shownTest);
  if (experiment && commandTargetOf(state) === 'experiment')
    return withTyped(showExperiment(state, experiment), state.experiment.typed, runs.card.own.error);
  if (stops[name]) return showStop(state, kind, stops[name]);
  if (kind === 'opening' || kind === 'trip') return showText(state, kind, runs[kind]);
  if (kind !== 'guess') return atCard;
  return state.isGuessed ? showGuess(state) : (showQuestion(state) ?? atCard);
}

/** Returns the frame for the reader's last command or edit, or before those, for the warm-up's problem. */
export function chooseCardView(state: PageInputs): CardView {
  const { book, runs } = state;
  const { own, changedFile, commandView, editView } = runs.card;
  if (commandView && (hasNewEvents(state) || !changedFile)) return commandView;
  return editView ?? viewProblem(book.chapter.warmUp, own.log);
}

/**
 * Returns the card's result: the full cluster's run if that disagrees with the compact one.
 * @param previous the last result, which stays while an edit's effect isn't known
 */
export function chooseCardRun(state: PageInputs, previous?: PicturedRun): PicturedRun {
  const { runs, showsEdited } = state;
  const { own, full } = runs.card;
  const lines = own.log.commands.map(({ line }) => line);
  // Keep the map while the reader types, because the compact run would say something else in between.
  if (previous?.full && !runs.draft && (own.isOld || full?.kind === 'running')) {
    const log = withPendingCommands(previous.log, lines, own.isOld ? own.error : undefined);
    return { ...previous, log, error: own.error, isOld: true, isStarting: !own.isOld };
  }
  if (!full) return chooseCompactRun(state, previous);
  const gap = `The compact cluster leaves out ${full.kind === 'differs' ? full.run.leftOut : listGaps(own.log)}`;
  if (full.kind === 'running')
    return { ...own, isOld: true, isStarting: true, summary: `${gap}, so we’re trying the full one…` };
  if (full.kind === 'differs' && showsEdited) {
    const { run } = full;
    const log = { ...run.log, fileCount: own.log.fileCount, initialNodes: [] };
    const note = `${run.note ?? ''} ${gap}.`.trim();
    return { ...own, log, error: undefined, full: run, summary: run.caption, note };
  }
  const compact = chooseCompactRun({ ...state, showsEdited: showsEdited || full.kind === 'differs' });
  if (full.kind === 'agrees') return { ...compact, note: full.note };
  // The caption has to warn at every moment, so don't play from the edit's cause.
  const doubted = { ...compact, cause: undefined };
  const caption = compact.summary ?? describeEnding(own.log);
  if (full.kind === 'differs')
    return {
      ...doubted,
      isCompactSide: true,
      summary: `${gap}, so this isn’t what Kubernetes does.`,
      note: caption,
    };
  return full.kind === 'unknown'
    ? { ...doubted, summary: `${caption} ${full.caption}` }
    : { ...doubted, summary: `${gap}, so Kubernetes may differ. ${caption}`, note: NOT_LOADED };
}

const listGaps = ({ gaps = [] }: ChapterLog): string =>
  formatList([...new Set(gaps.map(({ field }) => code(field)))]);

function chooseCompactRun(state: PageInputs, previous?: PicturedRun): PicturedRun {
  const { book, runs, showsEdited } = state;
  const { own, baseline, edit, editView, differing, differingFile, isComparing } = runs.card;
  if (runs.draft === 'not run') {
    const typed = own.log.commands.slice(book.chapter.commands.length).map(({ line }) => line);
    return withTyped(showText(state, 'card', hasFailed(own) ? FAILED_RUN : undefined), typed, own.error);
  }
  const view = chooseCardView(state);
  if (baseline && differingFile && !showsEdited) {
    const { moment, shot, original } = view;
    const frame = original ?? (moment ? viewProblem(book.chapter.warmUp, baseline.log) : { shot });
    const { log, files } = original?.run ?? baseline;
    return { log, files, kind: 'card', edited: editedFiles(files, book.files), ...showFrame(frame) };
  }
  // Hold the picture still, or it would show the outcome before the cause.
  if (isComparing && previous) return previous;
  // An edit's caption and the verdict say how the run ends, so the picture and the record rest there, too.
  const rest = view === editView ? rowsOf(own.log).length : undefined;
  const shown = { ...own, ...showFrame(view, rest), cause: view.cause, hasNewAnswer: state.followsCommand };
  if (!edit) return shown;
  // The card shows the note that an edit has caused, next to the code.
  const commands = own.log.commands.map((each) =>
    each.note === edit.note ? { ...each, note: undefined } : each,
  );
  return { ...shown, log: { ...own.log, commands }, differing, bookLog: edit.book.log };
}

/** Keeps the last picture, pale, while the run for the next passage is on its way. */
export function keepWhilePending(next: PicturedRun, state: PageInputs, last?: PicturedRun): PicturedRun {
  const isEmpty = next.isStarting && next.log.commands.length === 0;
  // Before a saved draft has run, the last picture is the book's. An experiment has another kind of picture.
  if (!last || !isEmpty || state.runs.draft || [last.kind, next.kind].includes('experiment')) return next;
  return { ...last, kind: next.kind, isOld: true, isStarting: true };
}

/** Lists the reader's commands that `error` has kept from running, so that they get an answer. */
function withTyped(run: PicturedRun, typed: readonly string[], error: CellError | undefined): PicturedRun {
  const { log, fixedCount = 0, isOld } = run;
  if (!error || (!isOld && log.commands.length > 0)) return run;
  const fixed = log.commands.slice(0, fixedCount).map(({ line }) => line);
  return { ...run, fixedCount, log: withPendingCommands(log, [...fixed, ...typed], error) };
}

const showFrame = (
  { moment, shot, caption, pod }: Partial<Frame>,
  rest?: number,
): Pick<PicturedRun, 'range' | 'shot' | 'summary' | 'pod'> => ({
  range: moment === undefined ? undefined : { from: moment, to: rest ?? moment },
  shot,
  summary: caption,
  pod,
});

function showExperiment(state: PageInputs, experiment: Experiment): PicturedRun {
  const { book, runs } = state;
  const { own } = runs.card;
  const isBroken = own.isOld && hasFailed(own);
  if (!runs.experiment) return showText(state, 'experiment', isBroken ? FAILED_RUN : undefined);
  const { log, files, position, typed } = runs.experiment;
  const run = showText(state, 'experiment', { log, files, edited: editedFiles(files, book.files) });
  if (!log) return run;
  const note = own.isOld ? undefined : experiment.noteOnWarmUp?.(clusterAt(own.log));
  return {
    ...run,
    ...(own.isOld && own.error && { isOld: true, error: own.error }),
    fixedCount: log.commands.length - typed.length,
    summary: log.bug ? `There’s an error: ${log.bug.message}` : experiment.describe(clusterAt(log), position),
    note: runs.draft === 'waits for Run' ? 'This experiment runs on the book’s files.' : note,
  };
}

function showTest(state: PageInputs, { files, log, summary }: TestRun): PicturedRun {
  const { book, runs } = state;
  const replaced = editedFiles(files, runs.card.own.files ?? files);
  const whose = replaced.length > 0 ? `, with the book’s ${formatFiles(replaced)}` : '';
  return {
    ...showText(state, 'test', { log, files, edited: editedFiles(files, book.files) }),
    fixedCount: log?.commands.length ?? 0,
    shot: book.chapter.shot,
    summary,
    note: `This is another run, on a fresh cluster${whose}.`,
  };
}

function showStop(state: PageInputs, kind: RunKind, stop: ChapterStop): PicturedRun {
  const [{ commands, file }, { own }, { shot, asksFor }] = [state.book.chapter, state.runs.card, stop];
  if (own.log.commands.slice(commands.length).some(({ line }) => line === asksFor))
    return { ...own, shot, log: { ...own.log, folded: Math.max(own.log.folded, commands.length) } };
  const ownRange = kind === 'closing' && !own.isOld && !own.error && findStop(own.log, stop);
  if (ownRange) return { ...own, kind, shot, range: ownRange };
  const walk = showText(state, kind, state.runs.walk);
  const quoted = own.edited.includes(file) && `This run has the book’s \`${file}\`, without your edits.`;
  return {
    ...walk,
    shot,
    note: [walk.note, quoted].filter(Boolean).join(' '),
    range: findStop(walk.log, stop),
  };
}

/** Returns undefined while the guess isn't shown, or is still running. */
export function readGuessResult(
  { chapter }: BookChapter,
  guess: TextRun | undefined,
): GuessResult | undefined {
  return guess && (guess.log ? judgeGuess(guess.log, chapter.guess) : { agrees: false, summary: BROKEN });
}

/** Shows the guess's run up to its question. Returns undefined if the reader's files don't get that far. */
function showQuestion(state: PageInputs): PicturedRun | undefined {
  const { askedAt: at, shot } = state.book.chapter.guess;
  const run = showText(state, 'passage', state.runs.guess);
  if (!state.runs.guess) return run;
  const range = findStop(run.log, { at, shot });
  return range && { ...run, log: logUntil(run.log, range.to), range, shot };
}

function showGuess(state: PageInputs): PicturedRun {
  const run = showText(state, 'guess', state.runs.guess);
  const cluster = state.showsEdited ? 'a copy of your cluster' : 'the book’s files';
  return {
    ...run,
    range: { from: momentAfter(run.log, run.log.folded), to: Number.POSITIVE_INFINITY },
    note: run.note ?? `This experiment runs on ${cluster}.`,
    shot: state.book.chapter.guess.shot,
    summary: readGuessResult(state.book, state.runs.guess)?.summary,
  };
}

/** Shows a background run. While it's pending, the cluster is empty, because the book's Pods could mislead. */
function showText({ book, runs }: PageInputs, kind: RunKind, run: TextRun | undefined): PicturedRun {
  const empty = firstCommands(kind === 'opening' ? book.without : book.log, 0);
  if (!run) return { kind, log: empty, edited: [], isStarting: !runs.failure, failure: runs.failure };
  const { error } = runs.card.own;
  if (!run.log) return { ...run, kind, log: empty, error, summary: BROKEN };
  return { ...run, kind, log: run.log, error: run.log.bug && error };
}

/** Words the sentence at the bottom of the card. `previous` stays as long as the picture holds still. */
export function chooseTaskVerdict(state: PageInputs, previous?: TaskVerdict): TaskVerdict | undefined {
  const { book, runs } = state;
  const { own, full, edit, isComparing } = runs.card;
  if (!runs.tasks || own.isOld || own.error || runs.draft === 'waits for Run') return undefined;
  const { done, marked: doneBefore, failures, isPending: isOld = false, couldNotTest } = runs.tasks;
  if (couldNotTest)
    return {
      isDone: false,
      text: 'Couldn’t test your code on other Pods. Press Run to try again.',
      isOld: !!isComparing,
    };
  const experiment = commandTargetOf(state) === 'experiment' && book.chapter.experiment;
  if (!experiment && (isComparing || full?.kind === 'running'))
    return previous && { ...previous, isOld: true };
  const fullRun = !experiment && full?.kind === 'differs' ? full.run : undefined;
  if (fullRun?.reached && !doneBefore.includes(fullRun.reached.task))
    return { isDone: false, text: fullRun.reached.sentence };
  const { log, position = 0 } = runs.experiment ?? {};
  const attempt = { log: own.log, done, doneBefore, comparison: edit, failures, shownTask: taskOf(state) };
  const verdict = experiment
    ? log && chooseExperimentVerdict(experiment, position, { ...attempt, log })
    : chooseVerdict(book.chapter, attempt);
  if (!verdict) return isOld && previous?.testRun ? { ...previous, isOld } : undefined;
  // A task's own sentences describe the compact run, which isn't the one in the picture.
  if (verdict.isDone) {
    const text = fullRun
      ? 'This solves the task, which uses the compact cluster.'
      : book.outcomes[verdict.task.id];
    return { isDone: true, text: text ?? '', isOld };
  }
  const start = verdict.wasDone ? 'You solved this earlier. With this code,' : 'Not yet:';
  const where = fullRun ? ' on the compact cluster, which the task uses,' : '';
  return {
    isDone: false,
    text: `${start}${where} ${lowerFirstWord(verdict.problem)}`,
    isOld,
    testRun: verdict.testRun,
  };
}
