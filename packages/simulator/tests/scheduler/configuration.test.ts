/**
 * Tests how a KubeSchedulerConfiguration affects a running scheduler. Its decoding and error messages are
 * compared with recordings in tests/golden.
 */
import { expect, test } from 'vitest';
import { Cluster, type Handle, type ScorePlugin, Status } from '#engine';
import { loadConfiguration } from '../../src/scheduler/configuration/configuration.ts';
import { loadConfigurationText } from '../../src/scheduler/configuration/configuration-text.ts';
import { makeProfiles } from '../../src/scheduler/configuration/configured-profiles.ts';
import type { SchedulerConfiguration } from '../../src/scheduler/configuration/scheduler-configuration.ts';
import {
  defaultProfiles,
  type MakeProfiles,
  type ReaderPlugins,
} from '../../src/scheduler/framework/profile.ts';
import { defaultPlugins } from '../../src/scheduler/plugins/registry.ts';
import { fakeApi, node, pod } from './fake-api.ts';

const header = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n';

const twoProfiles = `${header}
profiles:
- schedulerName: default-scheduler
- schedulerName: packer
  plugins:
    multiPoint:
      disabled: [{ name: NodeResourcesBalancedAllocation }]
  pluginConfig:
  - name: NodeResourcesFit
    args:
      scoringStrategy:
        type: MostAllocated
`;

async function schedule(options: Parameters<typeof fakeApi>[0], pods = [pod('nginx')], span = '100ms') {
  const api = fakeApi(options);
  await api.run(async () => {
    await api.scheduler.start();
    for (const one of pods) api.put(one);
    await api.sim.sleep(span);
  });
  return api;
}

test('a Pod is scheduled by the profile that it names, and ignored if there’s no such profile', async () => {
  const named = (name: string, schedulerName: string) => pod(name, { cpu: '1', spec: { schedulerName } });
  const api = await schedule(
    { nodes: [node('large', { cpu: '8' }), node('small', { cpu: '2' })], config: twoProfiles },
    [named('spread', 'default-scheduler'), named('packed', 'packer'), named('other', 'somebody-else')],
  );
  expect(['spread', 'packed', 'other'].map((name) => api.pod(name)?.spec.nodeName)).toEqual([
    'large',
    'small',
    undefined,
  ]);
  const events = api.writes.filter(({ line }) => line.endsWith('/events'));
  expect(events.map(({ body }) => (body as { reportingController: string }).reportingController)).toEqual([
    'default-scheduler',
    'packer',
  ]);
});

test('disabling a plugin in one profile doesn’t affect another profile', async () => {
  const config: SchedulerConfiguration = {
    profiles: [
      { schedulerName: 'default-scheduler' },
      { schedulerName: 'blind', plugins: { multiPoint: { disabled: [{ name: 'TaintToleration' }] } } },
    ],
  };
  const tainted = node('tainted', { taints: [{ key: 'a', effect: 'NoSchedule' }] });
  const api = await schedule({ nodes: [tainted], config }, [
    pod('seeing'),
    pod('blind', { spec: { schedulerName: 'blind' } }),
  ]);
  expect([api.pod('seeing')?.spec.nodeName, api.pod('blind')?.spec.nodeName]).toEqual([undefined, 'tainted']);
});

test.each<[string, string, number]>([
  ['the default', '', 1],
  ['podInitialBackoffSeconds', 'podInitialBackoffSeconds: 4\n', 4],
  ['podMaxBackoffSeconds', 'podInitialBackoffSeconds: 2\npodMaxBackoffSeconds: 2\n', 2],
])('the first back-off follows %s', async (_name, text, seconds) => {
  let attempts = 0;
  const flaky = {
    name: 'Flaky',
    filter: () => (++attempts === 1 ? Status.error('not today') : undefined),
  };
  const options = { nodes: [node('n')], config: header + text, plugins: [{ plugin: flaky }] };
  const before = await schedule(options, [pod('nginx')], `${seconds - 0.1}s`);
  expect(before.pod('nginx')?.spec.nodeName).toBeUndefined();
  attempts = 0;
  const after = await schedule(options, [pod('nginx')], `${seconds + 2}s`);
  expect(after.pod('nginx')?.spec.nodeName).toBe('n');
});

test('a configuration can enable, weight and disable a reader’s plugin', async () => {
  const prefer = (name: string, favourite: string): ScorePlugin => ({
    name,
    score: (_pod, info) => (info.name === favourite ? 100 : 0),
  });
  const options = (score: object): Parameters<typeof fakeApi>[0] => ({
    nodes: [node('a'), node('b')],
    score: [{ plugin: prefer('PreferA', 'a') }, { plugin: prefer('PreferB', 'b') }],
    config: { profiles: [{ plugins: { score } }] },
  });
  const chosen = async (score: object) => (await schedule(options(score))).pod('nginx')?.spec.nodeName;
  expect(await chosen({})).toBe('a');
  expect(
    await chosen({
      enabled: [
        { name: 'PreferA', weight: 1 },
        { name: 'PreferB', weight: 5 },
      ],
    }),
  ).toBe('b');
  expect(await chosen({ disabled: [{ name: 'PreferA' }] })).toBe('b');
});

