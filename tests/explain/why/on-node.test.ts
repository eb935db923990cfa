import { expect, test } from 'vitest';
import { stepPaths } from '../../../src/explain/why/steps.ts';
import { bookSteps } from '../../../src/generator/content/steps.ts';
import { explain, node, pod } from './objects.ts';

const at = (seconds: number): string => new Date(Date.UTC(2026, 0, 5, 9, 0, seconds)).toISOString();
const web = pod('web', { nodeName: 'a' }, '1', { uid: 'new', creationTimestamp: at(0) });
const withState = (state: object, conditions: object[] = [], ready = false) => ({
  ...web,
  status: {
    phase: 'Pending',
    conditions,
    containerStatuses: [{ name: 'app', ready, restartCount: 0, state }],
  },
});
const creating = withState({ waiting: { reason: 'ContainerCreating' } });
const event = (reason: string, seconds: number, message = '', uid = 'new') => ({
  kind: 'Event',
  metadata: { name: reason },
  involvedObject: { kind: 'Pod', name: 'web', uid },
  reason,
  message,
  firstTimestamp: at(seconds),
});
const timings = async (objects: object[]) =>
  (await explain(objects, web)).timings?.map(({ from, to, duration }) => `${from}-${to} ${duration}`);

test.each([
  ['FailedMount', 'configmap "settings" not found', 16],
  ['FailedCreatePodSandBox', 'no runtime for "gvisor" is configured', 17],
  ['FailedCreatePodSandBox', 'failed to setup network for sandbox: no IP addresses available', 18],
  ['Pulling', 'Pulling image "nginx"', 19],
])(
  'a Pod in ContainerCreating with the event %s (%s) is stuck at the book’s step %i',
  async (reason, quote, step) => {
    const answer = await explain([creating, event(reason, 9, quote), event('FailedAttachVolume', 1)]);
    expect(answer).toMatchObject({ step, notes: [{ quote }], doubts: [] });
  },
);

test("events of an earlier Pod with the same name don't count", async () => {
  const answer = await explain([creating, event('Pulling', 1, '', 'old')]);
  expect(answer).toMatchObject({ step: 16, doubts: [{ command: 'kubectl describe pod web -n default' }] });
});

test("an unresponsive node is reported as the cause, whatever the Pod's status says", async () => {
  const silent = { ...node('a'), status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } };
  expect((await explain([silent, creating])).title).toBe('Waiting for its node');
});

test('the duration of each step comes from events, or else from conditions', async () => {
  const conditions = Object.entries({ PodScheduled: 2, Ready: 60 }).map(([type, seconds]) => ({
    type,
    status: 'True',
    lastTransitionTime: at(seconds),
  }));
  const running = withState({ running: { startedAt: at(46) } }, conditions, true);
  const events = [
    event('Pulling', 5),
    event('Pulled', 45, 'Successfully pulled image "nginx" in 40.2s'),
    event('Created', 45),
    event('Started', 46),
  ];
  expect(await timings([running, ...events])).toEqual([
    '12-15 2s',
    '16-18 3s',
    '19-19 40.2s',
    '20-20 under 1s',
    '21-21 1s',
    '22-23 14s',
  ]);
  expect(await timings([running])).toEqual(['12-15 2s', '16-21 44s', '22-23 14s']);
  expect(await timings([creating, event('Scheduled', 1), event('FailedMount', 91)])).toEqual([
    '12-15 1s',
    '16-18 at least 90s so far',
  ]);
});

test("answers link to the book's steps", () => {
  expect(Object.fromEntries(bookSteps().map(({ number, path }) => [number, path]))).toMatchObject(stepPaths);
});

const warning = (reason: string, seconds: number, message: string) => ({
  ...event(reason, seconds, message),
  metadata: { name: `${reason}.${seconds}` },
  type: 'Warning',
});
const kindsIn = async (objects: object[]) => (await explain(objects, web)).clues?.map(({ kind }) => kind);
const inUse = 'for volume "disk" Volume is already used by pod(s) web-old';
const timeout = warning(
  'FailedMount',
  9,
  'Unable to attach or mount volumes: timed out waiting for the condition',
);
const late = warning('FailedCreatePodSandBox', 9, 'rpc error: desc = context deadline exceeded');

test.for([
  [warning('FailedAttachVolume', 1, `Multi-Attach error ${inUse}`), timeout, 'attached elsewhere'],
  [warning('FailedAttachVolume', 1, `Waiting for detach ${inUse}`), timeout, 'attached elsewhere'],
  [warning('FailedMount', 1, 'secret "tls" not found'), timeout, 'no object'],
  [warning('FailedCreatePodSandBox', 1, 'no runtime for "kata" is configured'), late, 'no runtime'],
] as const)(
  "a later, vaguer event doesn't hide a specific cause (case %#)",
  async ([first, second, kind]) => {
    expect(await kindsIn([creating, first, second])).toEqual([kind]);
    expect(await kindsIn([first, second])).toEqual([kind]);
  },
);

test('a failure to attach a volume is ignored once the volume is attached', async () => {
  const attached = { ...event('SuccessfulAttachVolume', 5, 'succeeded for volume "disk"'), type: 'Normal' };
  const failed = warning('FailedAttachVolume', 1, `Multi-Attach error ${inUse}`);
  expect(await kindsIn([creating, failed, attached, timeout])).toEqual([]);
});

const nodeThatIs = (status: string) => ({
  ...node('a'),
  status: { conditions: [{ type: 'Ready', status }] },
});

test('the answer blames the node if a Pod is only unready because its node is', async () => {
  const marked = withState({ running: {} }, [{ type: 'Ready', status: 'False' }], true);
  for (const objects of [
    [marked],
    [marked, nodeThatIs('False')],
    [warning('NodeNotReady', 1, 'Node is not ready')],
  ])
    expect((await explain(objects, web)).title).toBe("Not ready, because its node isn't");
});

test('the answer for a terminating Pod says what delays its deletion', async () => {
  const deleted = (deletionGracePeriodSeconds: number, finalizers: string[] = []) => ({
    ...web,
    metadata: { ...web.metadata, deletionTimestamp: at(600), deletionGracePeriodSeconds, finalizers },
  });
  expect((await explain([deleted(600)], web)).notes?.[0]?.text).toContain('up to 600 seconds');
  expect((await explain([deleted(0, ['example.com/keep'])], web)).notes?.[0]?.text).toContain(
    '`example.com/keep`',
  );
  expect(await kindsIn([deleted(30), event('Killing', 900)])).toEqual(['not stopped']);
  expect(await kindsIn([deleted(30, ['a']), nodeThatIs('Unknown')])).toEqual(['unconfirmed', 'finalizers']);
});
