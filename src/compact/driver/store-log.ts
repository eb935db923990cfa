/** What a run shows: the store's log, and the nodes. */
import type { KubeObject } from '../objects.ts';

export interface Column {
  title: string;
  /** One of the book's colors. `reader` is amber. */
  tone: string;
  /** The file with this writer's decisions. */
  file?: string;
}

/** A line in one of the reader's files, such as `update.ts`. */
export interface Place {
  file?: string | undefined;
  line?: number | undefined;
  /** A function whose whole body is meant, such as `score`. */
  functionName?: string | undefined;
}

export interface Bug extends Place {
  name: string;
  message: string;
  hint?: string;
}

export interface Row extends Place {
  /** A write has none. */
  kind?: 'refusal' | 'log' | 'error';
  /** Only a write has one. */
  revision?: number;
  /** The index of the writer's column. */
  column: number;
  words: string;
  /** If it differs from the column's. */
  tone?: string | undefined;
  object?: KubeObject | undefined;
  /** A refusal's message, or the advice for an error. */
  detail?: string | undefined;
  /** What `mutate` changed, or `refused` if a hook said no. */
  admission?: string | undefined;
}

/** What the book says about a command. Backticks mark code. */
export interface Note {
  words: string;
  /** Whether the page offers a full cluster for the command: the Playground, or in a chapter, Part 2's. */
  needsPlayground?: boolean;
}

export interface Command {
  line: string;
  /** Who typed it, if the run has several people. */
  by?: string | undefined;
  printed: string;
  failed?: boolean;
  note?: Note | undefined;
  rows: Row[];
  /** How many writes were left out after these. */
  more: number;
}

export interface ShownPod {
  name: string;
  phase: string;
  image?: string | undefined;
  node?: string | undefined;
}

export interface ShownNode {
  name: string;
  places: number;
  isCordoned?: boolean;
  pods: ShownPod[];
}

export interface Check {
  passed: boolean;
  isUntried?: boolean;
  words: string;
  outcome?: string;
}

export interface StoreLog {
  /** Where the program ran. The page adds this, so a log from the build doesn't have it. */
  readonly ranIn?: 'sandbox' | 'webcontainer';
  kind: 'store-log';
  columns: Column[];
  commands: Command[];
  /** How many of the first commands are folded away. */
  folded: number;
  /** What went wrong at the last command. */
  problem?: string | undefined;
  /** The write that the problem is about. */
  wrongRevision?: number | undefined;
  nodes: ShownNode[];
  /** The Pods that are on none of those nodes. */
  waiting: ShownPod[];
  /** The first error. The run goes on after it. */
  bug?: Bug;
  /** Only an exercise has these. */
  checks?: Check[];
}

export function textOf(log: StoreLog): string {
  const lines = log.commands.flatMap((command) => [
    `$ ${command.line}`,
    command.printed,
    ...command.rows.map(({ revision, column, words }) => {
      const writer = log.columns[column]?.title;
      return `  ${revision ?? '-'} ${writer}: ${words}`;
    }),
    command.more > 0 && `  and ${command.more} more`,
  ]);
  return [...lines, log.problem].filter(Boolean).join('\n');
}
