/** The fields of an Event that a field selector can match. */

import type { Event } from '../../../api/generated/core-v1.ts';
import type { KubeObject, MicroTime, Time } from '../../../api/object.ts';
import type { SelectableFields } from '../../resource.ts';

/** An Event in the API group events.k8s.io/v1. It has the same data as a core Event, with different field names. */
export interface NewEvent extends KubeObject {
  eventTime?: MicroTime | null;
  series?: { count?: number; lastObservedTime?: MicroTime };
  reportingController?: string;
  reportingInstance?: string;
  action?: string;
  reason?: string;
  regarding?: Event['involvedObject'];
  related?: Event['involvedObject'];
  note?: string;
  type?: string;
  deprecatedSource?: Event['source'];
  deprecatedFirstTimestamp?: Time | null;
  deprecatedLastTimestamp?: Time | null;
  deprecatedCount?: number;
}

export const eventFields: SelectableFields<Event> = {
  fieldNames: [
    'involvedObject.kind',
    'involvedObject.namespace',
    'involvedObject.name',
    'involvedObject.uid',
    'involvedObject.apiVersion',
    'involvedObject.resourceVersion',
    'involvedObject.fieldPath',
    'reason',
    'reportingComponent',
    'source',
    'type',
  ],
  fields: (event) => ({
    ...Object.fromEntries(
      Object.entries(event.involvedObject).map(([key, value]) => [`involvedObject.${key}`, value]),
    ),
    reason: event.reason ?? '',
    reportingComponent: event.reportingComponent ?? '',
    source: event.source?.component || (event.reportingComponent ?? ''),
    type: event.type ?? '',
  }),
};

export const newEventFields: SelectableFields<NewEvent> = {
  fieldNames: [
    'regarding.kind',
    'regarding.namespace',
    'regarding.name',
    'regarding.uid',
    'reason',
    'reportingController',
    'type',
  ],
  fields: (event) => ({
    ...Object.fromEntries(
      Object.entries(event.regarding ?? {}).map(([key, value]) => [`regarding.${key}`, value]),
    ),
    reason: event.reason ?? '',
    reportingController: event.reportingController ?? '',
    type: event.type ?? '',
  }),
};
