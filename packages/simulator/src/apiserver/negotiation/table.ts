/** Builds the Table responses for `kubectl get`. Loads on demand. Source: pkg/printers/tablegenerator.go. */
import type { KubeList, KubeObject } from '../../api/object.ts';
import type { Micros } from '../../sim/time.ts';
import type { TablePrinter } from '../resource.ts';
import { nameColumn } from '../resources/columns.ts';
import { columnDescription } from './column-descriptions.ts';

export interface TableRow {
  readonly cells: readonly (string | number | boolean)[];
  readonly conditions?: readonly unknown[];
  /** The row's object or just its metadata, depending on `includeObject`. Null for `None`. */
  readonly object: unknown;
}

/** A `Table` of meta.k8s.io: what `kubectl get` asks for. */
export interface Table {
  readonly kind: 'Table';
  readonly apiVersion: string;
  readonly metadata: {
    readonly resourceVersion?: string;
    readonly continue?: string;
    readonly remainingItemCount?: number;
  };
  readonly columnDefinitions: readonly {
    readonly name: string;
    readonly type: string;
    readonly format: string;
    readonly description: string;
    readonly priority: number;
  }[];
  readonly rows: readonly TableRow[];
}

/** The printer for kinds that don't define one. Source: k8s.io/apiserver/pkg/registry/rest/table.go. */
const defaultPrinter: TablePrinter = {
  columns: [nameColumn, { name: 'Created At', type: 'date' }],
  cells: ({ metadata }) => [metadata.name ?? '', metadata.creationTimestamp ?? ''],
};

/** Converts an object or a list to a Table. `include` is what each row embeds: None, Metadata or Object. */
export function tableOf(
  plural: string,
  printer: Partial<TablePrinter>,
  body: KubeObject | KubeList,
  apiVersion: string,
  include: string,
  now: Micros,
): Table {
  const { columns, cells, rowConditions } = { ...defaultPrinter, ...printer };
  // List items have no kind or apiVersion, so take those from the list.
  const typeMeta = { kind: body.kind.replace(/List$/, ''), apiVersion: body.apiVersion };
  const items = 'items' in body ? body.items.map((item) => ({ ...typeMeta, ...item })) : [body as KubeObject];
  const { resourceVersion, continue: token, remainingItemCount } = body.metadata as KubeList['metadata'];
  return {
    kind: 'Table',
    apiVersion,
    metadata: {
      ...(resourceVersion && { resourceVersion }),
      ...(token && { continue: token }),
      ...(remainingItemCount && { remainingItemCount }),
    },
    columnDefinitions: columns.map(({ name, type, format = '', description, priority = 0 }) => ({
      name,
      type,
      format,
      description: description ?? columnDescription(plural, name),
      priority,
    })),
    rows: items.map((object) => {
      const conditions = rowConditions?.(object) ?? [];
      return {
        cells: cells(object, now),
        ...(conditions.length > 0 && { conditions }),
        object: included(object, apiVersion, include),
      };
    }),
  };
}

function included(object: KubeObject, apiVersion: string, include: string): unknown {
  if (include === 'None') return null;
  return include === 'Object' ? object : partialObject(object, apiVersion);
}

export function partialObject({ metadata }: KubeObject, apiVersion: string): KubeObject {
  return { kind: 'PartialObjectMetadata', apiVersion, metadata };
}
