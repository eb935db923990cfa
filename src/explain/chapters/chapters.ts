/** The chapters that build one cluster. Each adds a file, and runs its own commands on the files so far. */
import { client } from './definitions/1-client.ts';
import { gate } from './definitions/2-gate.ts';
import { handoff } from './definitions/3-handoff.ts';
import { node } from './definitions/4-node.ts';
import { firstBreath } from './definitions/5-first-breath.ts';
import type { ChapterDefinition, Experiment, TaskDefinition } from './definitions/definition.ts';

const DEFINITIONS = [client, gate, handoff, node, firstBreath] as const;

export type ChapterFile = (typeof DEFINITIONS)[number]['file'];
export const CHAPTER_FILES: readonly ChapterFile[] = DEFINITIONS.map(({ file }) => file);

export interface ChapterTask extends TaskDefinition {
  /** The number of the chapter that sets the task. */
  readonly chapter: number;
  readonly file: ChapterFile;
  /** The commands that the task's button types. The list is empty if the book's commands show the problem. */
  readonly typed: readonly string[];
}

export interface ClusterChapter extends Omit<ChapterDefinition<ChapterFile>, 'tasks'> {
  /** Counts from 1. It's also the number of files that run. */
  readonly number: number;
  readonly warmUp: ChapterTask;
  /** The warm-up comes first. */
  readonly tasks: readonly ChapterTask[];
}

export const clusterChapters: readonly ClusterChapter[] = DEFINITIONS.map((definition, at) => {
  const tasks = definition.tasks.map((task) => ({
    ...task,
    chapter: at + 1,
    file: CHAPTER_FILES.find((file) => file === task.file) ?? definition.file,
    typed: task.commands.every((line) => definition.commands.includes(line)) ? [] : task.commands,
  }));
  return { ...definition, number: at + 1, warmUp: tasks[0] as ChapterTask, tasks };
});

/** Its page shows all of the draft's files. */
export const lastChapter = clusterChapters.at(-1) as ClusterChapter;

/** Returns the name of the draft's hidden file with the commands that the reader typed in a chapter. */
export const commandsFileOf = ({ number }: ClusterChapter): string => `commands-${number}.yaml`;

export function chapterOfFile(file: string): ClusterChapter {
  const chapter = clusterChapters.find((each) => each.file === file);
  if (!chapter) throw new Error(`No chapter adds ${file}. Use one of ${CHAPTER_FILES.join(', ')}.`);
  return chapter;
}

export function experimentOfFile(file: string): Experiment {
  const { experiment } = chapterOfFile(file);
  if (!experiment)
    throw new Error(`The chapter that adds ${file} has no experiment. Add one to its definition.`);
  return experiment;
}

export function taskWithId(id: string): ChapterTask {
  const task = clusterChapters.flatMap(({ tasks }) => tasks).find((each) => each.id === id);
  if (!task) throw new Error(`There's no task ${id}. Add it to its chapter's definition.`);
  return task;
}
