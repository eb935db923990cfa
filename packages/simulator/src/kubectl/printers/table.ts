/**
 * Columns as kubectl prints them. Source: k8s.io/cli-runtime/pkg/printers, `tableprinter.go`, and its tabwriter
 * (at least 6 wide, 3 between columns, the last cell of a line is not padded).
 */
import { labelsText } from '../../api/selector-text.ts';

const WIDTH_MIN = 6;
const PADDING = 3;

/**
 * Pads rows of cells into columns. Updates `widths` in place, so a watch can reuse it to keep later rows
 * aligned.
 */
export function alignColumns(lines: readonly (readonly string[])[], widths: number[] = []): string {
  // A row whose last cell has a line break ends a block. Later rows can't widen that block's columns.
  const end = lines.findIndex((cells) => cells.at(-1)?.includes('\n')) + 1;
  if (end > 0 && end < lines.length)
    return alignColumns(lines.slice(0, end), widths) + alignColumns(lines.slice(end), widths);
  for (const cells of lines) {
    cells.slice(0, -1).forEach((cell, column) => {
      widths[column] = Math.max(widths[column] ?? WIDTH_MIN, Array.from(cell).length + PADDING);
    });
  }
  const padded = (cell: string, column: number, { length }: readonly string[]): string =>
    column === length - 1 ? cell : cell + ' '.repeat((widths[column] ?? 0) - Array.from(cell).length);
  return lines.map((cells) => `${cells.map(padded).join('')}\n`).join('');
}

/** The API's Table (meta.k8s.io/v1), as far as printing needs it. */
export interface Table {
  readonly kind: 'Table';
  readonly metadata?: { readonly resourceVersion?: string; readonly continue?: string };
  readonly columnDefinitions: readonly {
    readonly name: string;
    readonly format?: string;
    readonly priority?: number;
  }[];
  readonly rows?: readonly TableRow[];
}

export interface TableRow {
  readonly cells: readonly unknown[];
  readonly object?: {
    readonly metadata?: {
      readonly name?: string;
      readonly namespace?: string;
      readonly labels?: Readonly<Record<string, string>>;
    };
  };
}

export interface TableOptions {
  readonly wide: boolean;
  readonly headers: boolean;
  readonly namespaces: boolean;
  readonly showLabels: boolean;
  readonly labelColumns: readonly string[];
  /** The text before each name, such as `pod/`, or ''. */
  readonly prefix: string;
}

export function printTable(table: Table, options: TableOptions): string {
  return alignColumns(tableLines(table, options));
}

/** Returns the cells to print for each line. A table without rows gives no lines, not even a header. */
export function tableLines(table: Table, options: TableOptions): string[][] {
  const rows = table.rows ?? [];
  if (rows.length === 0) return [];
  const shown = table.columnDefinitions.flatMap((column, index) =>
    options.wide || !column.priority ? [index] : [],
  );
  const labelHeaders = options.labelColumns.map((label) =>
    label.slice(label.lastIndexOf('/') + 1).toUpperCase(),
  );
  const header = [
    ...(options.namespaces ? ['NAMESPACE'] : []),
    ...shown.map((index) => (table.columnDefinitions[index]?.name ?? '').toUpperCase()),
    ...labelHeaders,
    ...(options.showLabels ? ['LABELS'] : []),
  ];
  const lines = rows.map(({ cells, object }) => {
    const labels = object?.metadata?.labels ?? {};
    return [
      ...(options.namespaces ? [object?.metadata?.namespace ?? ''] : []),
      ...shown.map(
        (index) =>
          (table.columnDefinitions[index]?.format === 'name' ? options.prefix : '') + cellText(cells[index]),
      ),
      ...options.labelColumns.map((label) => (Object.hasOwn(labels, label) && labels[label]) || ''),
      ...(options.showLabels ? [labelsText(labels)] : []),
    ];
  });
  return options.headers ? [header, ...lines] : lines;
}

function cellText(cell: unknown): string {
  if (cell === null || cell === undefined) return '';
  const text = String(cell);
  const end = text.search(/[\f\n\r]/);
  const line = end < 0 ? text : `${text.slice(0, end)}...`;
  return line.replaceAll('\x1b', '^[');
}
