/** The state of a chapter's page, and the questions that views ask of it. Only page-model.ts changes it. */
import type { ChapterLog, ChapterRow } from '../../../compact/chapters/chapter-log.ts';
import type { FullAnswer } from '../../../explain/bring/full-answer.ts';
import type { CardView } from '../../../explain/chapters/card-view.ts';
import type { ChapterFile, ChapterTask, ClusterChapter } from '../../../explain/chapters/chapters.ts';
import { rowsOf } from '../../../explain/chapters/cluster-at.ts';
import type { Baseline, Comparison } from '../../../explain/chapters/edits/comparison.ts';
import type { ChapterFiles } from '../../../explain/chapters/files.ts';
import { podOfRow } from '../../../explain/chapters/pod-record.ts';
import { findOpenTask, type TestRun } from '../../../explain/chapters/tasks.ts';
import type { TextRun } from '../../../explain/chapters/text-runs.ts';
import type { TestFailures } from '../../../explain/chapters/verdict.ts';
import type { SandboxFailure } from '../../../runtime/failure.ts';
import type { MappedRun, PicturedRun, RunKind } from './pictured-run.ts';

/** A part of the text that has its own picture. It runs from a cue or a heading to the next one. */
export interface Section {
  readonly kind: RunKind;
  /** The name in the section's cue. */
  readonly stop?: string | undefined;
  /** Whether the card is in this section. The sections of further tasks also show the card's run. */
  readonly hasEditor?: boolean;
}

/** The build's runs of the book's commands, with the chapter's file and without it. */
export interface BuiltLogs {
  readonly log: ChapterLog;
  readonly without: ChapterLog;
}

/** What never changes on a page. */
export interface BookChapter extends BuiltLogs {
  readonly chapter: ClusterChapter;
  readonly files: ChapterFiles;
  /** What the card says once a task is done, by the task's ID. */
  readonly outcomes: Readonly<Record<string, string>>;
  /** From top to bottom. */
  readonly sections: readonly Section[];
}

/** What the full cluster says about a run with gaps. `failed` is our failure, such as a download. */
export type FullResult =
  | Exclude<FullAnswer, { kind: 'differs' }>
  | { readonly kind: 'differs'; readonly run: MappedRun }
  | { readonly kind: 'running' | 'failed' };

/** The run of all of the reader's files and commands, and how it compares with the book's. */
export interface CardResult {
  /** The compact cluster's run, which the tasks judge. */
  readonly own: PicturedRun;
  /** Undefined unless that run has gaps. */
  readonly full?: FullResult | undefined;
  /** The file from an earlier chapter that breaks this one. */
  readonly brokenFile?: ChapterFile | undefined;
  /** The file whose edits the card explains. */
  readonly changedFile?: ChapterFile | undefined;
  /** The run with the book's version of that file, or else with all of the book's files. */
  readonly baseline?: Baseline | undefined;
  /** Whether an edit's run, its baseline or its caption is still on its way. */
  readonly isComparing?: boolean;
  readonly edit?: Comparison | undefined;
  /** The edited file because of which the run differs from the baseline, if it does. */
  readonly differingFile?: ChapterFile | undefined;
  readonly differing?: ReadonlySet<ChapterRow> | undefined;
  readonly editView?: CardView | undefined;
  /** A run in which an edit makes a difference, if it makes none in the card's. */
  readonly testRun?: TestRun | undefined;
  /** Undefined until the reader has typed a command. */
  readonly commandView?: CardView | undefined;
}

export interface ExperimentResult {
  readonly files: ChapterFiles;
  readonly position: number;
  /** The reader's commands, which follow the experiment's. */
  readonly typed: readonly string[];
  /** Undefined if the files don't run. */
  readonly log: ChapterLog | undefined;
}

export interface TaskResults {
  /** The IDs of the tasks that the reader's current files solve. */
  readonly done: readonly string[];
  /** Those, and the tasks that they solved earlier on this page. Resetting a task's file opens it again. */
  readonly marked: readonly string[];
  /** Undefined until the current files have been tested. */
  readonly failures?: TestFailures | undefined;
  /** Whether their tests are still running, so that `done` relies on earlier ones. */
  readonly isPending?: boolean;
  readonly couldNotTest?: boolean;
}

/** The runs that have finished for the current files. A run is undefined while it's pending, or isn't needed. */
export interface FinishedRuns {
  /** Whether the draft is still loading, hasn't run since it was loaded, or is someone else's and waits for Run. */
  readonly draft?: 'opening' | 'not run' | 'waits for Run' | undefined;
  /** Why we couldn't make one of the runs. That run stays undefined. */
  readonly failure?: SandboxFailure | undefined;
  readonly card: CardResult;
  readonly tasks?: TaskResults;
  readonly opening?: TextRun | undefined;
  /** The run of the passages. */
  readonly walk?: TextRun | undefined;
  readonly guess?: TextRun | undefined;
  readonly trip?: TextRun | undefined;
  /** This one stays while the next is pending, so that the picture doesn't flicker. */
  readonly experiment?: ExperimentResult | undefined;
}

