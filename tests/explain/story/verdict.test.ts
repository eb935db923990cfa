/** Tests the scene at which a stuck story stops, and what its verdict blames. */
// @module-tag slow
import { expect, test } from 'vitest';
import { webhook } from '../../../content/story/webhook.ts';
import { tellStory } from '../../../src/explain/story/tell.ts';
import { pastedInput, workload } from './manifests.ts';
import { assumptionByCase, stuckCases } from './stuck-manifests.ts';

test.for(Object.entries(stuckCases))(
  'the story stops at the right scene and explains %s',
  async ([name, [input, scene, blame, expectedText]]) => {
    const { scenes, verdict } = await tellStory({ ...input, without: [assumptionByCase[name] ?? ''] });
    const stuck = scenes.findIndex(({ state }) => state === 'stuck');
    expect([scenes[stuck]?.id, verdict?.blame]).toEqual([scene, blame]);
    expect(`${verdict?.quote} ${verdict?.text} ${verdict?.fixes[0]}`).toContain(expectedText);
    expect(scenes.slice(stuck + 1).every(({ state }) => state === 'unreached')).toBe(true);
  },
);

test.for(Object.keys(assumptionByCase))(
  'with its default assumptions about the cluster, the story gets past %s',
  async (name) => {
    const { verdict, table } = await tellStory(stuckCases[name]?.[0] ?? { command: '' });
    expect(verdict).toBeUndefined();
    expect(table).toContain('Running');
  },
);

test('a webhook that denies the Pod stops it at mutating admission, and nothing is stored', async () => {
  const refusing = { ...webhook, review: () => ({ allowed: false }) };
  const { passage, writes, verdict } = await tellStory(
    { command: 'run nginx --image nginx' },
    { webhook: refusing },
  );
  expect(passage?.gates.map(({ outcome }) => outcome).join()).toBe(
    'passed,passed,rejected,unreached,unreached',
  );
  expect(writes).toEqual([]);
  expect(verdict?.text).toContain('Your webhook said no');
});

test('if only some replicas fit, the story follows one that doesn’t', async () => {
  const large = 'containers: [{name: web, image: nginx, resources: {requests: {cpu: 2}}}]';
  const { pods, verdict } = await tellStory({
    ...pastedInput(workload('Deployment', 'replicas: 3', large)),
    without: ['size'],
  });
  expect(pods.map(({ node }) => node).sort()).toEqual(['node-1', 'node-3', undefined]);
  expect([pods[0]?.node, verdict?.obstacle]).toEqual([undefined, 'no node']);
});
