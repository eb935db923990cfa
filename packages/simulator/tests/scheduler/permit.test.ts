/** Tests Permit plugins, which delay a binding. See framework/runtime/waiting_pods_map.go in 1.36.4. */
import { expect, test } from 'vitest';
import { type AnyPlugin, type Handle, type PluginFactory, Status } from '#engine';
import { fakeApi, node, pod } from './fake-api.ts';

const waitingPlugin = (name: string, timeout: string | number = '10s'): AnyPlugin => ({
  name,
  permit: () => ({ status: Status.wait(), timeout }),
});

/** Creates a Permit plugin that always waits, and exposes its framework handle to the test. */
function spy(): { factory: PluginFactory<object>; handle(): Handle } {
  let savedHandle: Handle | undefined;
  return {
    factory: {
      name: 'Spy',
      defaultArgs: {},
      create(_args, handle) {
        savedHandle = handle;
        return waitingPlugin('Spy');
      },
    },
    handle() {
      if (!savedHandle) throw new Error('the plugin has not been made');
      return savedHandle;
    },
  };
}

type Act = (handle: Handle) => void;

async function run(gate: AnyPlugin, act: Act, removed = false) {
  const { factory, handle } = spy();
  const api = fakeApi({ nodes: [node('n')], plugins: [{ plugin: factory }, { plugin: gate }] });
  const nginx = pod('nginx');
  await api.run(async () => {
    await api.scheduler.start();
    api.put(nginx);
    await api.sim.sleep('500ms');
    expect(api.pod('nginx')?.spec.nodeName).toBeUndefined();
    act(handle());
    if (removed) api.remove(nginx);
    await api.sim.sleep('400ms');
  });
  return api;
}

const waiting = (handle: Handle) => handle.waitingPod('pod-nginx');

test('a Pod is bound once every waiting Permit plugin has allowed it', async () => {
  const both = await run(waitingPlugin('Gate'), (handle) => {
    expect(waiting(handle)?.pendingPlugins).toEqual(['Gate', 'Spy']);
    waiting(handle)?.allow('Gate');
    waiting(handle)?.allow('Spy');
    expect(waiting(handle)?.pendingPlugins ?? []).toEqual([]);
  });
  expect(both.pod('nginx')?.spec.nodeName).toBe('n');
  const one = await run(waitingPlugin('Gate'), (handle) => waiting(handle)?.allow('Gate'));
  expect(one.pod('nginx')?.spec.nodeName).toBeUndefined();
});

test.each<[string, AnyPlugin, Act, string]>([
  [
    'a waiting Pod isn’t bound if one Permit plugin rejects it',
    waitingPlugin('Gate'),
    (handle) => waiting(handle)?.reject('Gate', 'not today'),
    '0/1 nodes are available: 1 not today.',
  ],
  [
    'a waiting Pod is rejected after the shortest Permit timeout',
    waitingPlugin('Gate', 0.7),
    () => {},
    '0/1 nodes are available: 1 rejected due to timeout after waiting 700ms at plugin Gate.',
  ],
])('%s', async (_name, gate, act, message) => {
  const api = await run(gate, act);
  expect(api.pod('nginx')?.spec.nodeName).toBeUndefined();
  expect(api.trace.ofKind('cycle.failed').map(({ data }) => data.message)).toEqual([message]);
});

test('deleting a Pod that waits at Permit frees its reserved resources', async () => {
  const api = await run(waitingPlugin('Gate'), () => {}, true);
  expect(api.trace.ofKind('pod.bound')).toEqual([]);
  const next = pod('next', { cpu: '4' });
  await api.run(async () => {
    api.put(next);
    await api.sim.sleep('500ms');
  });
  expect(api.trace.ofKind('pod.assumed').map(({ data }) => [data.pod, data.node])).toEqual([
    ['default/nginx', 'n'],
    ['default/next', 'n'],
  ]);
});

test('a Permit rejection fails the cycle at once, even if another plugin waits', async () => {
  const refuses: AnyPlugin = { name: 'Gate', permit: () => Status.unschedulable('closed') };
  const api = fakeApi({
    nodes: [node('n')],
    plugins: [{ plugin: waitingPlugin('Slow') }, { plugin: refuses }],
  });
  await api.run(async () => {
    await api.scheduler.start();
    api.put(pod('nginx'));
    await api.sim.sleep('300ms');
  });
  expect(api.trace.ofKind('cycle.failed')[0]?.data.message).toBe('0/1 nodes are available: 1 closed.');
});
