/** Turns what followed from a command into the log's rows. */
import { wordsOf } from '../words.ts';
import type { Entry, Typed } from './entries.ts';
import type { Command, Row } from './store-log.ts';

interface RowOptions {
  /** How many rows of each kind a command shows. Rows with an event have no limit, as the picture needs them. */
  rowsShown: number;
  /** Gives a row its column and any fields of its own. Returns undefined to leave the row out. */
  customize(entry: Entry): (Partial<Row> & Pick<Row, 'column'>) | undefined;
  /** Refusals and errors with the same key are only shown once. */
  keyOf?(row: Row): string;
}

export function buildCommand(
  typed: Typed,
  { rowsShown, customize, keyOf = JSON.stringify }: RowOptions,
): Command {
  const { line, by, printed, failed, note, entries } = typed;
  const rows: Row[] = [];
  const problems = new Set<string>();
  const counts = { write: 0, refusal: 0, log: 0, error: 0 };
  for (const entry of entries) {
    const { kind } = entry;
    const custom = customize(entry);
    if (!custom) continue;
    const row = { ...buildRow(entry), ...custom };
    // A part runs into the same problem whenever it wakes.
    if (kind === 'refusal' || kind === 'error') {
      if (problems.has(keyOf(row))) continue;
      problems.add(keyOf(row));
    }
    if ('event' in row || ++counts[kind] <= rowsShown) rows.push(row);
    else if (kind === 'log' && counts.log === rowsShown + 1) rows.push({ ...row, words: '… and more lines' });
  }
  const more = Math.max(counts.write - rowsShown, 0);
  return { line, by, printed: printed.join('\n'), failed, note, rows, more };
}

function buildRow(entry: Entry): Omit<Row, 'column'> {
  const { file, line, functionName } = entry.kind === 'error' ? entry.bug : entry;
  const place = { file, line, functionName };
  switch (entry.kind) {
    case 'write': {
      const { revision, before, after, admission } = entry;
      return { revision, words: wordsOf(entry), object: after ?? before, admission, ...place };
    }
    case 'refusal': {
      const { kind, reason, message, byAdmission } = entry;
      const admission = byAdmission ? 'refused' : undefined;
      return { kind, tone: 'bad', words: `refused: ${reason}`, detail: message, admission, ...place };
    }
    case 'log':
      return { kind: 'log', tone: 'quiet', words: entry.text, ...place };
    case 'error': {
      const { name, message, hint } = entry.bug;
      return { kind: 'error', tone: 'bad', words: `${name}: ${message}`, detail: hint, ...place };
    }
  }
}
