/** Parses an agenda's YAML file, and resolves its IDs against the book's catalog. */
import { editDistance, nearest } from '../../engine/api/validation/spelling.ts';
import type { FieldMistake } from '../../explain/yaml-file/file-format.ts';
import { type RejectedFile, readYamlFile } from '../../explain/yaml-file/read-file.ts';
import type { Agenda, AgendaRow, RowSubject } from './agenda.ts';
import type { Catalog } from './catalog.ts';
import { agendaFormat, type RawAgendaRow } from './format.ts';
import { withRowKeys } from './row-keys.ts';
import { END, JOIN, listSubjects, type SubjectEntry, VERBS, type Verb } from './subjects.ts';

type ResolvedRow = Pick<SubjectEntry, 'subject' | 'title' | 'notes'>;

export function parseAgenda(
  input: Uint8Array | string,
  catalog: Catalog,
): { readonly agenda: Agenda } | RejectedFile {
  const file = readYamlFile(input, agendaFormat);
  if ('problems' in file) return file;
  const { title, about = '', rows: rawRows } = file.value;
  const entries = listSubjects(catalog);
  const mistakes: FieldMistake[] = [];
  const rows = rawRows.flatMap((row, index) => {
    const resolved = resolveRow(row, entries);
    const message =
      typeof resolved === 'string' ? resolved : checkPosition(resolved.subject, index, rawRows.length);
    if (message) mistakes.push({ path: ['rows', index, ...verbsOf(row).slice(0, 1)], message });
    return typeof resolved === 'string' ? [] : buildRow(resolved, row);
  });
  if (mistakes.length > 0) return { problems: file.problemsOf(mistakes) };
  if (rows[0]?.kind !== 'join') rows.unshift(buildRow(JOIN, { minutes: 0 }));
  if (rows.at(-1)?.kind !== 'end') rows.push(buildRow(END, { minutes: 0 }));
  return { agenda: { title, about, rows: withRowKeys(withStartTimes(rows)) } };
}

const verbsOf = (row: RawAgendaRow): (Verb | 'say')[] =>
  [...VERBS, 'say' as const].filter((verb) => row[verb] !== undefined);

/** Finds the step, question or task that a row refers to. Returns an error message if the row is invalid. */
function resolveRow(row: RawAgendaRow, entries: readonly SubjectEntry[]): ResolvedRow | string {
  const [verb, second] = verbsOf(row);
  if (!verb) return 'This row needs one of the fields “show”, “ask”, “task” and “say”.';
  if (second) return `This row has both “${verb}” and “${second}”. Start a new row with a dash.`;
  const id = String(row[verb]);
  if (verb === 'say') return { subject: { kind: 'say', sentence: id }, title: id, notes: '' };
  const hasNumber = ({ subject }: SubjectEntry): boolean =>
    subject.kind === 'step' && `${subject.step.number}` === id;
  return (
    entries.find((each) => each.verb === verb && (each.id === id || hasNumber(each))) ??
    describeUnknownId(verb, id, entries)
  );
}

function describeUnknownId(verb: Verb, id: string, entries: readonly SubjectEntry[]): string {
  const start = /^(?:\w+:|\/)/.test(id)
    ? 'A row takes one of the book’s IDs, and never an address.'
    : `“${verb}” doesn’t know “${id}”.`;
  const ids = entries.filter((each) => each.verb === verb).map((each) => each.id);
  const elsewhere = entries.find((each) => each.id === id);
  const suggestion =
    nearest(id, ids) ?? ids.find((each) => each.endsWith(`/${id}`) || `/${id}/`.includes(`/${each}/`));
  if (elsewhere && !suggestion) return `${start} Did you mean “${elsewhere.verb}: ${id}”?`;
  const closest = ids.toSorted((a, b) => editDistance(id, a) - editDistance(id, b))[0];
  return suggestion ? `${start} Did you mean “${suggestion}”?` : `${start} The closest ID is “${closest}”.`;
}

function checkPosition({ kind }: RowSubject, index: number, count: number): string | undefined {
  if (kind === 'join' && index > 0)
    return 'Only the first row can be “join”. To show that slide again, press J.';
  return kind === 'end' && index < count - 1 ? 'Only the last row can be “end”.' : undefined;
}

const buildRow = ({ subject, title, notes }: ResolvedRow, row: RawAgendaRow): AgendaRow => ({
  ...subject,
  title: row.title ?? title,
  notes: row.notes?.trim() ?? notes,
  key: '',
  start: 0,
  minutes: row.minutes,
  isOptional: row.optional ?? false,
});

function withStartTimes(rows: readonly AgendaRow[]): AgendaRow[] {
  let start = 0;
  return rows.map((row) => {
    start += row.minutes;
    return { ...row, start: start - row.minutes };
  });
}
