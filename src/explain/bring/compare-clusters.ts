/** Runs the reader's admission.ts and scheduler.ts on the compact cluster and on the detailed engine. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { SandboxError } from '../../runtime/failure.ts';
import type { Output, Program } from '../../runtime/protocol.ts';
import { CHAPTER_FILES } from '../chapters/chapters.ts';
import { type ChapterFiles, editedFiles } from '../chapters/files.ts';
import { CHAPTERS_FOLDER } from '../chapters/program.ts';
import type { Run } from '../questions/run.ts';
import { type BringableFiles, buildFullClusterProgram } from './full-cluster.ts';
import { type ComparedPod, readComparedPods } from './pod-outcome.ts';
import { wrapFile } from './wrap-file.ts';
import type { BringableFile } from './wrappers.ts';

export interface ProgramRun extends Run {
  readonly outputs: readonly Output[];
}

interface Breakage {
  /** A sentence or an error message that says what's wrong. */
  readonly problem: string;
  readonly worksInChapters: boolean;
}

export interface ClusterComparison {
  /** The two files that ran. */
  readonly files: BringableFiles;
  /** The edited files that worked. The book's versions stand in for the others. */
  readonly used: readonly BringableFile[];
  readonly broken: readonly (Breakage & { readonly file: BringableFile })[];
  /** The edited declarations of the two files that only the compact cluster runs, such as `schedule`. */
  readonly leftOut: readonly string[];
  /** The other edited files, such as sync.ts. Neither cluster ran the reader's version. */
  readonly otherFiles: readonly string[];
  readonly pods: readonly ComparedPod[];
}

/**
 * Adds the edited files one at a time, because an error doesn't always say which file it came from, as with an
 * endless loop. Throws if the sandbox fails, since that isn't the files' fault.
 * @param chapters the last chapter's program, with the book's files
 */
export async function compareClusters(
  own: ChapterFiles,
  chapters: Program,
  runProgram: (program: Program) => Promise<ProgramRun>,
): Promise<ClusterComparison> {
  const book = Object.fromEntries(
    CHAPTER_FILES.map((file) => [file, chapters.files[`${CHAPTERS_FOLDER}/${file}`]]),
  ) as BringableFiles;

  async function runBoth(files: BringableFiles, obstacle?: string): Promise<ComparedPod[] | Breakage> {
    const texts = Object.entries(files).map(([file, code]) => [`${CHAPTERS_FOLDER}/${file}`, code]);
    const compact = await runProgram({
      ...chapters,
      files: { ...chapters.files, ...Object.fromEntries(texts) },
    });
    const mistake = findProblem(compact);
    if (mistake) return { problem: mistake, worksInChapters: false };
    if (obstacle) return { problem: obstacle, worksInChapters: true };
    const full = await runProgram(buildFullClusterProgram(files, book));
    const problem = findProblem(full);
    if (problem) return { problem, worksInChapters: true };
    const log = compact.outputs.findLast((output) => output.kind === 'view')?.view;
    return readComparedPods(log as unknown as ChapterLog, full);
  }

  let files: BringableFiles = { 'admission.ts': book['admission.ts'], 'scheduler.ts': book['scheduler.ts'] };
  let pods: ComparedPod[] | Breakage | undefined;
  const used: BringableFile[] = [];
  const broken: ClusterComparison['broken'][number][] = [];
  const leftOut: string[] = [];
  const otherFiles: string[] = [];
  for (const file of editedFiles(own, book)) {
    if (file !== 'admission.ts' && file !== 'scheduler.ts') {
      otherFiles.push(file);
      continue;
    }
    const tried = { ...files, [file]: own[file] };
    const wrapped = wrapFile(file, tried[file], book[file]);
    const result = await runBoth(tried, 'obstacle' in wrapped ? wrapped.obstacle : undefined);
    if ('problem' in result) broken.push({ file, ...result });
    else if ('leftOut' in wrapped) {
      [files, pods] = [tried, result];
      used.push(file);
      leftOut.push(...wrapped.leftOut);
    }
  }
  pods ??= await runBoth(files);
  if ('problem' in pods) throw new Error(pods.problem);
  return { files, used, broken, leftOut, otherFiles, pods };
}

function findProblem({ outputs }: ProgramRun): string | undefined {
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
