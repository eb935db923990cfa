import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Node, Pod } from '../../src/api/generated/core-v1.ts';
import { deepFreeze } from '../../src/api/object.ts';
import { sharedRules, sharedRuleWarnings } from '../../src/scheduler/framework/shared-rules.ts';
import { fakeApi } from './fake-api.ts';
import { pluginFromFile } from './plugin-file.ts';

const folder = new URL('../../src/scheduler/plugins/', import.meta.url);

/** General-purpose imports, which don't count as scheduling logic that plugins share. */
const tools = ['NodeInfo', 'Status', 'deepEqual', 'labelSelector'];
const isTool = (name: string): boolean => tools.includes(name) || /Fragments?$/.test(name);

test('sharedRules lists exactly the helpers that several plugins import', () => {
  const users = new Map<string, string[]>();
  for (const file of readdirSync(folder).filter((name) => name !== 'registry.ts')) {
    const text = readFileSync(new URL(file, folder), 'utf8');
    const [, imported = ''] = /^import \{([^}]*)\} from '#engine';/m.exec(text) ?? [];
    const [, plugin = ''] = /^export const (\w+) = \{\n {2}name/m.exec(text) ?? [];
    for (const name of imported.split(',').map((one) => one.trim())) {
      if (name !== '' && !name.startsWith('type ') && !isTool(name))
        users.set(name, [...(users.get(name) ?? []), plugin]);
    }
  }
  const shared = [...users].filter(([, plugins]) => plugins.length > 1);
  const table = Object.entries(sharedRules).map(([name, plugins]) => [name, [...plugins].sort()]);
  expect(Object.fromEntries(table)).toEqual(
    Object.fromEntries(shared.map(([name, plugins]) => [name, plugins.sort()])),
  );
});

const sentence = (swapped: string, others: string): string =>
  `Editing ${swapped} doesn’t change related plugins (${others}).`;

test.each([
  [[], []],
  [['NodeName'], []],
  [['NodeAffinity'], [sentence('NodeAffinity', 'TaintToleration, PodTopologySpread')]],
  [['NodeAffinity', 'PodTopologySpread'], [sentence('NodeAffinity or PodTopologySpread', 'TaintToleration')]],
])('replacing the plugins %j gives the notes %j', (swapped, sentences) => {
  expect(sharedRuleWarnings(swapped)).toEqual(sentences);
});

test('a decision’s caption names the related plugins that an edit doesn’t affect', async () => {
  const node = deepFreeze<Node>({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: 'node-1' },
    spec: {},
    status: { allocatable: { cpu: '4', memory: '8Gi', pods: '10' } },
  });
  const pod = deepFreeze<Pod>({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', namespace: 'default', uid: 'web' },
    spec: { containers: [{ name: 'web' }] },
    status: {},
  });
  const whyOf = async (swapped: readonly string[]): Promise<unknown> => {
    const api = fakeApi({
      nodes: [node],
      plugins: swapped.map((name) => ({ plugin: pluginFromFile(name) })),
    });
    await api.run(() => api.scheduler.start());
    api.put(pod);
    await api.run(() => api.sim.sleep('1s'));
    return api.scheduler.decision('web')?.view();
  };
  expect(await whyOf([])).toMatchObject({
    caption: 'Only one node is left, so there’s nothing to score.',
  });
  expect(await whyOf(['PodTopologySpread'])).toMatchObject({
    caption: `Only one node is left, so there’s nothing to score. ${sentence('PodTopologySpread', 'TaintToleration, NodeAffinity')}`,
  });
});
