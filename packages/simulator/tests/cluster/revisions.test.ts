import { expect, test } from 'vitest';
import { Cluster } from '#engine';

test.each([1, 3])(
  'with %i etcd members, lazily created built-in objects leave no gaps in the revisions',
  async (members) => {
    const cluster = new Cluster({ etcd: { members } });
    await cluster.kubectl('create configmap first');
    await cluster.kubectl('create deployment web --image nginx');
    await cluster.kubectl('get flowschemas');
    await cluster.kubectl('rollout status deployment web');
    const writes = [...cluster.trace.ofKind('etcd.put'), ...cluster.trace.ofKind('etcd.deleted')];
    const revisions = new Set(writes.map(({ data }) => data.revision));
    expect(Math.max(...revisions) - Math.min(...revisions) + 1).toBe(revisions.size);
    expect((await cluster.kubectl('get clusterrole view -o name')).exitCode).toBe(0);
  },
);
