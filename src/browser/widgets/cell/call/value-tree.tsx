/**
 * Shows an object as a collapsible tree, with the keyboard controls of ARIA's tree pattern. Expanded paths
 * stay expanded when the value changes.
 */
import type { ComponentChildren, VNode } from 'preact';
import { useState } from 'preact/hooks';
import { count } from '../../../../explain/words.ts';
import type { TableValue, ValueTable } from '../../../../runtime/calls/value-table.ts';

interface Props {
  readonly label: string;
  readonly table: ValueTable;
  /** The paths that start expanded, such as `request/object`. */
  readonly openAtFirst: readonly string[];
}

interface Row {
  readonly path: string;
  readonly level: number;
  readonly name: string;
  /** The field's value, or undefined in a label row such as "3 more fields". */
  readonly value?: TableValue;
  /** Whether the row is expanded, or undefined if it has no children. */
  readonly isOpen?: boolean | undefined;
}

/** A node and a request have many fields. These come first, and the others are folded into one row. */
const MAIN_FIELDS: ReadonlyMap<string, readonly string[]> = new Map([
  ['node', ['name', 'labels', 'allocatable', 'requested', 'pods', 'taints', 'node']],
  ['request', ['operation', 'name', 'namespace', 'object', 'oldObject', 'userInfo']],
]);
/** The approximate length of a collapsed object's one-line preview. */
const PREVIEW_CHARS = 28;
/** The fields that come first in a preview, because they identify the object. */
const LEADING = /^(?:name|metadata|containers)$/;

export function ValueTree({ label, table, openAtFirst }: Props): VNode {
  const [open, setOpen] = useState(openAtFirst);
  const [focused, setFocused] = useState('');
  const rows = buildRows(table, open, table.root, '', 1);
  const current = rows.find(({ path }) => path === focused) ?? rows[0];
  const toggle = ({ path, isOpen }: Row): void => {
    if (isOpen !== undefined) setOpen(isOpen ? open.filter((each) => each !== path) : [...open, path]);
  };
  const handleKey = (event: KeyboardEvent, row: Row, at: number): void => {
    const items = (event.currentTarget as Element).parentElement?.children;
    const go = (to: number): void => (items?.[to] as HTMLElement | undefined)?.focus();
    const action = {
      ArrowDown: () => go(at + 1),
      ArrowUp: () => go(at - 1),
      ArrowRight: () => (row.isOpen ? go(at + 1) : toggle(row)),
      ArrowLeft: () =>
        row.isOpen ? toggle(row) : go(rows.slice(0, at).findLastIndex(({ level }) => level < row.level)),
      Home: () => go(0),
      End: () => go(rows.length - 1),
      Enter: () => toggle(row),
      ' ': () => toggle(row),
    }[event.key];
    if (!action || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    action();
  };
  if (rows.length === 0) return <samp>{previewOf(table, table.root, 1)}</samp>;
  return (
    <div class="value-tree" role="tree" aria-label={label} translate={false}>
      {rows.map((row, at) => (
        <div
          key={row.path}
          role="treeitem"
          aria-level={row.level}
          aria-expanded={row.isOpen}
          tabIndex={row === current ? 0 : -1}
          style={{ '--level': row.level }}
          onFocus={() => setFocused(row.path)}
          onKeyDown={(event) => handleKey(event, row, at)}
          onClick={() => toggle(row)}
        >
          {row.value === undefined ? (
            <i>{row.name}</i>
          ) : (
            <>
              <b>{row.name}:</b> {!row.isOpen && previewOf(table, row.value, 2)}
            </>
          )}
        </div>
      ))}
    </div>
  );
}

const objectIn = ({ objects }: ValueTable, value: TableValue) =>
  typeof value === 'number' ? objects[value] : undefined;

function buildRows(
  table: ValueTable,
  open: readonly string[],
  parent: TableValue,
  path: string,
  level: number,
): Row[] {
  const { fields = [], omitted = 0 } = objectIn(table, parent) ?? {};
  const rowsOfField = ([name, value]: (typeof fields)[number]): Row[] => {
    const fieldPath = `${path && `${path}/`}${name.replaceAll('/', '//')}`;
    const object = objectIn(table, value);
    const isOpen = object?.fields.length || object?.omitted ? open.includes(fieldPath) : undefined;
    return [
      { path: fieldPath, level, name, value, isOpen },
      ...(isOpen ? buildRows(table, open, value, fieldPath, level + 1) : []),
    ];
  };
  const main = MAIN_FIELDS.get(path);
  const rows = (main?.flatMap((wanted) => fields.filter(([name]) => name === wanted)) ?? fields).flatMap(
    rowsOfField,
  );
  const others = main ? fields.filter(([name]) => !main.includes(name)) : [];
  if (others.length > 0) {
    const isOpen = open.includes(`${path}/…`);
    rows.push({ path: `${path}/…`, level, name: count(others.length, 'more field'), isOpen });
    if (isOpen) rows.push(...others.flatMap(rowsOfField));
  }
  if (omitted > 0) rows.push({ path: `${path}/!`, level, name: `${count(omitted, 'field')} not kept` });
  return rows;
}

function previewOf(table: ValueTable, value: TableValue, depth: number): ComponentChildren {
  const object = objectIn(table, value);
  if (!object) return <span class={classOf(`${value}`)}>{value}</span>;
  const { kind, fields, omitted } = object;
  const size = fields.length + omitted;
  const isList = kind === 'Array' || kind === 'Set';
  const start = `${kind === 'Map' || kind === 'Set' ? `${kind} ` : ''}${isList ? '[' : '{'}`;
  const end = isList ? ']' : '}';
  if (size === 0 || depth === 0) return `${start}${size > 0 ? '…' : ''}${end}`;
  // Skip the fields and labels that all Pods or nodes have, because they don't help to tell objects apart.
  const isDistinctive = ([name]: (typeof fields)[number]): boolean =>
    !/^(?:apiVersion|kind)$|kubernetes\.io\//.test(name);
  const distinctive = (fields.some(isDistinctive) ? fields.filter(isDistinctive) : fields).toSorted(
    ([a], [b]) => Number(LEADING.test(b)) - Number(LEADING.test(a)),
  );
  const isSmall = size <= 3 && fields.every(([, inner]) => typeof inner === 'string');
  let room = depth > 1 ? PREVIEW_CHARS : 1;
  const shown = distinctive.filter(([name, inner]) => {
    const fits = room > 0 || (isSmall && depth > 1);
    room -= name.length + (typeof inner === 'string' ? inner.length + 4 : PREVIEW_CHARS);
    return fits;
  });
  const items = shown.map(([name, inner], at) => [
    at > 0 && ', ',
    !isList && `${name}: `,
    previewOf(table, inner, depth - 1),
  ]);
  return [isList && size > 1 && `(${size}) `, start, ' ', items, shown.length < size && ', …', ' ', end];
}

function classOf(text: string): string | undefined {
  if (text === 'function') return undefined;
  return /^['"]/.test(text) ? 'hl-string' : 'hl-constant';
}
