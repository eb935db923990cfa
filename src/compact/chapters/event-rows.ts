/** Adds the chapters' events and columns to the driver's rows. */

import { isSame } from '../cluster/objects.ts';
import type { Entry, Refusal, Typed, Write } from '../driver/entries.ts';
import { buildCommand } from '../driver/rows.ts';
import type { Column } from '../driver/store-log.ts';
import type { KubeObject } from '../objects.ts';
import { wordsOf } from '../words.ts';
import type { ChapterCommand, ChapterEvent, ChapterRow } from './chapter-log.ts';
import { describeRejection, type EventEntry, type RequestCause, senderOf } from './journal.ts';

export const COLUMNS: Column[] = [
  { title: 'kubectl', tone: 'kubectl', file: 'run.ts' },
  { title: 'API server', tone: 'server', file: 'admission.ts' },
  { title: 'scheduler', tone: 'scheduler', file: 'scheduler.ts' },
  { title: 'kubelet', tone: 'kubelet', file: 'sync.ts' },
  { title: 'runtime', tone: 'runtime' },
];
/** How often one event may appear for a command. */
const REPEATS_MAX = 3;

/** Finds a column by its title or file. Nodes are kubelets. */
function columnOf(name: string): number {
  const at = COLUMNS.findIndex(({ title, file }) => name === title || name === file);
  return at < 0 ? columnOf('kubelet') : at;
}

export function buildChapterCommand(typed: Typed): ChapterCommand {
  const command = buildCommand(typed, { rowsShown: 20, customize, keyOf });
  return { ...command, ...foldRepeats(nameNodes(command.rows)) };
}

/** Refusals and errors with the same key are only shown once for a command. */
const keyOf = ({ words, event }: ChapterRow): string => (event ? JSON.stringify(event) : words);

/** Returns the node whose runtime or kubelet has acted. */
function nodeOf({ event }: ChapterRow): string | undefined {
  if (event?.type === 'runtime') return event.node;
  return event && 'by' in event ? event.by.node : undefined;
}

/** Returns the node whose kubelet has started, or has received a copy. Those rows always name their node. */
function notifiedNodeOf({ event }: ChapterRow): string | undefined {
  if (event?.type === 'started') return event.part.node;
  return event?.type === 'watched' ? event.to.node : undefined;
}

/** If a command involves several nodes, starts each of their rows with the node's name. */
function nameNodes(rows: ChapterRow[]): ChapterRow[] {
  const nodes = rows.flatMap((row) => nodeOf(row) ?? notifiedNodeOf(row) ?? []);
  if (new Set(nodes).size < 2) return rows;
  return rows.map((row) => (nodeOf(row) ? { ...row, words: `${nodeOf(row)}: ${row.words}` } : row));
}

/**
 * Shortens the log of parts that never come to rest. An event that keeps repeating only appears the first and
 * the last time, so that a replay still ends in the right state.
 */
function foldRepeats(all: ChapterRow[]): { rows: ChapterRow[]; more: number } {
  const repeats = new Map<string, ChapterRow[]>();
  for (const row of all) {
    const { event, words, object } = row;
    if (!event) continue;
    const key = `${words} ${'pod' in event ? event.pod : object?.metadata.name}`;
    repeats.set(key, [...(repeats.get(key) ?? []), row]);
  }
  const folded = new Set(
    [...repeats.values()].flatMap((rows) => (rows.length > REPEATS_MAX ? rows.slice(1, -1) : [])),
  );
  return {
    rows: all.filter((row) => !folded.has(row)),
    more: [...folded].filter(({ revision }) => revision).length,
  };
}

function customize(entry: Entry): (Partial<ChapterRow> & { column: number }) | undefined {
  const column = columnOf(entry.sender);
  switch (entry.kind) {
    case 'write': {
      const by = senderOf(entry.sender);
      const object = (entry.after ?? entry.before) as KubeObject;
      return {
        // kubectl only asks. The API server does the storing.
        column: by.part === 'kubectl' ? columnOf('API server') : column,
        words: describeWrite(entry),
        event: { type: entry.after ? 'stored' : 'deleted', by, object },
      };
    }
    case 'refusal': {
      const { sender, message, byAdmission, write }: Refusal & RequestCause = entry;
      // Admission's refusals already have an event, and the engine's kubectl prints its own.
      if (byAdmission || (sender === 'kubectl' && !write)) return undefined;
      if (!write) return { column };
      const event: ChapterEvent = { type: 'rejected', ...write, by: senderOf(sender), at: 'server', message };
      return { column: columnOf('API server'), words: describeRejection(write), event };
    }
    case 'error':
      return { column, functionName: Object(entry.error).functionName };
    case 'log': {
      const { event, file }: EventEntry = entry;
      return event ? { column, event, ...styleOf(event) } : { column: file ? columnOf(file) : column };
    }
  }
}

function styleOf(event: ChapterEvent): Partial<ChapterRow> {
  if (event.type === 'rejected') return { kind: 'refusal', tone: 'bad', detail: event.message };
  if (event.type === 'runtime' && event.refusal)
    return {
      kind: 'refusal',
      tone: 'bad',
      detail: `The runtime on ${event.node} refuses, because ${event.refusal}.`,
    };
  if (event.type === 'curl') return { tone: event.result === 'welcome' ? 'good' : 'bad' };
  return { tone: undefined };
}

function describeWrite(write: Write): string {
  const { sender, before, after } = write;
  if (!before) return `stores ${after?.metadata.name}`;
  const status = after?.status?.reason ?? after?.status?.phase;
  const isReport = senderOf(sender).node && status && !isSame(before.status, after?.status);
  return isReport ? `reports ${status}` : wordsOf(write);
}
