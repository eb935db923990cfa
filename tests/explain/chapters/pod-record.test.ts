/** Tests the stored Pod next to a chapter's log, and the writer of each of its fields. */
import { expect, test } from 'vitest';
import type { ChapterLog } from '../../../src/compact/chapters/chapter-log.ts';
import { rowsOf } from '../../../src/explain/chapters/cluster-at.ts';
import { findOldValues, readRecords } from '../../../src/explain/chapters/pod-record.ts';
import { runChapter } from '../../compact/run-chapter.ts';

const listFields = (log: ChapterLog, pod: string, moment?: number): string[] | undefined =>
  readRecords(log, moment)
    .get(pod)
    ?.entries.map(({ value, writer }) => `${value} by ${writer}`);

test('nginx’s record fills in, and still says ContainerCreating when its container starts', async () => {
  const log = await runChapter(5);
  const fieldsAt = (words: string) =>
    listFields(log, 'nginx', rowsOf(log).findIndex((row) => row.words === words) + 1);
  const sent = ['nginx by run.ts', 'run=nginx by run.ts', 'team=web by admission.ts'];
  const placed = [...sent, 'node-1 by scheduler.ts'];
  expect(fieldsAt('adds team=web')).toBeUndefined();
  expect(fieldsAt('stores nginx')).toEqual([...sent, 'Pending by API server']);
  expect(fieldsAt('starts nginx')).toEqual([
    ...placed,
    '10.244.1.2 by sync.ts',
    'ContainerCreating by sync.ts',
  ]);
  expect(listFields(log, 'nginx')).toEqual([...placed, '10.244.1.2 by sync.ts', 'Running by report.ts']);
  expect(listFields(log, 'redis')).toContain('team=data by run.ts');
});

const SEND = "await api.send('POST', '/namespaces/default/pods', pod);";
const REPORT =
  "await api.send('PUT', '/namespaces/default/pods/nginx/status', { status: { phase: 'Running' } });";

test.each([
  ['run.ts', 'spec: {', "spec: { nodeName: 'node-3',", 'node-3 by run.ts'],
  ['run.ts', "kind: 'Pod',", "kind: 'Pod', status: { phase: 'Running' },", 'Pending by API server'],
  ['run.ts', SEND, SEND + REPORT, 'Running by run.ts'],
  ['admission.ts', '// This is', "pod.spec.nodeName ??= 'node-2'; //", 'node-2 by admission.ts'],
  ['admission.ts', '// This is', "pod.spec.containers[0].image = 'redis'; //", 'redis by admission.ts'],
  [
    'admission.ts',
    '// This is',
    "pod.spec.containers[1] = { name: 'log', image: 'busybox' }; //",
    'busybox by admission.ts',
  ],
])('with %s changed at “%s” to “%s”, the record has %s', async (file, text, replacement, field) => {
  const log = await runChapter(3, { edits: { [file]: [[text, replacement]] } });
  expect(listFields(log, 'nginx')).toContain(field);
});

test('a typed label is kubectl’s, a rejected change leaves the record, and other Pods have no fields', async () => {
  const commands = [
    'kubectl label pod nginx tier=front',
    'kubectl label pod nginx team=nobody --overwrite',
    'kubectl delete pod redis',
  ];
  const log = await runChapter(2, { commands });
  expect(listFields(log, 'nginx')).toEqual(
    expect.arrayContaining(['tier=front by kubectl', 'team=web by admission.ts']),
  );
  expect(Object.fromEntries(readRecords(log))).toMatchObject({
    miner: { state: 'rejected', entries: [] },
    redis: { state: 'deleted', entries: [] },
  });
});

test('a field that an edit has changed, added or removed has its old value', async () => {
  const edits = {
    'admission.ts': [["team: 'web', ...pod.metadata.labels", "team: 'data', app: 'x'"]],
  } as const;
  const [now, before] = [await runChapter(3, { edits }), await runChapter(3)].map((log) =>
    readRecords(log).get('nginx'),
  );
  expect(findOldValues(now, before).map(({ path, value }) => [path, value])).toEqual([
    ['metadata.labels.run', 'run=nginx'],
    ['metadata.labels.team', 'team=web'],
    ['metadata.labels.app', ''],
  ]);
});

test('the phase isn’t shown as removed once no reason hides it', async () => {
  const commands = ['crash nginx'];
  const logs = [await runChapter(5, { commands, warmUps: ['report.ts'] }), await runChapter(5, { commands })];
  const [now, before] = logs.map((log) => readRecords(log).get('nginx'));
  expect(
    findOldValues(now, before)
      .map(({ path }) => path)
      .sort(),
  ).toEqual(['status', 'status.restarts']);
});