/** A change that the reader has made, whose result the picture plays, and a screen reader hears. */
export type Change =
  /** `isTyped` is false if the files have changed by themselves, as when a saved draft opens. */
  | { readonly type: 'edit'; readonly isTyped: boolean }
  /** `countBefore` is how many commands the log had before the new ones. */
  | { readonly type: 'commands'; readonly countBefore: number };

/** What the reader has picked in the pictured run. It lasts until the picture shows something else. */
export interface Picked {
  /** Whether they've taken over the slider, or used the log's events. */
  readonly hasClock?: boolean;
  /** The Pod in the record's menu. */
  readonly pod?: string | undefined;
}

export interface TaskVerdict {
  readonly isDone: boolean;
  /** Backticks mark code. */
  readonly text: string;
  /** Whether the verdict is about earlier code, because the current code is still being judged. */
  readonly isOld?: boolean;
  /** The failed test that the verdict is about. */
  readonly testRun?: TestRun | undefined;
}

export interface PageInputs {
  readonly book: BookChapter;
  /** The section in the middle of the screen. */
  readonly reading: Section;
  /** The section that the reader last used, until they scroll away. Each use makes a new object. */
  readonly used: { readonly section: Section } | undefined;
  readonly isProjected: boolean;
  /**
   * The side of the picture's switch. If it's false, the card and the guess show the book's files, or the card shows
   * the compact run instead of the full cluster's.
   */
  readonly showsEdited: boolean;
  /** Whether the guess's answer is uncovered. Until then, the picture stops short of it. */
  readonly isGuessed: boolean;
  /** Whether the last change to the card's run was a command, and not an edit. */
  readonly followsCommand: boolean;
  /** The index of the first command since the last edit. */
  readonly firstNewCommand: number;
  readonly lastChange: Change | undefined;
  /** The task that the reader has chosen with a button. */
  readonly taskId: string | undefined;
  readonly experiment: {
    readonly position: number;
    readonly typed: readonly string[];
    /** Whether the reader has used the experiment. It then stays in the picture when they go up to the card. */
    readonly isInUse: boolean;
  };
  /** The test that the reader has asked to see. It stays until they change something, or move on. */
  readonly shownTest?: TestRun | undefined;
  readonly picked: Picked;
  readonly runs: FinishedRuns;
}

export interface PageState extends PageInputs {
  readonly shown: PicturedRun;
  /** Changes whenever the picture has to start over. */
  readonly sceneKey: string;
  /** What the picture shows at the card, wherever the reader is. */
  readonly atCard: PicturedRun;
  readonly verdict: TaskVerdict | undefined;
}

export const sectionOf = ({ used, reading }: PageInputs): Section => used?.section ?? reading;

/** Returns the cluster that the prompt's commands go to, which is the one on the screen. */
export function commandTargetOf(state: PageInputs): 'card' | 'experiment' {
  const { kind, hasEditor } = sectionOf(state);
  return kind === 'experiment' || (state.experiment.isInUse && hasEditor) ? 'experiment' : 'card';
}

/** Returns the card's task: the one that the reader has chosen, or whose commands they've typed, or the warm-up. */
export const taskOf = ({ book: { chapter }, taskId, runs }: PageInputs): ChapterTask =>
  chapter.tasks.find(({ id }) => id === taskId) ?? findOpenTask(chapter, runs.card.own.log) ?? chapter.warmUp;

/** Whether a command since the last edit has had an event. One that only reads, such as `kubectl get`, has none. */
export const hasNewEvents = ({ followsCommand, firstNewCommand, runs }: PageInputs): boolean =>
  followsCommand && runs.card.own.log.commands.slice(firstNewCommand).some(({ rows }) => rows.length > 0);

/** Returns the test that the card offers to show. */
export const offeredTestOf = ({ shownTest, verdict, runs }: PageState): TestRun | undefined =>
  shownTest ?? verdict?.testRun ?? runs.card.testRun;

/** Whether the text or an edit has chosen the moment, and the reader hasn't moved it since. */
export const isLed = ({ shown, picked }: PageState): boolean => shown.range !== undefined && !picked.hasClock;

/**
 * Returns the Pod for the record next to the log, which is the one that the picture is about. There's no record in
 * an opening, a guess, an experiment, a test or the full cluster's run, on the projector, or next to a table that the
 * reader has asked for.
 * @param moment the moment of the entry in the picture, or undefined at the end of the run
 */
export function recordedPodOf(state: PageState, moment: number | undefined): string | undefined {
  const { shown, picked, followsCommand, isProjected } = state;
  const { kind, log, range, shot, pod } = shown;
  const isTable = kind === 'card' && followsCommand && log.commands.at(-1)?.printed.includes('\n');
  const hasRecord = !['opening', 'guess', 'experiment', 'test'].includes(kind);
  if (!hasRecord || shown.full || isProjected || (isTable && !picked.hasClock)) return undefined;
  const onNode = shot?.match(/^node of (.*)/)?.[1];
  const named = kind === 'trip' ? 'nginx' : (pod ?? onNode);
  // A passage's record stays with the Pod of its last event, while the earlier events play.
  const until = !isLed(state) ? moment : kind === 'card' ? range?.from : range?.to;
  const latest = rowsOf(log).slice(0, until).map(podOfRow).findLast(Boolean);
  return picked.pod ?? (picked.hasClock ? latest : (named ?? latest)) ?? 'nginx';
}
