/** Runs the reader's admission.ts and scheduler.ts on the compact cluster and on the detailed engine. */
import type { NodeOptions } from '#engine';
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { SandboxError } from '../../runtime/failure.ts';
import type { Output, Program } from '../../runtime/protocol.ts';
import { CHAPTER_FILES } from '../chapters/chapters.ts';
import { type ChapterFiles, editedFiles } from '../chapters/files.ts';
import { CHAPTERS_FOLDER } from '../chapters/program.ts';
import { ofKind, type Run } from '../questions/run.ts';
import { type BringableFiles, buildFullClusterProgram } from './full-cluster.ts';
import { type ComparedPod, readComparedPods } from './pod-outcome.ts';
import type { BringableFile } from './wrappers.ts';

export interface ProgramRun extends Run {
  readonly outputs: readonly Output[];
}

export type RunProgram = (program: Program) => Promise<ProgramRun>;

/** One of the compact cluster's runs, repeated on the full cluster. */
interface RepeatedRun {
  readonly pods: readonly ComparedPod[];
  readonly program: Program;
  /** The edited declarations of the two files that only the compact cluster runs, such as `schedule`. */
  readonly leftOut: readonly string[];
}

/**
 * Step 14's nodes, with as much room as in chapter 3, so that the reader's `score` returns the points that they
 * know. With the usual room for 110 Pods, even the book's file would send redis to node-2.
 */
const NODES: readonly NodeOptions[] = [
  { name: 'node-1', pods: '5', cpu: '2', memory: '24Gi' },
  { name: 'node-2', pods: '2', cpu: '1', labels: { disk: 'ssd' } },
  {
    name: 'node-3',
    pods: '3',
    cpu: '2',
    labels: { disk: 'hdd' },
    taints: [{ key: 'example.com/spot', effect: 'PreferNoSchedule' }],
  },
];

/** Sends a log's Pods to the full cluster. Throws if the sandbox fails, which isn't the files' fault. */
async function repeatRun(
  files: BringableFiles,
  log: ChapterLog,
  book: ChapterFiles,
  runProgram: RunProgram,
): Promise<RepeatedRun | { problem: string }> {
  const sending = log.commands.filter(({ rows }) => rows.some(({ event }) => event?.type === 'sent'));
  const lines = sending.flatMap(({ line }, at) => [
    `await cluster.kubectl(${JSON.stringify(line.replace(/^kubectl /, ''))});`,
    `await cluster.sleep('${at < sending.length - 1 ? 5 : 10}s');`,
  ]);
  const built = buildFullClusterProgram(files, book, { nodes: NODES, lines });
  if ('obstacle' in built) return { problem: built.obstacle };
  const run = await runProgram(built.program);
  const problem = findProblem(run);
  if (problem) return { problem };
  const [starts, ends] = [ofKind(run.events, 'command.started'), ofKind(run.events, 'command.finished')];
  const ranges = starts.map(({ id }, at) => ({ from: id, to: ends[at]?.id ?? id }));
  return {
    ...built,
    pods: readComparedPods(
      log,
      log.commands.map((command) => ranges[sending.indexOf(command)]),
      run,
    ),
  };
}

interface Breakage {
  /** A sentence or an error message that says what's wrong. */
  readonly problem: string;
  readonly worksInChapters: boolean;
}

export interface ClusterComparison extends RepeatedRun {
  /** The two files that ran. */
  readonly files: BringableFiles;
  /** The edited files that worked. The book's versions stand in for the others. */
  readonly used: readonly BringableFile[];
  readonly broken: readonly (Breakage & { readonly file: BringableFile })[];
  /** The other edited files, such as sync.ts. Neither cluster ran the reader's version. */
  readonly otherFiles: readonly string[];
}

/**
 * Adds the edited files one at a time, because an error doesn't always say which file it came from, as with an
 * endless loop.
 * @param chapters the last chapter's program, with the book's files
 */
export async function compareClusters(
  own: ChapterFiles,
  chapters: Program,
  runProgram: RunProgram,
): Promise<ClusterComparison> {
  const book = Object.fromEntries(
    CHAPTER_FILES.map((file) => [file, chapters.files[`${CHAPTERS_FOLDER}/${file}`]]),
  ) as BringableFiles;

  async function runBoth(files: BringableFiles): Promise<RepeatedRun | Breakage> {
    const texts = Object.entries(files).map(([file, code]) => [`${CHAPTERS_FOLDER}/${file}`, code]);
    const compact = await runProgram({
      ...chapters,
      files: { ...chapters.files, ...Object.fromEntries(texts) },
    });
    const mistake = findProblem(compact);
    if (mistake) return { problem: mistake, worksInChapters: false };
    const log = compact.outputs.findLast((output) => output.kind === 'view')?.view as unknown as ChapterLog;
    const result = await repeatRun(files, log, book, runProgram);
    return 'problem' in result ? { ...result, worksInChapters: true } : result;
  }

  let files: BringableFiles = { 'admission.ts': book['admission.ts'], 'scheduler.ts': book['scheduler.ts'] };
  let run: RepeatedRun | Breakage | undefined;
  const used: BringableFile[] = [];
  const broken: ClusterComparison['broken'][number][] = [];
  const otherFiles: string[] = [];
  for (const file of editedFiles(own, book)) {
    if (file !== 'admission.ts' && file !== 'scheduler.ts') {
      otherFiles.push(file);
      continue;
    }
    const tried = { ...files, [file]: own[file] };
    const result = await runBoth(tried);
    if ('problem' in result) broken.push({ file, ...result });
    else {
      [files, run] = [tried, result];
      used.push(file);
    }
  }
  run ??= await runBoth(files);
  if ('problem' in run) throw new Error(run.problem);
  return { ...run, files, used, broken, otherFiles };
}

/** Describes a run's first error. Throws if the sandbox has failed. */
export function findProblem({ outputs }: ProgramRun): string | undefined {
  const error = outputs.find((output) => output.kind === 'error')?.error;
  if (!error) return undefined;
  const { name, message, failure, longerMs, expected } = error;
  if (failure) throw new SandboxError(failure);
  if (longerMs) return 'It didn’t finish. Does it have an endless loop?';
  // The engine's message asks for 0 to 100 points, but the wrapper takes any number.
  if (expected) return 'Its score didn’t return a number.';
  // Leave out the prefix that names the file or its wrapper.
  return `${name}: ${message.replace(/^(?:admission|scheduler|yours[\w.]*): /i, '')}`;
}
