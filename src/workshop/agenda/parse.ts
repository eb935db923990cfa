/** Parses an agenda's YAML file, and resolves its IDs against the book's catalog. */
import type { ImagesByName } from '../../browser/state/saved-work/images.ts';
import type { FieldMistake, YamlProblem } from '../../explain/yaml-file/file-format.ts';
import { decodeTextFile } from '../../explain/yaml-file/file-text.ts';
import { type RejectedFile, readYamlFile } from '../../explain/yaml-file/read-file.ts';
import type { Agenda, AgendaRow } from './agenda.ts';
import type { Catalog } from './catalog.ts';
import { agendaFormat, coerceScalars, type RawAgendaRow } from './format.ts';
import { type ResolvedRow, resolveRow } from './resolve-row.ts';
import { withRowKeys } from './row-keys.ts';
import { END, JOIN, listSubjects } from './subjects.ts';
import { explainTypos } from './typos.ts';
import { findWarnings } from './warnings.ts';

export interface ParsedAgenda {
  readonly agenda: Agenda;
  readonly warnings: readonly YamlProblem[];
  /** The line of the file on which each row starts. An `end` row that the file leaves out has none. */
  readonly firstLines: readonly number[];
  /** Returns the index of the agenda's row that a line of the file belongs to. Lines count from 1. */
  rowAtLine(line: number): number;
}

/** @param images the saved images. Any other image gets a warning. */
export function parseAgenda(
  input: Uint8Array | string,
  catalog: Catalog,
  images: ImagesByName = new Map(),
): ParsedAgenda | RejectedFile {
  const result = readAgenda(input, catalog, images);
  if ('agenda' in result) return result;
  const text = decodeTextFile(input, agendaFormat);
  return typeof text === 'string' ? { problems: explainTypos(text, result.problems) } : result;
}

function readAgenda(
  input: Uint8Array | string,
  catalog: Catalog,
  images: ImagesByName,
): ParsedAgenda | RejectedFile {
  const file = readYamlFile(input, agendaFormat, coerceScalars);
  if ('problems' in file) return file;
  const { title, about = '', rows: rawRows } = file.value;
  const entries = listSubjects(catalog);
  const mistakes: FieldMistake[] = [];
  const rows = rawRows.flatMap((row, index) => {
    const resolved = checkPosition(rawRows, index) ?? resolveRow(row, entries);
    if ('subject' in resolved) return buildRow(resolved, row);
    mistakes.push({ ...resolved, path: ['rows', index, ...resolved.path] });
    return [];
  });
  if (mistakes.length > 0) return { problems: file.problemsOf(mistakes) };
  const firstLines = rawRows.map((_, index) => file.lineOf(['rows', index]));
  if (!rows.some(({ kind }) => kind === 'join')) {
    rows.unshift(buildRow(JOIN, { minutes: 0 }));
    firstLines.unshift(1);
  }
  if (rows.at(-1)?.kind !== 'end') rows.push(buildRow(END, { minutes: 0 }));
  return {
    agenda: { title, about, rows: withRowKeys(withStartTimes(rows)) },
    warnings: findWarnings(file, images),
    firstLines,
    rowAtLine: (line) =>
      Math.max(
        0,
        firstLines.findLastIndex((first) => first <= line),
      ),
  };
}

function checkPosition(rows: readonly RawAgendaRow[], index: number): FieldMistake | undefined {
  const show = rows[index]?.show;
  if (show === JOIN.id && rows.slice(0, index).some(({ slide }) => !slide))
    return {
      path: ['show'],
      message: 'Only rows with “slide” can come before “join”. To show how to join again, press J.',
    };
  if (show === END.id && index < rows.length - 1)
    return { path: ['show'], message: 'Only the last row can be “end”.' };
  return undefined;
}

const buildRow = ({ subject, title, notes = '' }: ResolvedRow, row: RawAgendaRow): AgendaRow => ({
  ...subject,
  title: row.title ?? title,
  notes: row.notes?.trim() ?? (row.slideNotes ? '' : notes),
  slideNotes: row.slideNotes,
  handout: row.handout === true ? row.slide : row.handout || undefined,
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
