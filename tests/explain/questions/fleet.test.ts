/** Tests the captions that explain why a node is empty in the Playground's picture. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { nodeReason } from '../../../src/browser/pictures/fleet/reasons.ts';
import { fleetsAt } from '../../../src/explain/questions/fleet.ts';

const tainted = { name: 'c', taints: [{ key: 'gpu', effect: 'NoSchedule' as const }] };

/** Runs a kubectl command, and returns the nodes' captions in alphabetical order. */
async function reasonsAfter(cluster: Cluster, line: string): Promise<string[]> {
  await cluster.kubectl(line);
  await cluster.sleep('5s');
  return fleetsAt(cluster.trace, [cluster.trace.length])
    .flatMap((fleet) => fleet.nodes.flatMap((node) => nodeReason(node, fleet, false)?.[1] ?? []))
    .sort();
}

test('an empty node’s caption says whether it lost a tie, was filtered out, or lost its Pods', async () => {
  const cluster = new Cluster({ nodes: [{ name: 'a' }, { name: 'b' }, tainted] });
  expect(await reasonsAfter(cluster, 'run one --image nginx')).toEqual([
    'Empty: it tied, and lost the draw',
    'Was ruled out. Has a taint',
  ]);
  expect(await reasonsAfter(cluster, 'run two --image nginx')).toEqual(['Was ruled out. Has a taint']);
  expect(await reasonsAfter(cluster, 'delete pod two')).toContain('Empty: its Pods are gone');
});

test('an empty node’s caption says when other nodes scored higher', async () => {
  const small = { name: 'b', cpu: '1', memory: '1Gi' };
  const cluster = new Cluster({ nodes: [{ name: 'a', cpu: '16', memory: '64Gi' }, small] });
  expect(await reasonsAfter(cluster, 'run one --image nginx')).toEqual(['Empty: others scored higher']);
});

test('an empty node has a reason, even if the scheduler never ran', async () => {
  const line = `run one --image nginx --overrides '{"spec":{"nodeName":"node-1"}}'`;
  expect(await reasonsAfter(new Cluster({ nodes: 2 }), line)).toEqual(['Empty: no Pod asked for it']);
});

test.for([
  ['run one --image nginx', '1s'],
  ['create configmap a', '20s'],
] as const)(
  'fleetsAt lists all nodes at the start of a run that was stopped early: %s',
  async ([line, span]) => {
    const cluster = new Cluster({ nodes: [{ name: 'a' }, { name: 'b' }, tainted] });
    await cluster.kubectl(line);
    await cluster.sleep(span);
    const [fleet] = fleetsAt({ events: cluster.trace.events, untraced: [] }, [0]);
    expect(fleet?.nodes.map(({ name }) => name)).toEqual(['a', 'b', 'c']);
  },
);

test('a node’s caption stops mentioning the cordon after uncordon', async () => {
  const cluster = new Cluster({ nodes: 2 });
  await cluster.kubectl('cordon node-2');
  expect(await reasonsAfter(cluster, 'run one --image nginx')).toEqual(['Drained and cordoned']);
  expect(await reasonsAfter(cluster, 'uncordon node-2')).toEqual(['Empty: running Pods stay put']);
});
