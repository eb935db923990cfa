/** What an exercise's checks get to see. */

import { bugWords } from '../../../../src/compact/driver/bugs.ts';
import type { Refusal, Typed, Write } from '../../../../src/compact/driver/entries.ts';
import type { Terminal } from '../../../../src/compact/driver/terminal.ts';
import type { KubeObject } from '../../../../src/compact/objects.ts';

export interface SeenWrite extends Write {
  /** All objects, just before this write. */
  objects: KubeObject[];
}

/** What followed from some commands, and what's left after. */
export interface Seen {
  writes: SeenWrite[];
  refusals: Refusal[];
  objects: KubeObject[];
  pods: KubeObject[];
  /** Every command since the cluster started. */
  history: Typed[];
}

export interface Problem {
  words: string;
  /** The write that broke a rule. The log marks its row. */
  revision?: number;
}

/** What's wrong, if anything is. */
export type Finding = Problem | string | undefined;

export type Judge = (seen: Seen) => Finding;

export const ofKind = (kind: string, objects: KubeObject[]): KubeObject[] =>
  objects.filter((object) => object.kind === kind);

export const namesOf = (objects: KubeObject[]): string[] => objects.map(({ metadata }) => metadata.name);

/** A line such as `Ana$ kubectl …` says who types it. */
export async function tryCommands(
  terminal: Terminal,
  commands: string[],
  judge: Judge,
): Promise<Problem | undefined> {
  let objects = terminal.store.list();
  const writes: SeenWrite[] = [];
  const refusals: Refusal[] = [];
  for (const command of commands) {
    const [line = '', by] = command.split('$ ').reverse();
    const { entries } = await terminal.type(line, by);
    if (terminal.network.thrown) return { words: bugWords(terminal.network.thrown.bug) };
    for (const entry of entries) {
      if (entry.kind === 'refusal') refusals.push(entry);
      if (entry.kind !== 'write') continue;
      writes.push({ ...entry, objects });
      objects = objects.filter((object) => object !== entry.before).concat(entry.after ?? []);
    }
  }
  const pods = terminal.objects('Pod');
  const found = judge({ writes, refusals, objects, pods, history: terminal.typed });
  if (!found) return undefined;
  return typeof found === 'string' ? { words: found } : found;
}
