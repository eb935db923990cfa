/**
 * Builds the columns that `kubectl get` shows for a custom resource.
 * Source: k8s.io/apiextensions-apiserver/pkg/registry/customresource/tableconvertor.
 */

import type { CustomResourceDefinitionVersion } from '../../api/generated/apiextensions-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { age } from '../../api/tables.ts';
import type { TableColumn, TablePrinter } from '../resource.ts';
import { nameColumn } from '../resources/columns.ts';
import { valuesAt } from './field-path.ts';

const defaultColumns = [{ name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' }] as const;

export function printerOf(version: DeepReadonly<CustomResourceDefinitionVersion>): TablePrinter {
  const columns = version.additionalPrinterColumns?.length
    ? version.additionalPrinterColumns
    : defaultColumns;
  return {
    columns: [
      nameColumn,
      ...columns.map(({ name, type, ...column }): TableColumn => {
        const { format, priority, description } = column as Partial<TableColumn>;
        const path = `Custom resource definition column (in JSONPath format): ${column.jsonPath}`;
        return {
          name,
          type: type as TableColumn['type'],
          ...(format && { format }),
          ...(columns !== defaultColumns && { description: description || path }),
          priority: priority ? 1 : 0,
        };
      }),
    ],
    cells: (object, now) => [
      object.metadata.name ?? '',
      ...columns.map(({ type, jsonPath }) => {
        const [value] = valuesAt(object, jsonPath);
        return type === 'date' && typeof value === 'string' ? age(value, now) : cell(value, type);
      }),
    ],
  };
}

/**
 * Converts a value to a table cell. Returns null if it's missing, or doesn't fit a number or boolean column.
 */
function cell(value: unknown, type: string): string | number | boolean {
  const none = null as unknown as string;
  if (value === undefined || value === null) return none;
  if (type === 'integer' || type === 'number')
    return typeof value === 'number' ? (type === 'integer' ? Math.trunc(value) : value) : none;
  if (type === 'boolean') return typeof value === 'boolean' ? value : none;
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}
