/**
 * Tests `fork`, which repeats a run up to a given event, and then continues with the edited program's hooks.
 * Here, a program is a function that takes the Cluster class. In the sandbox, it's a module.
 */

import { fewThenSlow, fewUnlessSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { afterEach, describe, expect, test } from 'vitest';
import * as engine from '#engine';
import { Cluster, type Fault, host, type MutatingHook, patched, type ScorePlugin } from '#engine';
import { type ForkRequest, fork } from '../../src/runtime/replay/fork.ts';
import { typeCommands } from './type-commands.ts';

type Program = (Cluster_: typeof Cluster) => Promise<unknown>;

const originalHost = { ...host };
afterEach(() => void Object.assign(host, originalHost));

async function runFork(original: Program, edited: Program, request: ForkRequest) {
  const shown: string[] = [];
  let created: Cluster | undefined;
  host.output = (_view, text) => void shown.push(text);
  host.clusterCreated = (cluster) => {
    created = cluster;
  };
  await fork(
    engine,
    { reference: () => original(Cluster), original, edited: (standIn) => edited(standIn) },
    request,
  );
  return { shown, cluster: created as Cluster };
}

async function runWithoutFork(program: Program): Promise<Cluster> {
  let created: Cluster | undefined;
  host.clusterCreated = (cluster) => {
    created = cluster;
  };
  await program(Cluster);
  return created as Cluster;
}

const createLabelHook = (team: string): MutatingHook => {
  let count = 0;
  return {
    name: 'add-team.example.com',
    rules: [{ operations: ['CREATE'], resources: ['pods'] }],
    failurePolicy: 'Fail',
    review: ({ object }) => ({
      allowed: true,
      patch: patched(object, (pod) => {
        (pod.metadata.labels ??= {})['team'] = `${team}-${++count}`;
      }),
    }),
  };
};

const addTeam =
  (...teams: string[]): Program =>
  async (Cluster_) => {
    const cluster = new Cluster_({ admission: { mutating: teams.map(createLabelHook) } });
    for (const name of ['ann', 'bea', 'cat']) await cluster.kubectl(`run ${name} --image nginx`);
    await cluster.until({ pod: 'cat', phase: 'Running' });
    engine.display(cluster.pod('cat')?.metadata.labels);
  };

const scored =
  (node: string, weight: number): Program =>
  async (Cluster_) => {
    const Prefer: ScorePlugin = { name: 'Prefer', score: (_pod, { name }) => (name === node ? 100 : 0) };
    const cluster = new Cluster_({ nodes: 3, scheduler: { score: [{ plugin: Prefer, weight }] } });
    for (const name of ['ann', 'bea', 'cat']) {
      await cluster.kubectl(`run ${name} --image nginx`);
      await cluster.until({ pod: name, phase: 'Running' });
    }
  };

const queued =
  (reversed: boolean): Program =>
  async (Cluster_) => {
    const QueueOrder = {
      name: 'QueueOrder',
      less: (a: { timestamp: number }, b: { timestamp: number }) =>
        reversed ? a.timestamp > b.timestamp : a.timestamp < b.timestamp,
    };
    const cluster = new Cluster_({ scheduler: { plugins: [{ plugin: QueueOrder as never }] } });
    await Promise.all(['ann', 'bea', 'cat'].map((name) => cluster.kubectl(`run ${name} --image nginx`)));
    await cluster.sleep('3s');
  };

const controlled =
  (team: string): Program =>
  async (Cluster_) => {
    const reconcile: engine.Controller['reconcile'] = async (secret, api) => {
      if (!secret.metadata.labels) await api.patch(secret, { metadata: { labels: { team } } });
    };
    const cluster = new Cluster_({ controllers: [{ name: 'labeler', watch: 'Secret', reconcile }] });
    for (const name of ['ann', 'bea']) await cluster.kubectl(`create secret generic ${name}`);
  };

const cases: [name: string, original: Program, edited: Program][] = [
  ['a changed hook', addTeam('web'), addTeam('data')],
  ['an added hook', addTeam(), addTeam('data')],
  ['a removed hook', addTeam('web'), addTeam()],
  ['a changed score plugin', scored('node-1', 5), scored('node-2', 5)],
  ['a plugin with another weight', scored('node-1', 5), scored('node-1', 1)],
  ['another order of the queue', queued(false), queued(true)],
  ['a controller that writes something else', controlled('web'), controlled('data')],
];

for (const [some, options] of fewThenSlow(cases, 2))
  describe.each(some)('forking with %s', options, (_name, original, edited) => {
    test('the trace is identical up to the fork at any position, and then follows the edited program', async () => {
      const before = String((await runWithoutFork(original)).trace).split('\n');
      const whole = String((await runWithoutFork(edited)).trace);
      for (const quarter of fewUnlessSoak([0, 2, 4, 1, 3], 3)) {
        const position = Math.max(1, Math.floor((before.length * quarter) / 4));
        const { cluster } = await runFork(original, edited, { position, commands: [] });
        const after = String(cluster.trace).split('\n');
        expect(after.slice(0, position)).toEqual(before.slice(0, position));
        if (quarter === 0) expect(after.join('\n')).toBe(whole);
        if (quarter === 4) expect(after).toEqual(before);
      }
    });
  });

describe('fork', () => {
  test('applies the edited faults from the fork on, and changes nothing before it', async () => {
    const program =
      (faults?: readonly Fault[]): Program =>
      async (Cluster_) => {
        const cluster = new Cluster_({ nodes: 1, ...(faults && { faults }) });
        await cluster.kubectl('run ann --image nginx');
        await cluster.until({ pod: 'ann', phase: 'Running' });
        await cluster.kubectl('run bea --image busybox');
        await cluster.sleep('40s');
      };
    const before = await runWithoutFork(program());
    const position = before.trace.ofKind('command.started')[1]?.id ?? 0;
    const { cluster } = await runFork(program(), program([{ registry: 'docker.io' }]), {
      position,
      commands: [],
    });
    const [old, now] = [before, cluster].map(({ trace }) => String(trace).split('\n'));
    expect(now?.slice(0, position)).toEqual(old?.slice(0, position));
    expect(cluster.trace.ofKind('fault.began').map(({ id }) => id)).toEqual([expect.any(Number)]);
    expect([before, cluster].map((each) => each.pod('bea')?.status?.phase)).toEqual(['Running', 'Pending']);
  });

  test("keeps the two programs' hook state separate, and only shows the edited program's output", async () => {
    const before = await runWithoutFork(addTeam('web'));
    const second = before.trace.events.find(
      (event) => event.kind === 'command.started' && event.data.line.includes('bea'),
    );
    const { cluster, shown } = await runFork(addTeam('web'), addTeam('data'), {
      position: second?.id ?? 0,
      commands: [],
    });
    const teams = ['ann', 'bea', 'cat'].map((name) => cluster.pod(name)?.metadata.labels?.['team']);
    expect(teams).toEqual(['web-1', 'data-1', 'data-2']);
    expect(shown).toHaveLength(1);
    expect(shown[0]).toContain('data-2');
  });

  test('replays the commands that were typed in the terminal', async () => {
    const before = await runWithoutFork(addTeam('web'));
    const commands = await typeCommands(before, ['run dan --image nginx', 'sleep 5s', 'get pods']);
    const { cluster } = await runFork(addTeam('web'), addTeam('data'), {
      position: before.trace.length - 10,
      commands,
    });
    expect(cluster.pod('dan')?.metadata.labels?.['team']).toBe('web-4');
    expect(String(cluster.trace)).toBe(String(before.trace));
  });

  test.each<[string, Program, RegExp]>([
    [
      'other cluster options',
      (Cluster_) => new Cluster_({ nodes: 2, admission: { mutating: [createLabelHook('web')] } }).sleep('1s'),
      /changed the cluster's `nodes`/,
    ],
    [
      'a change to an earlier command',
      async (Cluster_) => {
        const cluster = new Cluster_({ admission: { mutating: [createLabelHook('web')] } });
        await cluster.kubectl('run other --image nginx');
      },
      /affects what happens before this moment: `kubectl run other --image nginx` at 0 ms/,
    ],
    [
      'a program that ends too early',
      async (Cluster_) => {
        const cluster = new Cluster_({ admission: { mutating: [createLabelHook('web')] } });
        await cluster.kubectl('run ann --image nginx');
      },
      /ends before this moment/,
    ],
    ['no Cluster', async () => {}, /doesn't create a Cluster/],
    [
      'two Clusters',
      async (Cluster_) =>
        [1, 2].map(() => new Cluster_({ admission: { mutating: [createLabelHook('web')] } })),
      /more than one Cluster/,
    ],
  ])('rejects %s with an explanation', async (_name, edited, message) => {
    const length = (await runWithoutFork(addTeam('web'))).trace.length;
    await expect(runFork(addTeam('web'), edited, { position: length - 5, commands: [] })).rejects.toThrow(
      message,
    );
  });
});