test('a profile’s percentageOfNodesToScore overrides the global one', async () => {
  const nodes = Array.from({ length: 400 }, (_, index) => node(`n${index}`));
  const evaluated = async (config: SchedulerConfiguration) => {
    const api = await schedule({ nodes, config });
    const selected = api.trace.events.find(({ kind }) => kind === 'node.selected');
    return selected && 'evaluated' in selected.data ? selected.data.evaluated : undefined;
  };
  expect(await evaluated({ percentageOfNodesToScore: 50 })).toBe(200);
  expect(
    await evaluated({ percentageOfNodesToScore: 50, profiles: [{ percentageOfNodesToScore: 75 }] }),
  ).toBe(300);
});

test('a configuration needs a kind as YAML text, but not as an object', () => {
  expect(loadConfiguration({}).profiles.map(({ schedulerName }) => schedulerName)).toEqual([
    'default-scheduler',
  ]);
  expect(() => loadConfigurationText('profiles: []')).toThrow("Object 'Kind' is missing in 'profiles: []'");
});

test('with an invalid configuration, every cluster call fails with kube-scheduler’s error', async () => {
  const config = { profiles: [{ plugins: { scores: {} } }] } as unknown as SchedulerConfiguration;
  const cluster = new Cluster({ scheduler: { config } });
  const refused = 'strict decoding error: unknown field "profiles[0].plugins.scores"';
  await expect(cluster.kubectl('get nodes')).rejects.toThrow(refused);
  await expect(cluster.until({ pod: 'nginx', phase: 'Running' })).rejects.toThrow(refused);
});

const scorer = (name: string): ScorePlugin => ({ name, score: () => 0 });

test.each<[string, ReaderPlugins]>([
  ['no plugins of a reader', {}],
  ['new plugins', { score: [{ plugin: scorer('A') }, { plugin: scorer('B'), weight: 5 }] }],
  ['a weight of zero', { score: [{ plugin: scorer('NodeAffinity'), weight: 0 }] }],
  ['a replaced plugin', { score: [{ plugin: scorer('TaintToleration') }] }],
  ['another queue order', { plugins: [{ plugin: { name: 'Oldest', less: () => true } }] }],
  ['two queue orders', { plugins: [{ plugin: { name: 'NodeName', less: () => true } }] }],
  ['no queue order', { score: [{ plugin: scorer('PrioritySort') }] }],
  ['no binder', { score: [{ plugin: scorer('DefaultBinder') }] }],
])('omitting the configuration gives the same profile as an empty one: %s', (_, readers) => {
  const outcome = (make: MakeProfiles): unknown => {
    try {
      return make(readers, () => ({}) as Handle).map(({ plugins, ...profile }) => ({
        ...profile,
        plugins: plugins.map(({ plugin, ...rest }) => ({ name: plugin.name, ...rest })),
      }));
    } catch (error) {
      return String(error);
    }
  };
  expect(outcome(defaultProfiles)).toEqual(
    outcome((...args) => makeProfiles(loadConfiguration({}), ...args)),
  );
});

test('plugins have the same default arguments as in an empty configuration', () => {
  for (const { name, args } of loadConfiguration({}).profiles[0]?.pluginConfig ?? []) {
    const plugin = defaultPlugins().find((one) => one.plugin.name === name)?.plugin;
    const { apiVersion: _, kind: __, ...values } = args;
    expect(plugin && 'defaultArgs' in plugin ? plugin.defaultArgs : {}, name).toEqual(values);
  }
});

test.for([
  ['10m0s', '10m0s'],
  ['1h30m', '1h30m0s'],
  ['90.5s', '1m30.5s'],
])('the duration %s is accepted, and read as %s', ([duration, read]) => {
  const config = loadConfigurationText(`${header}leaderElection: { leaseDuration: ${duration} }`);
  expect(config.leaderElection).toMatchObject({ leaseDuration: read });
});

test.for([
  ['10m0', 'missing unit in'],
  ['10 m', 'unknown unit " m" in'],
  ['m', 'invalid'],
  ['1d', 'unknown unit "d" in'],
  ['9999999h', 'invalid'],
])('the duration "%s" is refused', ([duration, why]) => {
  expect(() => loadConfigurationText(`${header}leaderElection: { leaseDuration: "${duration}" }`)).toThrow(
    `time: ${why} duration "${duration}"`,
  );
});
