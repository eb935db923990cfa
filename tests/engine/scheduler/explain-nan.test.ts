import { expect, test } from 'vitest';
import { runText } from '../../content/run-cell.ts';

async function hintsFor(expression: string): Promise<string[]> {
  const { readerErrors = [], error } = await runText(`import { Cluster } from '#engine';
    const plugin = { name: 'Yours', score: (pod, node, state) => Math.round(${expression}) };
    const cluster = new Cluster({ nodes: 2, scheduler: { plugins: [{ plugin }] } });
    await cluster.kubectl('label node node-1 watts=40 size=4x');
    await cluster.kubectl('label node node-2 size=8x');
    await cluster.kubectl('run nginx --image nginx');
    await cluster.sleep('100ms');`);
  expect(error).toBeUndefined();
  return readerErrors.map((each) => Object(each).hint);
}

test.each([
  ['node.labels.watts', 'node-2. `node.labels.watts` is undefined', 'node.labels.watts ?? 0'],
  [
    "pod.metadata.labels['a.io/b']",
    "`pod.metadata.labels['a.io/b']` is undefined",
    "pod.metadata.labels['a.io/b'] ?? 0",
  ],
  [
    '1 + state.podRequests.ephemeralStorage',
    "Read `(state.podRequests.get('ephemeral-storage') ?? 0)`",
    "1 + (state.podRequests.get('ephemeral-storage') ?? 0)",
  ],
  ['10 * node.room', 'only exists in chapter 3', 'node.allocatable.allowedPodNumber - node.pods.length - 10'],
  ['pod.spec.activeDeadlineSeconds', 'give it a default', 'pod.spec.activeDeadlineSeconds ?? 0'],
  ['100 / node.pods.length', '`node.pods.length` is 0', '100 / (node.pods.length || 1)'],
  ['node.labels.size', '`node.labels.size` is "', 'parseInt(node.labels.size)'],
])(
  'the invalid score %s gets a hint with its cause, and the suggested fix works',
  async (wrong, hint, fixed) => {
    expect((await hintsFor(wrong))[0]).toContain(hint);
    expect(await hintsFor(fixed)).toEqual([]);
  },
);

test.each([
  'node.free',
  'node.pods.size',
  'pod.spec.containers[0].cpu',
  'node.node.spec.price',
  'state.count',
])('the hint for %s says that the field doesn’t exist, and advises no default', async (read) => {
  const [hint] = await hintsFor(read);
  expect(hint).toContain(`\`${read}\` doesn't exist`);
  expect(hint).not.toContain('default');
});
