/** `display` turns any value into a View. The page draws the View, and Node.js prints it as text. */

import { diffArrays } from 'diff/lib/diff/array.js';
import type { PatchOperation } from '../api/patch/json-patch.ts';
import { host } from '../sim/host.ts';
import type { TraceEvent } from '../trace/events.ts';
import { formatEvent } from '../trace/text.ts';

/** How a table cell is highlighted. In a table that compares two results, `changed` marks what differs. */
export type Tone = 'plain' | 'good' | 'bad' | 'muted' | 'changed' | 'winner';

/** A cell of a table that `display` shows. */
export interface TableCell {
  readonly text: string;
  readonly tone?: Tone;
  /** A second line that's shown if there's room, such as the plugin that rejected a node. */
  readonly detail?: string;
}

/** A column of a table that `display` shows. `note` is a tooltip that explains the title. */
export interface TableColumn {
  readonly title: string;
  readonly align?: 'start' | 'end';
  readonly note?: string;
  /** In a table of scores, whether this column is for a plugin that isn't built in. */
  readonly isCustom?: boolean;
}

/** One plugin or webhook in the admission chain, and what it did. */
export interface ChainLink {
  readonly name: string;
  readonly phase: 'mutating' | 'validating';
  readonly outcome: 'unchanged' | 'changed' | 'allowed' | 'denied' | 'failed';
  readonly note?: string;
  readonly patch?: readonly PatchOperation[];
}

/** One field of a stored object, with its bytes in hexadecimal. Long values are shortened. */
export interface ByteRow {
  readonly offset: string;
  readonly bytes: string;
  /** What the bytes mean: a field's name and value. Nested fields are indented. */
  readonly field: string;
}

/**
 * A line of an object, and the component that wrote it. `isNew` means that the previous version didn't have
 * it.
 */
export interface WrittenLine {
  readonly text: string;
  readonly writer: string;
  readonly isNew: boolean;
}

/** An object after one write, with the component that sent the request. */
export interface WrittenVersion {
  readonly writer: string;
  readonly request: string;
  readonly lines: readonly WrittenLine[];
}

/** The output of `display` as plain JSON, such as a text, a table or a diff. */
export type View =
  | { readonly kind: 'text'; readonly text: string }
  | {
      readonly kind: 'table';
      readonly title?: string;
      readonly columns: readonly TableColumn[];
      readonly rows: readonly (readonly TableCell[])[];
      /** A sentence below the table. */
      readonly caption?: string;
      /**
       * Whether the table is from `compareSchedulers`. The workbench hides it, because it draws the same
       * figures.
       */
      readonly isComparison?: boolean;
    }
  | { readonly kind: 'object'; readonly title?: string; readonly value: unknown }
  | { readonly kind: 'diff'; readonly title?: string; readonly before: unknown; readonly after: unknown }
  | {
      readonly kind: 'chain';
      readonly title?: string;
      readonly links: readonly ChainLink[];
      readonly before: unknown;
      readonly after: unknown;
    }
  | {
      readonly kind: 'bytes';
      readonly title: string;
      readonly rows: readonly ByteRow[];
      readonly caption: string;
    }
  | { readonly kind: 'versions'; readonly title: string; readonly versions: readonly WrittenVersion[] }
  | { readonly kind: 'trace'; readonly title?: string; readonly events: readonly TraceEvent[] };

/** An object with its own way to be displayed, such as a Decision, an AdmissionRecord or a Trace. */
export interface Displayable {
  view(): View;
}

/** Shows values on the page, or prints them in Node.js. For a command's result, it shows what the command printed. */
export function display(...values: readonly unknown[]): void {
  for (const value of values) {
    const view = viewOf(value);
    host.output(view, printView(view));
  }
}

function viewOf(value: unknown): View {
  if (isDisplayable(value)) return value.view();
  if (value instanceof Promise) {
    throw new TypeError('display got a promise. Write `display(await …)` to show its result.');
  }
  if (value instanceof Error) return { kind: 'text', text: `${value.name}: ${value.message}` };
  if (isCommandResult(value)) return { kind: 'text', text: (value.stdout + value.stderr).trimEnd() };
  if (typeof value === 'object' && value !== null) return { kind: 'object', value };
  return { kind: 'text', text: String(value) };
}

const isCommandResult = (value: unknown): value is { stdout: string; stderr: string } =>
  typeof value === 'object' &&
  value !== null &&
  'stdout' in value &&
  'stderr' in value &&
  'exitCode' in value;

function isDisplayable(value: unknown): value is Displayable {
  return typeof value === 'object' && value !== null && 'view' in value && typeof value.view === 'function';
}

/** Formats a View as plain text, the way `display` prints it in Node.js. */
export function printView(view: View): string {
  switch (view.kind) {
    case 'text':
      return view.text;
    case 'table':
      return [view.title, printTable(view.columns, view.rows), view.caption].filter(Boolean).join('\n');
    case 'object':
      return [view.title, JSON.stringify(view.value, null, 2)].filter(Boolean).join('\n');
    case 'diff':
      return [view.title, printDiff(view.before, view.after)].filter(Boolean).join('\n');
    case 'chain':
      return [view.title, ...view.links.map(printLink)].filter(Boolean).join('\n');
    case 'bytes':
      return [view.title, ...view.rows.map(printBytes), view.caption].join('\n');
    case 'versions':
      return [view.title, ...view.versions.map(printVersion)].join('\n');
    case 'trace':
      return [view.title, ...view.events.map(formatEvent)].filter(Boolean).join('\n');
  }
}

function printTable(columns: readonly TableColumn[], rows: readonly (readonly TableCell[])[]): string {
  const widths = columns.map((column, index) =>
    rows.reduce((width, row) => Math.max(width, row[index]?.text.length ?? 0), column.title.length),
  );
  const line = (texts: readonly string[]): string =>
    texts
      .map((text, index) =>
        columns[index]?.align === 'end' ? text.padStart(widths[index] ?? 0) : text.padEnd(widths[index] ?? 0),
      )
      .join('  ')
      .trimEnd();
  return [
    line(columns.map((column) => column.title)),
    ...rows.map((row) => line(row.map((cell) => cell.text))),
  ].join('\n');
}

const printBytes = ({ offset, bytes, field }: ByteRow): string => `${offset}  ${bytes.padEnd(22)}  ${field}`;

const printVersion = ({ writer, lines }: WrittenVersion): string =>
  `${writer} wrote ${lines.flatMap(({ text, isNew }) => (isNew ? text : [])).join(', ')}`;

function printLink(link: ChainLink): string {
  const patch = link.patch?.map((operation) => `\n    ${JSON.stringify(operation)}`).join('') ?? '';
  return `${link.phase.padEnd(10)} ${link.outcome.padEnd(9)} ${link.name}${link.note ? `: ${link.note}` : ''}${patch}`;
}

function printDiff(before: unknown, after: unknown): string {
  return diffLines(JSON.stringify(before, null, 2).split('\n'), JSON.stringify(after, null, 2).split('\n'))
    .filter((line) => line.change !== 'same')
    .map((line) => `${line.change === 'added' ? '+' : '-'} ${line.text}`)
    .join('\n');
}

export interface DiffLine {
  readonly change: 'same' | 'added' | 'removed';
  readonly text: string;
}

/** Compares two lists of lines like `diff`, and marks each line as the same, added or removed. */
export function diffLines(before: readonly string[], after: readonly string[]): DiffLine[] {
  return diffArrays([...before], [...after]).flatMap(({ added, removed, value }) =>
    value.map((text): DiffLine => ({ change: added ? 'added' : removed ? 'removed' : 'same', text })),
  );
}
