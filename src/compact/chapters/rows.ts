/** Turns what followed from a command into the log's rows. */

import { isSame } from '../cluster/objects.ts';
import type { Entry, Thrown, Write } from '../driver/entries.ts';
import { rowOf } from '../driver/log-of.ts';
import type { Bug, Column, Place } from '../driver/store-log.ts';
import type { KubeObject } from '../objects.ts';
import { wordsOf } from '../words.ts';
import type { ChapterEvent, ChapterRow } from './chapter-log.ts';
import { type EventEntry, senderOf } from './journal.ts';

export const COLUMNS: Column[] = [
  { title: 'kubectl', tone: 'kubectl', file: 'run.ts' },
  { title: 'API server', tone: 'server', file: 'admission.ts' },
  { title: 'scheduler', tone: 'scheduler', file: 'scheduler.ts' },
  { title: 'kubelet', tone: 'kubelet', file: 'sync.ts' },
  { title: 'runtime', tone: 'runtime' },
];
/** For each command. Rows with an event have no limit. */
const CONSOLE_ROWS_MAX = 20;
const REPEATS_MAX = 3;

/** Finds a column by its title or file. Nodes are kubelets. */
function columnOf(name: string): number {
  const at = COLUMNS.findIndex(({ title, file }) => name === title || name === file);
  return at < 0 ? columnOf('kubelet') : at;
}

/** If the stack names no file, use the file that was called. */
export const bugWithFile = ({ sender, bug }: Thrown): Bug =>
  sender.endsWith('.ts') ? { file: sender, ...bug } : bug;

export function rowsOfEntries(entries: Entry[]): ChapterRow[] {
  const problems = new Set<string>();
  let consoleRows = 0;
  return entries.flatMap((entry) => {
    // These refusals already have an event, or are printed.
    if (entry.kind === 'refusal' && (entry.byAdmission || entry.sender === 'kubectl')) return [];
    const row = { ...rowOfEntry(entry), ...causeOf(entry) };
    if (row.event) return row;
    if (row.kind === 'log') {
      if (++consoleRows <= CONSOLE_ROWS_MAX) return row;
      return consoleRows === CONSOLE_ROWS_MAX + 1 ? { ...row, words: '… and more lines' } : [];
    }
    // A part runs into the same problem whenever it wakes.
    if (problems.has(row.words)) return [];
    problems.add(row.words);
    return row;
  });
}

function causeOf(entry: Entry): Place {
  if (entry.kind === 'error') return { functionName: Object(entry.error).functionName };
  const { file, line, functionName } = entry;
  return { file, line, functionName };
}

/** Returns the node whose runtime or kubelet has acted. */
function nodeOf({ event }: ChapterRow): string | undefined {
  if (event?.type === 'runtime') return event.node;
  return event && 'by' in event ? event.by.node : undefined;
}

/** If a command involves several nodes, starts each of their rows with the node's name. */
export function nameNodes(rows: ChapterRow[]): ChapterRow[] {
  const nodes = rows.flatMap((row) => {
    const { event } = row;
    return (
      (event?.type === 'started'
        ? event.part.node
        : event?.type === 'watched'
          ? event.to.node
          : nodeOf(row)) ?? []
    );
  });
  if (new Set(nodes).size < 2) return rows;
  return rows.map((row) => (nodeOf(row) ? { ...row, words: `${nodeOf(row)}: ${row.words}` } : row));
}

/**
 * Shortens the log of parts that never come to rest. An event that keeps repeating only appears the first and
 * the last time, so that a replay still ends in the right state.
 */
export function foldRepeats(all: ChapterRow[]): { rows: ChapterRow[]; more: number } {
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

function rowOfEntry(entry: Entry): ChapterRow {
  const column = columnOf(entry.sender);
  if (entry.kind === 'write') return rowOfWrite(entry);
  if (entry.kind === 'error') return rowOf({ ...entry, bug: bugWithFile(entry) }, column);
  const { event, text, file } = entry as EventEntry;
  if (!event) return rowOf(entry, file ? columnOf(file) : column);
  return { column, words: text, event, ...styleOf(event) };
}

function styleOf(event: ChapterEvent): Partial<ChapterRow> {
  if (event.type === 'rejected') return { kind: 'refusal', tone: 'bad', detail: event.message };
  if (event.type === 'runtime' && event.refusal)
    return {
      kind: 'refusal',
      tone: 'bad',
      detail: `The runtime on ${event.node} refuses, because ${event.refusal}.`,
    };
  if (event.type === 'curl') return { kind: 'log', tone: event.result === 'welcome' ? 'good' : 'bad' };
  return { kind: 'log' };
}

function rowOfWrite(write: Write): ChapterRow {
  const { sender, revision, before, after } = write;
  const object = (after ?? before) as KubeObject;
  const by = senderOf(sender);
  return {
    // kubectl only asks. The API server does the storing.
    column: columnOf(by.part === 'kubectl' ? 'API server' : by.part),
    revision,
    words: describeWrite(write),
    object,
    event: { type: after ? 'stored' : 'deleted', by, object },
  };
}

function describeWrite(write: Write): string {
  const { sender, before, after } = write;
  if (!before) return `stores ${after?.metadata.name}`;
  const status = after?.status?.reason ?? after?.status?.phase;
  const isReport = senderOf(sender).node && status && !isSame(before.status, after?.status);
  return isReport ? `reports ${status}` : wordsOf(write);
}
