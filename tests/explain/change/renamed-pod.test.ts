import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { describeRenamedPod } from '../../../src/explain/change/renamed-pod.ts';

test.each([
  ['/metadata/name', 'The Pod is now called web, so the program can’t find it as nginx.'],
  ['/spec/containers/0/name', undefined],
])('describeRenamedPod reports a renamed Pod, but not a renamed container: %s', async (path, sentence) => {
  const cluster = new Cluster({
    admission: {
      mutating: [
        {
          name: 'rename.example.com',
          rules: [{ operations: ['CREATE'], resources: ['pods'] }],
          review: () => ({ allowed: true, patch: [{ op: 'replace', path, value: 'web' }] }),
        },
      ],
    },
  });
  await cluster.kubectl('run nginx --image nginx');
  expect(describeRenamedPod(cluster.trace.events)).toEqual(sentence);
});
