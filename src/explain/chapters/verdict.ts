/** Chooses the sentence at the bottom of a chapter's card. It describes the run that's on the screen. */
import type { ChapterEvent, ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { type ChapterTask, type ClusterChapter, clusterChapters, taskWithId } from './chapters.ts';
import { clusterAt, momentAfter } from './cluster-at.ts';
import type { Experiment } from './definitions/definition.ts';
import { lowerFirstWord } from './describe-moment.ts';
import type { Comparison } from './edits/comparison.ts';
import type { ComparedRun } from './edits/history.ts';
import { findOpenTask, findTaskCommands, type TestRun } from './tasks.ts';

export type CardVerdict =
  | { readonly isDone: true; readonly task: ChapterTask }
  /** Backticks mark code. `wasDone` means that the reader had solved the task before the latest edits. */
  | {
      readonly isDone: false;
      readonly problem: string;
      readonly wasDone?: boolean;
      readonly testRun?: TestRun;
    };

/** Each task's failed test, by the task's ID. The value is undefined if its tests have passed. */
export type TestFailures = Readonly<Record<string, TestRun | undefined>>;

export interface Attempt {
  readonly log: ChapterLog;
  /** The IDs of the tasks that the reader's files do. */
  readonly done: readonly string[];
  /** The IDs of the tasks that they did before the latest edits. Those stay done, and only get hints while they're open. */
  readonly doneBefore?: readonly string[];
  /** Undefined before an edit. */
  readonly comparison?: Comparison | undefined;
  /** The task on the card. If the reader has left the one whose commands they've typed, that gets no "Not yet". */
  readonly shownTask?: ChapterTask;
  readonly failures?: TestFailures | undefined;
}

export function chooseVerdict(chapter: ClusterChapter, attempt: Attempt): CardVerdict | undefined {
  const { log, done } = attempt;
  if (log.bug || log.isCutOff) return undefined;
  const cluster = clusterAt(log);
  const open = findOpenTask(chapter, log);
  const { shownTask = open } = attempt;
  if (open && open === shownTask && !done.includes(open.id))
    return hasLeftTask(chapter, open, attempt) ? undefined : judgeOpenTask(open, attempt);
  const missed = findNearMiss(chapter, attempt);
  if (missed) return missed;
  // A task stays done, but its praise would be out of place next to a run that has gone wrong since.
  const candidates = shownTask?.typed.length && done.includes(shownTask.id) ? [shownTask] : chapter.tasks;
  const task = candidates.findLast((each) => done.includes(each.id) && !each.findProblem(cluster));
  return task && !cluster.events.some(isFailure) ? { isDone: true, task } : undefined;
}

/** Chooses the verdict while the picture shows a chapter's experiment, whose run is `attempt.log`. */
export function chooseExperimentVerdict(
  { task, stillPosition }: Experiment,
  position: number,
  attempt: Attempt,
): CardVerdict | undefined {
  const { chapter } = taskWithId(task.id);
  const isWarm = attempt.done.includes(clusterChapters[chapter - 1]?.warmUp.id ?? '');
  if (attempt.log.bug || position !== (task.position ?? position)) return undefined;
  // At the slider's first positions, the experiment hasn't raised the problem that the tests are about.
  const failures = position < stillPosition ? undefined : attempt.failures;
  const verdict = judgeOpenTask(taskWithId(task.id), { ...attempt, failures });
  // The task builds on the warm-up, so it gives no hint before that.
  return verdict?.isDone || isWarm ? verdict : undefined;
}

function judgeOpenTask(task: ChapterTask, attempt: Attempt): CardVerdict | undefined {
  const { log, done } = attempt;
  const cluster = clusterAt(log);
  const problem = task.findProblem(cluster);
  if (done.includes(task.id))
    return problem || cluster.events.some(isFailure) ? undefined : { isDone: true, task };
  return describeLack(task, problem, attempt);
}

/** Reports the problem of the run on the screen. Only if there's none, it reports a failed test. */
function describeLack(
  { id }: ChapterTask,
  problem: string | undefined,
  { doneBefore = [], failures = {} }: Attempt,
): CardVerdict | undefined {
  const [testRun, wasDone] = [failures[id], doneBefore.includes(id)];
  if (problem) return { isDone: false, problem, wasDone };
  if (!testRun) return undefined;
  const there = `we also tried a run ${testRun.test.title}. There, ${lowerFirstWord(testRun.summary)}`;
  return { isDone: false, problem: there, wasDone, testRun };
}

/**
 * Whether the reader has gone their own way: they're editing another file than the task's, their edit is about
 * something else, or it uses something that the compact cluster leaves out, which no task needs. A further task counts
 * while it's on the card.
 */
function hasLeftTask(
  { warmUp }: ClusterChapter,
  task: ChapterTask,
  { log, comparison, shownTask }: Attempt,
): boolean {
  if (!comparison || (task === shownTask && task !== warmUp)) return false;
  const { file, now, book } = comparison;
  const countMentions = ({ files }: ComparedRun): number => files[file]?.split(task.topic ?? '').length ?? 0;
  const isOffTopic = !!task.topic && countMentions(now) === countMentions(book);
  return file !== task.file || isOffTopic || !!log.gaps?.some((gap) => gap.file === file);
}

/** Admission's rejections don't count, because the book's commands cause some. */
const isFailure = (event: ChapterEvent): boolean =>
  (event.type === 'rejected' && event.at === 'server') || (event.type === 'runtime' && !!event.refusal);

/**
 * Says what's missing for the edited file's first task, if the edit looks like an attempt at it: it has changed
 * what's wrong in the card's run, or it passes the task's tests.
 */
function findNearMiss(chapter: ClusterChapter, attempt: Attempt): CardVerdict | undefined {
  const { tasks, commands } = chapter;
  const { log, done, doneBefore = [], comparison, failures } = attempt;
  const task = tasks.find(({ file }) => file === comparison?.file);
  if (!task || !comparison || [...done, ...doneBefore].includes(task.id)) return undefined;
  // Later commands, such as deleting the task's Pod, don't change what the task lacks.
  const count = Math.max(commands.length, ...findTaskCommands(task, log).map((at) => at + 1));
  const [problem, original] = [log, comparison.book.log].map((each) =>
    task.findProblem(clusterAt(each, momentAfter(each, count))),
  );
  const isAttempt =
    ((!problem || problem !== original) && !hasLeftTask(chapter, task, attempt)) ||
    (failures && !failures[task.id]);
  return isAttempt ? describeLack(task, problem, attempt) : undefined;
}
