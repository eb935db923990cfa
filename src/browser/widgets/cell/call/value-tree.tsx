/** An object's fields as a folding tree, with the keys of ARIA's tree pattern. What's unfolded stays so for the next value. */
import type { ComponentChildren, VNode } from 'preact';
import { useState } from 'preact/hooks';
import { count } from '../../../../explain/words.ts';
import type { TableValue, ValueTable } from '../../../../runtime/calls/value-table.ts';

interface Props {
  readonly label: string;
  readonly table: ValueTable;
  /** Paths, such as `request/object`. */
  readonly openAtFirst: readonly string[];
}

interface Row {
  readonly path: string;
  readonly level: number;
  readonly name: string;
  /** Undefined in a row that only has words. */
  readonly value?: TableValue;
  /** Undefined if there's nothing to unfold. */
  readonly isOpen?: boolean | undefined;
}

/** A node and a request have many fields. These come first, and the others are folded into one row. */
const MAIN_FIELDS: ReadonlyMap<string, readonly string[]> = new Map([
  ['node', ['name', 'labels', 'allocatable', 'requested', 'pods', 'taints', 'node']],
  ['request', ['operation', 'name', 'namespace', 'object', 'oldObject', 'userInfo']],
]);
/** A folded object shows fields until they've taken about this many characters. */
const PREVIEW_CHARS = 28;
/** These fields tell one folded object from another. */
const LEADING = /^(?:name|metadata|containers)$/;

export function ValueTree({ label, table, openAtFirst }: Props): VNode {
  const [open, setOpen] = useState(openAtFirst);
  const [focused, setFocused] = useState('');
  const rows = rowsOf(table, open, table.root, '', 1);
  const current = rows.find(({ path }) => path === focused) ?? rows[0];
  const toggle = ({ path, isOpen }: Row): void => {
    if (isOpen !== undefined) setOpen(isOpen ? open.filter((each) => each !== path) : [...open, path]);
  };
  const press = (event: KeyboardEvent, row: Row, at: number): void => {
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
          onKeyDown={(event) => press(event, row, at)}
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

function rowsOf(
  table: ValueTable,
  open: readonly string[],
  parent: TableValue,
  path: string,
  level: number,
): Row[] {
  const { fields = [], omitted = 0 } = objectIn(table, parent) ?? {};
  const rowsOfField = ([name, value]: (typeof fields)[number]): Row[] => {
    const own = `${path && `${path}/`}${name.replaceAll('/', '//')}`;
    const object = objectIn(table, value);
    const isOpen = object?.fields.length || object?.omitted ? open.includes(own) : undefined;
    return [
      { path: own, level, name, value, isOpen },
      ...(isOpen ? rowsOf(table, open, value, own, level + 1) : []),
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
  // Every Pod begins with the same fields, and every node with the same labels.
  const isTelling = ([name]: (typeof fields)[number]): boolean =>
    !/^(?:apiVersion|kind)$|kubernetes\.io\//.test(name);
  const telling = (fields.some(isTelling) ? fields.filter(isTelling) : fields).toSorted(
    ([a], [b]) => Number(LEADING.test(b)) - Number(LEADING.test(a)),
  );
  const isSmall = size <= 3 && fields.every(([, inner]) => typeof inner === 'string');
  let room = depth > 1 ? PREVIEW_CHARS : 1;
  const shown = telling.filter(([name, inner]) => {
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
