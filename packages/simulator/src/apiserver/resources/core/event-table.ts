/** An Event as `kubectl get events` shows it. Source: pkg/printers/internalversion/printers.go `printEvent`. */

import type { Event } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { age } from '../../../api/tables.ts';
import { column, nameColumn, table, wideColumn } from '../columns.ts';

export const eventTable = table<Event>(
  column('Last Seen', (event, now) => age(lastSeen(event), now)),
  column('Type', ({ type }) => type ?? ''),
  column('Reason', ({ reason }) => reason ?? ''),
  column('Object', objectText),
  wideColumn('Subobject', ({ involvedObject }) => involvedObject.fieldPath ?? ''),
  wideColumn('Source', sourceText),
  column('Message', ({ message }) => (message ?? '').trim()),
  wideColumn('First Seen', (event, now) => age(firstSeen(event), now)),
  wideColumn('Count', ({ series, count }) => series?.count ?? count ?? 1),
  { ...nameColumn, priority: 1 },
);

const firstSeen = (event: DeepReadonly<Event>) => event.firstTimestamp ?? event.eventTime;

const lastSeen = (event: DeepReadonly<Event>) =>
  event.series?.lastObservedTime ?? event.lastTimestamp ?? firstSeen(event);

function objectText({ involvedObject: { kind, name } }: DeepReadonly<Event>): string {
  return (kind ?? '').toLowerCase() + (name ? `/${name}` : '');
}

function sourceText({ source, reportingComponent, reportingInstance }: DeepReadonly<Event>): string {
  const component = source?.component || reportingComponent || '';
  const instance = source?.host || reportingInstance;
  return instance ? `${component}, ${instance}` : component;
}
