/** Chooses the sentence at the bottom of a chapter's card. It describes the run that's on the screen. */
import type { ChapterEvent, ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { type ChapterTask, type ClusterChapter, clusterChapters, taskWithId } from './chapters.ts';
import { clusterAt, momentAfter } from './cluster-at.ts';
import type { Experiment } from './definitions/definition.ts';
import { lowerFirstWord } from './describe-moment.ts';
import type { Comparison } from './edits/comparison.ts';
import type { ComparedRun } from './edits/history.ts';
import { findOpenTask, findTaskCommands } from './tasks.ts';

export type CardVerdict =
  | { readonly isDone: true; readonly task: ChapterTask }
  /** Backticks mark code. `wasDone` means that the reader had solved the task before the latest edits. */
  | { readonly isDone: false; readonly problem: string; readonly wasDone?: boolean };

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
  /** What went wrong in each task's test run, by the task's ID. */
  readonly testProblems?: Readonly<Record<string, string | undefined>>;
}

export function chooseVerdict(chapter: ClusterChapter, attempt: Attempt): CardVerdict | undefined {
  const { log, done } = attempt;
  if (log.bug || log.isCutOff) return undefined;
  const cluster = clusterAt(log);
  const open = findOpenTask(chapter, log);
  const { shownTask = open } = attempt;
  if (open?.testCommands && open === shownTask && !done.includes(open.id))
    return judgeOpenTask(open, attempt);
  const missed = findNearMiss(chapter, attempt);
  if (missed) return { isDone: false, problem: missed };
  // A task stays done, but its praise would be out of place next to a run that has gone wrong since.
  const candidates = shownTask?.typed.length && done.includes(shownTask.id) ? [shownTask] : chapter.tasks;
  const task = candidates.findLast((each) => done.includes(each.id) && !each.findProblem(cluster));
  return task && !cluster.events.some(isFailure) ? { isDone: true, task } : undefined;
}

/** Chooses the verdict while the picture shows a chapter's experiment, whose run is `attempt.log`. */
export function chooseExperimentVerdict(
  { task }: Experiment,
  position: number,
  attempt: Pick<Attempt, 'log' | 'done' | 'doneBefore'>,
): CardVerdict | undefined {
  const { chapter } = taskWithId(task.id);
  const isWarm = attempt.done.includes(clusterChapters[chapter - 1]?.warmUp.id ?? '');
  if (attempt.log.bug || position !== (task.position ?? position)) return undefined;
  const verdict = judgeOpenTask(taskWithId(task.id), attempt);
  // The task builds on the warm-up, so it gives no hint before that.
  return verdict?.isDone || isWarm ? verdict : undefined;
}

function judgeOpenTask(
  task: ChapterTask,
  { log, done, doneBefore = [], testProblems = {} }: Attempt,
): CardVerdict | undefined {
  const cluster = clusterAt(log);
  const problem = task.findProblem(cluster);
  if (done.includes(task.id))
    return problem || cluster.events.some(isFailure) ? undefined : { isDone: true, task };
  const lack = problem ?? describeTestProblem(testProblems[task.id]);
  return lack ? { isDone: false, problem: lack, wasDone: doneBefore.includes(task.id) } : undefined;
}

const describeTestProblem = (problem: string | undefined): string | undefined =>
  problem && `this run is right, but we also tried other Pods. There, ${lowerFirstWord(problem)}`;

/** Admission's rejections don't count, because the book's commands cause some. */
const isFailure = (event: ChapterEvent): boolean =>
  (event.type === 'rejected' && event.at === 'server') || (event.type === 'runtime' && !!event.refusal);

/** Says what's missing for a task that the reader's edit is an attempt at. */
function findNearMiss(
  { tasks, commands }: ClusterChapter,
  { log, done, doneBefore = [], comparison, testProblems = {} }: Attempt,
): string | undefined {
  const task = tasks.find(
    ({ id, file }) => ![...done, ...doneBefore].includes(id) && file === comparison?.file,
  );
  if (!task?.topic || !comparison) return undefined;
  const { file, topic } = task;
  const countMentions = ({ files }: ComparedRun): number =>
    (files[file] ?? '').replace(/\/\/.*/g, '').match(new RegExp(topic, `${topic.flags}g`))?.length ?? 0;
  if (countMentions(comparison.now) <= countMentions(comparison.book)) return undefined;
  // Later commands, such as deleting the task's Pod, don't change what the task lacks.
  const count = Math.max(commands.length, ...findTaskCommands(task, log).map((at) => at + 1));
  return (
    task.findProblem(clusterAt(log, momentAfter(log, count))) ?? describeTestProblem(testProblems[task.id])
  );
}
