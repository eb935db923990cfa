import type { Event } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly, KubeObject } from '../../../api/object.ts';
import type { Resource } from '../../resource.ts';
import { coreEventValidation, createEventsV1Validation } from '../../validation/event.ts';
import type { NewEvent } from './event-fields.ts';

/** The settings that Events in core/v1 and events.k8s.io/v1 share. Source: pkg/registry/core/event. */
const shared = {
  version: 'v1',
  resource: 'events',
  kind: 'Event',
  singular: 'event',
  shortNames: ['ev'],
  namespaced: true,
  storagePrefix: 'events',
  ttlSeconds: 3_600,
} as const;

export const events: Resource<Event> = {
  ...shared,
  group: '',
  canonicalize,
  ...coreEventValidation,
  loadFields: async () => (await import('./event-fields.ts')).eventFields,
  loadTable: async () => (await import('./event-table.ts')).eventTable,
};

export const newEvents: Resource<NewEvent> = {
  ...shared,
  group: 'events.k8s.io',
  ...createEventsV1Validation(toCore),
  loadFields: async () => (await import('./event-fields.ts')).newEventFields,
  loadTable: async () => {
    const { columns, cells } = (await import('./event-table.ts')).eventTable;
    return { columns, cells: (event, now) => cells(toCore(event), now) };
  },
  storedAs: { resource: events, toStorage: toCore, fromStorage: fromCore },
};

/** Adds the fields that the real API server prints even when they're empty. */
function canonicalize(draft: Event): void {
  const shown = draft as unknown as Record<string, unknown>;
  for (const key of ['firstTimestamp', 'lastTimestamp', 'eventTime']) shown[key] ??= null;
  draft.source ??= {};
  draft.reportingComponent ??= '';
  draft.reportingInstance ??= '';
}

/** Each field's name in core/v1, followed by its name in events.k8s.io/v1. */
const names = [
  ['involvedObject', 'regarding'],
  ['reason', 'reason'],
  ['message', 'note'],
  ['source', 'deprecatedSource'],
  ['firstTimestamp', 'deprecatedFirstTimestamp'],
  ['lastTimestamp', 'deprecatedLastTimestamp'],
  ['count', 'deprecatedCount'],
  ['type', 'type'],
  ['eventTime', 'eventTime'],
  ['series', 'series'],
  ['action', 'action'],
  ['related', 'related'],
  ['reportingComponent', 'reportingController'],
  ['reportingInstance', 'reportingInstance'],
] as const;

function toCore(event: DeepReadonly<NewEvent>): Event {
  const core: Record<string, unknown> = { kind: 'Event', apiVersion: 'v1', metadata: event.metadata };
  for (const [coreName, name] of names) if (event[name] !== undefined) core[coreName] = event[name];
  canonicalize(core as unknown as Event);
  return core as unknown as Event;
}

function fromCore(object: DeepReadonly<KubeObject>): NewEvent {
  const core = object as unknown as Record<string, unknown>;
  const event: Record<string, unknown> = {
    kind: 'Event',
    apiVersion: 'events.k8s.io/v1',
    metadata: object.metadata,
  };
  for (const [coreName, name] of names)
    if (core[coreName] !== undefined && core[coreName] !== '') event[name] = core[coreName];
  return event as unknown as NewEvent;
}
