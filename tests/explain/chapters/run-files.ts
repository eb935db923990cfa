/**
 * Runs a chapter's files in the test's own thread. That's far quicker than `runChapter`, which starts a thread for
 * each run, but it has no time limit, and its rows don't know the reader's lines. Await each run before the next.
 */
import { transform } from 'sucrase';
import { host } from '#engine';
import * as client from '../../../content/cells/cluster/client.ts';
import * as objects from '../../../content/cells/cluster/objects.ts';
import * as scheduling from '../../../content/cells/cluster/scheduling.ts';
import * as status from '../../../content/cells/cluster/status.ts';
import type { ChapterLog } from '../../../src/compact/chapters/chapter-log.ts';
import { runCluster } from '../../../src/compact/chapters/driver.ts';
import { type ChapterTask, clusterChapters } from '../../../src/explain/chapters/chapters.ts';
import type { ChapterFiles } from '../../../src/explain/chapters/files.ts';
import { doesTask, type TestRun, testTask } from '../../../src/explain/chapters/tasks.ts';

const MODULES: Record<string, object> = {
  './client.ts': client,
  './objects.ts': objects,
  './scheduling.ts': scheduling,
  './status.ts': status,
};

function load(source: string): Record<string, unknown> {
  const exports = {};
  const { code } = transform(source, { transforms: ['typescript', 'imports'] });
  new Function('exports', 'require', code)(exports, (path: string) => MODULES[path]);
  return exports;
}

const logs: Record<string, Promise<ChapterLog>> = {};

/** Runs `commands` on a fresh cluster, and stops before the notes about real Kubernetes. */
export const runFiles = (files: ChapterFiles, commands: readonly string[]): Promise<ChapterLog> =>
  (logs[JSON.stringify([files, commands])] ??= new Promise((resolve, reject) => {
    const modules = Object.entries(files).map(([name, source]) => [name, load(source)]);
    host.output = (log) => resolve(log as unknown as ChapterLog);
    host.checkpoint = () => new Promise(() => {});
    host.readerError = () => {};
    runCluster(Object.fromEntries(modules), [...commands], modules.length).catch(reject);
  }));

const runCard = ({ chapter }: ChapterTask, files: ChapterFiles, typed: readonly string[] = []) =>
  runFiles(files, [...(clusterChapters[chapter - 1]?.commands ?? []), ...typed]);

export const testFiles = (
  task: ChapterTask,
  own: ChapterFiles,
  book: ChapterFiles,
): Promise<TestRun | undefined> =>
  testTask(task, { own, book }, { run: (files, typed) => runCard(task, files, typed), runFresh: runFiles });

/** Judges an answer as the page does once the task's commands are typed. Returns `done`, or what's wrong. */
export async function judgeFiles(task: ChapterTask, own: ChapterFiles, book: ChapterFiles): Promise<string> {
  const log = await runCard(task, own, task.typed);
  if (log.bug) return `There’s an error: ${log.bug.message}`;
  const failure = await testFiles(task, own, book);
  if (!doesTask(task, log)) return 'The card’s run doesn’t do the task.';
  return failure ? failure.summary : 'done';
}
