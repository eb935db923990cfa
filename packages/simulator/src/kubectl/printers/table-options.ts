import type { KubeList, KubeObject } from '../../api/object.ts';
import { age } from '../../api/tables.ts';
import type { Micros } from '../../sim/time.ts';
import { kindName, type ResourceType } from '../resource/resources.ts';
import type { Session } from '../session.ts';
import type { Table, TableOptions } from './table.ts';

/**
 * Returns the options for printing a Table, from the command's flags. `withKind` puts the kind before each
 * name.
 */
export const tableOptions = ({ flags }: Session, type: ResourceType, withKind: boolean): TableOptions => ({
  wide: flags.get('output') === 'wide',
  headers: !flags.on('no-headers'),
  namespaces: flags.on('all-namespaces') && type.namespaced,
  showLabels: flags.on('show-labels'),
  labelColumns: flags.all('label-columns').flatMap((columns) => columns.split(',')),
  prefix: withKind ? `${kindName(type)}/` : '',
});

/**
 * Returns a response as a Table. If the server sent plain objects, builds a table of their names and ages.
 */
export function asTable(response: Table | KubeObject | KubeList, now: Micros): Table {
  if (response.kind === 'Table') return response as Table;
  const objects = 'items' in response ? response.items : [response as KubeObject];
  return {
    kind: 'Table',
    columnDefinitions: [{ name: 'Name', format: 'name' }, { name: 'Age' }],
    rows: objects.map((object) => ({
      cells: [object.metadata.name, age(object.metadata.creationTimestamp, now)],
      object,
    })),
  };
}
