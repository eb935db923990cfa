/** Finds a task whose aim an edit reaches on the full cluster, but not on the compact one, which judges tasks. */
import type { ChapterEvent, ChapterLog } from '../../compact/chapters/chapter-log.ts';
import type { KubeObject } from '../../compact/objects.ts';
import { clusterChapters } from '../chapters/chapters.ts';
import { clusterAt } from '../chapters/cluster-at.ts';
import { doesTask } from '../chapters/tasks.ts';
import { readPodHistories } from '../questions/pod-history.ts';
import { nameOf, type Run } from '../questions/run.ts';
import { code } from '../words.ts';
import type { FullRun } from './full-answer.ts';
import type { ComparedPod } from './pod-outcome.ts';

/** What a task in each file asks for. */
const MEANS: Readonly<Record<string, string>> = {
  'admission.ts': 'a rule of your own',
  'scheduler.ts': 'a `score` that does this',
};

/** Judges the chapter's tasks on the compact run, with the full cluster's Pods and rejections in place of its own. */
export function findReachedTask(
  log: ChapterLog,
  pods: readonly ComparedPod[],
  trace: Run,
): FullRun['reached'] {
  const compact = clusterAt(log);
  const stored = readPodHistories(trace).filter(
    ({ key, deletion }) => key.startsWith('default/') && !deletion,
  );
  const rejections = pods.flatMap(({ name: pod, full: { rejection } }): ChapterEvent | [] =>
    rejection
      ? {
          type: 'rejected',
          pod,
          by: { part: 'kubectl' },
          request: 'create',
          at: 'server',
          message: rejection.message,
        }
      : [],
  );
  const full = {
    ...compact,
    pods: new Map(stored.map(({ key, last }) => [nameOf(key), last as KubeObject])),
    events: [...compact.events, ...rejections],
  };
  const task = clusterChapters[log.fileCount - 1]?.tasks.find(
    (each) =>
      each.commands.every((line) => log.commands.some((command) => command.line === line)) &&
      !doesTask(each, log) &&
      each.findProblem(compact) &&
      !each.findProblem(full),
  );
  if (!task) return undefined;
  const means = MEANS[task.file] ?? 'another way';
  return {
    task: task.id,
    sentence: `That works in Kubernetes. The task asks for ${means}, in ${code(task.file)}.`,
  };
}
