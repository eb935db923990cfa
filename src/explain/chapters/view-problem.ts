import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import type { ChapterTask } from './chapters.ts';
import { clusterAt, momentAfter } from './cluster-at.ts';
import { describeEnding } from './describe-run.ts';
import type { Shot } from './shot.ts';
import { findTaskCommands } from './tasks.ts';

/** A frame of the picture. Backticks in its caption mark code. */
export interface Frame {
  /** Undefined for the end of the run. */
  readonly moment?: number | undefined;
  readonly shot: Shot;
  readonly caption: string;
  /** The Pod that an edit's caption is mainly about. */
  readonly pod?: string;
}

/** Shows what a task is about, at the end of the command that causes its problem. */
export function viewProblem(task: ChapterTask, log: ChapterLog): Frame {
  const last = findTaskCommands(task, log).at(-1);
  const moment = last === undefined ? undefined : momentAfter(log, last + 1);
  return {
    moment,
    shot: task.shot,
    caption: task.findProblem(clusterAt(log, moment)) ?? describeEnding(log),
  };
}
