/** Tests `cluster.scores`, which explains where the scheduler placed a Pod, and `compareDecisions`. */
import { expect, test } from 'vitest';
import { Cluster, type ClusterOptions, compareDecisions, type Decision, type Pod, printView } from '#engine';
import type { NodeOptions } from '../../src/cluster/node-options.ts';

const nodes: NodeOptions[] = [
  { name: 'big', cpu: '8' },
  { name: 'small', cpu: '2' },
  { name: 'tainted', taints: [{ key: 'example.com/spot', effect: 'NoSchedule' }] },
];

async function decisionFor(
  spec: Partial<Pod['spec']> = {},
  options: ClusterOptions = { nodes },
): Promise<Decision> {
  const cluster = new Cluster(options);
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { containers: [{ name: 'app', image: 'nginx', resources: { requests: { cpu: '1' } } }], ...spec },
  };
  await cluster.create(pod);
  await cluster.sleep('1s');
  return cluster.scores('web');
}

const onNode = (name: string) => ({
  affinity: {
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [name] }] }],
      },
    },
  },
});

test('a decision lists the feasible nodes first, and explains the winner', async () => {
  const decision = await decisionFor();
  expect(decision.nodes.map(({ node, verdict }) => `${node} ${verdict}`)).toEqual([
    'big won',
    'small feasible',
    'tainted refused',
  ]);
  expect(decision.node('tainted')?.refusal).toMatchObject({
    plugin: 'TaintToleration',
    reasons: ['node(s) had untolerated taint(s)'],
  });
  const total = decision.node('big')?.total;
  expect(decision.why).toBe(`big has the highest total, ${total}.`);
  for (const { scores, total: sum } of decision.nodes) {
    for (const { normalized, weight, weighted } of scores) expect(weighted).toBe(normalized * weight);
    if (sum !== undefined) expect(scores.reduce((all, { weighted }) => all + weighted, 0)).toBe(sum);
  }
});

test('a node that a PreFilter excluded shows kube-scheduler’s reason', async () => {
  const decision = await decisionFor(onNode('small'));
  expect(decision.nodes.map(({ node, verdict, refusal }) => [node, verdict, refusal?.plugin])).toEqual([
    ['small', 'won', undefined],
    ['big', 'refused', 'NodeAffinity'],
    ['tainted', 'refused', 'NodeAffinity'],
  ]);
  expect(decision.node('big')?.refusal?.reasons).toEqual([`node(s) didn't satisfy plugin(s) [NodeAffinity]`]);
  expect(decision.why).toBe('Only one node is left, so there’s nothing to score.');
});

test('an unschedulable Pod’s decision has the FailedScheduling message', async () => {
  const decision = await decisionFor({}, { nodes: [{ name: 'small', cpu: '500m' }] });
  expect(decision.winner).toBeUndefined();
  expect(decision.why).toContain('0/1 nodes are available: 1 Insufficient cpu.');
  expect(printView(decision.view())).toContain('Insufficient cpu');
});

test('compareDecisions marks a changed table cell, and shows both values', async () => {
  const before = await decisionFor();
  const after = await decisionFor(
    {},
    {
      nodes: [
        { name: 'big', cpu: '8', taints: [{ key: 'example.com/spot', effect: 'NoSchedule' }] },
        ...nodes.slice(1),
      ],
    },
  );
  const view = compareDecisions(before, after).view();
  if (view.kind !== 'table') throw new Error('a decision is a table');
  expect(view.title).toContain('big → small');
  const rows = new Map(view.rows.map((row) => [row[0]?.text.replace(' ✓', ''), row]));
  expect(rows.get('big')?.[1]).toMatchObject({ tone: 'changed' });
  expect(rows.get('big')?.[1]?.text).toBe('passes → node(s) had untolerated taint(s)');
  expect(rows.get('tainted')?.every(({ tone }) => tone !== 'changed')).toBe(true);
});
