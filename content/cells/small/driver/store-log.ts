/** What a run shows: the store's log, and the nodes. */
import type { KubeObject } from '../objects.ts';

export interface Column {
  title: string;
  /** One of the book's colors. `reader` is amber. */
  tone: string;
}

export interface Row {
  /** A refused write has none. */
  revision?: number;
  /** The index of the writer's column. */
  column: number;
  words: string;
  /** If it differs from the column's. */
  tone?: string;
  object?: KubeObject | undefined;
}

export interface Command {
  line: string;
  /** Who typed it, if the run has several people. */
  by?: string | undefined;
  printed: string;
  rows: Row[];
  /** How many rows were left out after these. */
  more: number;
}

export interface ShownPod {
  name: string;
  phase: string;
}

export interface ShownNode {
  name: string;
  places: number;
  pods: ShownPod[];
}

export interface Check {
  passed: boolean;
  words: string;
  outcome?: string;
}

export interface StoreLog {
  kind: 'store-log';
  columns: Column[];
  commands: Command[];
  /** How many of the first commands are folded away. */
  folded: number;
  /** What went wrong at the last command. */
  problem?: string | undefined;
  nodes: ShownNode[];
  /** The Pods that are on none of those nodes. */
  waiting: ShownPod[];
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
