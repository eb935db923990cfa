import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import type { ClusterChapter } from './chapters.ts';
import { clusterAt } from './cluster-at.ts';
import { CURL, GET } from './definitions/commands.ts';

/** Suggests the chapter's next idea that the reader hasn't typed, and the commands that show its result. */
export function suggestCommands({ commands, ideas }: ClusterChapter, log: ChapterLog): string[] {
  const typed = log.commands.slice(commands.length).map(({ line }) => line);
  const next = clusterAt(log).pods.has('nginx') ? ideas.filter((line) => !typed.includes(line)) : commands;
  return [...next.slice(0, 1), GET, CURL];
}
