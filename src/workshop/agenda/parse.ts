/** Reads an agenda's file, and looks up its IDs in the catalog. */
import { editDistance, nearest } from '../../engine/api/validation/spelling.ts';
import type { Mistake } from '../../explain/yaml-file/file-format.ts';
import { type Refused, readYamlFile } from '../../explain/yaml-file/read-file.ts';
import type { Agenda, Row, Subject } from './agenda.ts';
import type { Catalog } from './catalog.ts';
import { agendaFormat, type WrittenRow } from './format.ts';
import { END, JOIN, type Named, namedIn, VERBS, type Verb } from './subjects.ts';

type Filled = Pick<Named, 'subject' | 'title' | 'notes'>;

export function parseAgenda(
  input: Uint8Array | string,
  catalog: Catalog,
): { readonly agenda: Agenda } | Refused {
  const file = readYamlFile(input, agendaFormat);
  if ('problems' in file) return file;
  const { title, about = '', rows: written } = file.value;
  const named = namedIn(catalog);
  const mistakes: Mistake[] = [];
  const rows = written.flatMap((row, index) => {
    const found = lookUp(row, named);
    const message = typeof found === 'string' ? found : misplaced(found.subject, index, written.length);
    if (message) mistakes.push({ path: ['rows', index, ...verbsOf(row).slice(0, 1)], message });
    return typeof found === 'string' ? [] : rowOf(found, row);
  });
  if (mistakes.length > 0) return { problems: file.problemsOf(mistakes) };
  if (rows[0]?.kind !== 'join') rows.unshift(rowOf(JOIN, { minutes: 0 }));
  if (rows.at(-1)?.kind !== 'end') rows.push(rowOf(END, { minutes: 0 }));
  return { agenda: { title, about, rows: withStarts(rows) } };
}

const verbsOf = (row: WrittenRow): (Verb | 'say')[] =>
  [...VERBS, 'say' as const].filter((verb) => row[verb] !== undefined);

/** Returns a sentence if the row names nothing in the book. */
function lookUp(row: WrittenRow, named: readonly Named[]): Filled | string {
  const [verb, second] = verbsOf(row);
  if (!verb) return 'This row needs one of the fields “show”, “ask”, “task” and “say”.';
  if (second) return `This row has both “${verb}” and “${second}”. Start a new row with a dash.`;
  const id = String(row[verb]);
  if (verb === 'say') return { subject: { kind: 'say', sentence: id }, title: id, notes: '' };
  const hasNumber = ({ subject }: Named): boolean =>
    subject.kind === 'step' && `${subject.step.number}` === id;
  return (
    named.find((each) => each.verb === verb && (each.id === id || hasNumber(each))) ??
    adviceOn(verb, id, named)
  );
}

function adviceOn(verb: Verb, id: string, named: readonly Named[]): string {
  const start = /^(?:\w+:|\/)/.test(id)
    ? 'A row takes one of the book’s IDs, and never an address.'
    : `“${verb}” doesn’t know “${id}”.`;
  const ids = named.filter((each) => each.verb === verb).map((each) => each.id);
  const elsewhere = named.find((each) => each.id === id);
  const meant =
    nearest(id, ids) ?? ids.find((each) => each.endsWith(`/${id}`) || `/${id}/`.includes(`/${each}/`));
  if (elsewhere && !meant) return `${start} Did you mean “${elsewhere.verb}: ${id}”?`;
  const closest = ids.toSorted((a, b) => editDistance(id, a) - editDistance(id, b))[0];
  return meant ? `${start} Did you mean “${meant}”?` : `${start} The closest ID is “${closest}”.`;
}

function misplaced({ kind }: Subject, index: number, count: number): string | undefined {
  if (kind === 'join' && index > 0)
    return 'Only the first row can be “join”. To show that slide again, press J.';
  return kind === 'end' && index < count - 1 ? 'Only the last row can be “end”.' : undefined;
}

const rowOf = ({ subject, title, notes }: Filled, row: WrittenRow): Row => ({
  ...subject,
  title: row.title ?? title,
  notes: row.notes?.trim() ?? notes,
  start: 0,
  minutes: row.minutes,
  isOptional: row.optional ?? false,
});

function withStarts(rows: readonly Row[]): Row[] {
  let start = 0;
  return rows.map((row) => {
    start += row.minutes;
    return { ...row, start: start - row.minutes };
  });
}
