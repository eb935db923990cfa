/** Tests the facts that a chapter's events carry for the captions. */
import { expect, test } from 'vitest';
import type { ChapterEvent } from '../../src/compact/chapters/chapter-log.ts';
import { diffFields } from '../../src/compact/chapters/field-changes.ts';
import { CHAPTER_FILES } from '../../src/explain/chapters/chapters.ts';
import { clusterAt, eventsOfType } from '../../src/explain/chapters/cluster-at.ts';
import { type ChapterChanges, runChapter } from './run-chapter.ts';

const readEvents = async <Type extends ChapterEvent['type']>(
  type: Type,
  chapter: number,
  changes?: ChapterChanges,
) => eventsOfType(clusterAt(await runChapter(chapter, changes)), type);

test('diffFields lists changed, added and removed fields, and ignores the UID and the version', () => {
  const second = { name: 'b', image: 'redis' };
  const before = {
    metadata: { uid: '1' },
    spec: { containers: [{ image: 'a' }] },
    status: { phase: 'Pending' },
  };
  const after = {
    metadata: { uid: '2', resourceVersion: '2', labels: { constructor: 'web' } },
    spec: { containers: [{ image: 'b' }, second], tolerations: [{ key: 'a' }], nodeName: null },
  };
  expect(diffFields(before, after)).toEqual([
    { path: 'metadata.labels.constructor', value: 'web' },
    { path: 'spec.containers[0].image', value: 'b', was: 'a' },
    { path: 'spec.containers[1]', value: second },
    { path: 'spec.tolerations[0]', value: { key: 'a' } },
    { path: 'spec.nodeName', value: null },
    { path: 'status.phase', was: 'Pending' },
  ]);
  expect(diffFields(after, structuredClone(after))).toEqual([]);
});

test('a sent Pod has its body, with a status only in chapter 1', async () => {
  const changes = { warmUps: ['run.ts'] } as const;
  const [[first], [second]] = [await readEvents('sent', 1, changes), await readEvents('sent', 2, changes)];
  expect(second?.body).toMatchObject({ metadata: { name: 'nginx' } });
  expect(diffFields(second?.body, first?.body)).toEqual([{ path: 'status.phase', value: 'Running' }]);
});

test('a mutated Pod has its changes', async () => {
  const [event] = await readEvents('mutated', 2);
  expect(event?.changes).toEqual([{ path: 'metadata.labels.team', value: 'web' }]);
});

test('a second bind is rejected once per Pod and command, with Kubernetes’ message', async () => {
  const events = await readEvents('rejected', 3, { edits: { 'scheduler.ts': [['continue', '{}']] } });
  expect(events.map(({ pod }) => pod)).toEqual(['nginx', 'nginx', 'redis']);
  expect(events[0]).toMatchObject({
    request: 'bind',
    at: 'server',
    by: { part: 'scheduler' },
    message:
      'Operation cannot be fulfilled on pods/binding "nginx": pod nginx is already assigned to node "node-1"',
  });
});

test.each([
  ['create', 'nginx', 'api.create(pod)'],
  ['update', 'nginx', 'api.update({ ...pod, spec: {} })'],
  ['status', 'gone', "api.send('PUT', '/namespaces/default/pods/gone/status', {})"],
  ['delete', 'gone', "api.delete({ metadata: { name: 'gone' } })"],
])('a refused %s from run.ts is one rejection', async (request, pod, code) => {
  const events = await readEvents('rejected', 1, {
    edits: { 'run.ts': [['return `', `await ${code}; return \``]] },
  });
  expect(events).toMatchObject([{ request, pod, at: 'server' }]);
});

test('a kubelet’s repeated copy is only logged if the runtime acts on it', async () => {
  const { commands } = await runChapter(4, { edits: { 'sync.ts': [['!isPulled', 'isPulled']] } });
  expect(commands[0]?.rows.map(({ words }) => words).join()).toContain(
    'reports ErrImagePull,node-1 sees nginx again,container for nginx',
  );
  const events = await readEvents('watched', 5, {
    warmUps: CHAPTER_FILES,
    commands: ['k run a --image nope'],
  });
  expect(events.filter(({ isRepeat }) => isRepeat)).toEqual([]);
});
