/**
 * Tests the different validation of core/v1 and events.k8s.io Events (pkg/apis/core/validation/events.go).
 */
import { expect, test } from 'vitest';
import type { ApiStatus } from '../../src/api/status.ts';
import { testServer } from './server.ts';

const coreEvents = '/api/v1/namespaces/default/events';
const eventsV1 = '/apis/events.k8s.io/v1/namespaces/default/events';
const event = {
  metadata: { name: 'a', namespace: 'default' },
  eventTime: '2026-01-01T00:00:00.000000Z',
  reportingController: 'example.com/c',
  reportingInstance: 'c-1',
  action: 'Wait',
  reason: 'Waiting',
  type: 'Normal',
  regarding: { kind: 'Pod', name: 'p', namespace: 'default' },
};

/** Creates an Event, and optionally updates it. Returns the invalid fields, or `true` if it's accepted. */
const errorsOf = (path: string, body: object, change?: object): Promise<unknown> => {
  const { sim, send } = testServer();
  return sim.call('test', async () => {
    const first = await send('POST', path, body);
    const { status, body: answer } = change ? await send('PUT', `${path}/a`, { ...body, ...change }) : first;
    return status < 300 || (answer as ApiStatus).details?.causes?.map(({ field }) => field);
  });
};

test.each([
  [coreEvents, { involvedObject: {} }, true],
  [coreEvents, { involvedObject: { namespace: 'other' } }, ['involvedObject.namespace']],
  [
    coreEvents,
    { involvedObject: {}, eventTime: event.eventTime },
    [
      'reportingComponent',
      'reportingComponent',
      'reportingComponent',
      'reportingInstance',
      'action',
      'reason',
    ],
  ],
  [eventsV1, {}, true],
  [eventsV1, { eventTime: null }, ['eventTime']],
  [eventsV1, { type: 'Odd', deprecatedCount: 1 }, ['type', 'count']],
  [eventsV1, { series: { count: 1, lastObservedTime: event.eventTime } }, ['series.count']],
  [eventsV1, { reportingController: 'default-scheduler' }, true],
])('POST %s validates an Event with %j', async (path, part, errors) => {
  const body = path === coreEvents ? { metadata: event.metadata, ...part } : { ...event, ...part };
  expect(await errorsOf(path, body)).toEqual(errors);
});

test('an update of an events.k8s.io Event may only change its series', async () => {
  expect(await errorsOf(eventsV1, event, { series: { count: 2, lastObservedTime: event.eventTime } })).toBe(
    true,
  );
  expect(await errorsOf(eventsV1, event, { note: 'Other' })).toEqual(['message']);
});
