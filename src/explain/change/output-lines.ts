/** A program's output as the lines that the reader sees, in a form that can be compared with another run's. */
import type { TraceEvent } from '#engine';
import type { Output } from '../../runtime/protocol.ts';
import { toYaml } from '../object-text.ts';
import { type KubectlTable, splitIntoBlocks } from '../printed/kubectl-tables.ts';
import { previewLoggedObject } from '../printed/logged-object.ts';
import { createNameShortener } from '../questions/generated-names.ts';
import { outputText } from './output-text.ts';

export interface ComparableRun {
  readonly events: readonly TraceEvent[];
  readonly outputs: readonly Output[];
}

export interface OutputLine {
  /** The cells of a table row. Any other line has a single cell. */
  readonly cells: readonly string[];
  /** The text to compare: the line with its ages, IDs and generated names masked. */
  readonly key: string;
  /** Whether the line is a table's header. */
  readonly isHead?: boolean;
  /**
   * The output that the line belongs to, if that output is drawn as a figure, such as a bar chart of scores.
   */
  readonly figure?: Output;
}

const AGE_TITLE = /^(?:AGE|CREATED|LAST SEEN)$/;
/**
 * Matches times outside an AGE column: `5s` in a table without a header, `(5s ago)` in RESTARTS, and
 * timestamps.
 */
const AGE = /(?<=\S {3,})(?:\d+[dhms]){1,2}(?= {3}|$)|\(\w+ ago\)|\d{4}-\d\d-\d\dT[\d:.]+Z/g;
/** Matches IDs that vary between runs: UIDs, container IDs, veth names and Linux namespace numbers. */
const ID =
  /\b(?:[\da-f]{8}-[\da-f-]{27}|(?=\d*[a-f])[\da-f]{13}(?:[\da-f]{51})?|veth[\da-f]{8}|40265\d{5})\b/g;

export function readOutputLines({ outputs, events }: ComparableRun): OutputLine[] {
  const shorten = createNameShortener(events);
  const keyOf = (text: string): string =>
    shorten(text.trimEnd())
      .replace(AGE, '…')
      .replace(ID, '…')
      .replace(/(\S)\s+/g, '$1 ');
  const plain = (text = ''): OutputLine[] =>
    text.split('\n').flatMap((line) => (line.trim() ? { cells: [line], key: keyOf(line) } : []));
  const table = ({ titles, rows }: KubectlTable): OutputLine[] => [
    { cells: titles, key: keyOf(titles.join(' ')), isHead: true },
    ...rows.map((cells) => ({
      cells,
      key: keyOf(cells.map((cell, at) => (AGE_TITLE.test(titles[at] ?? '') ? '…' : cell)).join(' ')),
    })),
  ];

  return outputs.flatMap((output) => {
    const [text, view] = [outputText([output]), output.kind === 'view' ? output.view : undefined];
    // A folded object counts as one line.
    if (previewLoggedObject(output)) return [{ cells: [text], key: keyOf(text), figure: output }];
    try {
      if (!view || view.kind === 'text')
        return splitIntoBlocks(text).flatMap((block) =>
          'rows' in block ? table(block) : block.lines.flatMap(plain),
        );
      if (view.kind === 'object') return [...plain(view.title), ...plain(toYaml(view.value))];
      if (view.kind === 'table' && view.columns.every(({ isCustom }) => isCustom === undefined)) {
        const titles = view.columns.map(({ title }) => `${title}`);
        const rows = view.rows.map((row) => row.map(({ text, detail = '' }) => `${text} ${detail}`.trim()));
        return [...plain(view.title), ...table({ titles, rows }), ...plain(view.caption)];
      }
    } catch {
      // A reader's `view()` can return anything. Its text can still be compared.
    }
    return plain(text).map((line) => ({ ...line, figure: output }));
  });
}
