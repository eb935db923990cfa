/** Builds the tables that `kubectl get` prints. Source: pkg/printers/internalversion/printers.go. */

import type { LabelSelector } from '../../api/generated/core-v1.ts';
import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import { selectorText } from '../../api/selector-text.ts';
import { age } from '../../api/tables.ts';
import type { Micros } from '../../sim/time.ts';
import type { TableColumn, TablePrinter } from '../resource.ts';

type Cell<T> = (object: DeepReadonly<T>, now: Micros) => string | number | boolean;

/** A column's heading, and the function that computes its cell for an object. */
export type Column<T> = TableColumn & { readonly cell: Cell<T> };

export const table = <T extends KubeObject>(...columns: readonly Column<T>[]): TablePrinter<T> => ({
  columns,
  cells: (object, now) => columns.map(({ cell }) => cell(object, now)),
});

export function column<T>(name: string, cell: Cell<T>, type: TableColumn['type'] = 'string'): Column<T> {
  return { name, type, cell };
}

/** A column that only `-o wide` shows. */
export function wideColumn<T>(name: string, cell: Cell<T>): Column<T> {
  return { name, type: 'string', priority: 1, cell };
}

export const nameColumn = {
  ...column<KubeObject>('Name', ({ metadata }) => metadata.name ?? ''),
  format: 'name',
};

export const ageColumn = column<KubeObject>('Age', ({ metadata }, now) =>
  age(metadata.creationTimestamp, now),
);

/** Formats a selector on one line. Source: metav1.FormatLabelSelector. */
export const selectorCell = (selector: DeepReadonly<LabelSelector> | undefined): string =>
  selectorText(selector) || '<none>';

/** Lists the first three items, and says how many more there are: `a,b,c + 2 more...`. */
export const firstThree = (items: readonly string[], count = items.length): string =>
  items.slice(0, 3).join(',') + (items.length > 3 ? ` + ${count - 3} more...` : '');
