import { expect, test } from 'vitest';
import { linesOf } from '../../../../src/explain/questions/lines.ts';
import { podVersions } from '../../../../src/explain/questions/versions.ts';
import { runWith } from './play.ts';

const lines = linesOf(podVersions(await runWith(''), 'default/nginx'));

test.each([
  ['spec.containers.nginx.image', 'kubectl'],
  ['spec.containers.nginx.imagePullPolicy', 'defaults'],
  ['spec.serviceAccountName', 'ServiceAccount'],
  ['spec.priority', 'Priority'],
  ['metadata.uid', 'API server'],
  ['spec.nodeName', 'scheduler'],
  ['status.conditions.PodScheduled.status', 'scheduler'],
  ['status.phase', 'kubelet'],
])('%s is written by %s', (path, author) => {
  expect(lines.find((line) => line.path === path)?.author.name).toBe(author);
});
