/** A write at an earlier moment: the run is the same up to there, and goes on with the command alone. */
import { afterEach, expect, test } from 'vitest';
import { Cluster, display, host } from '#engine';
import { rewind } from '../../src/runtime/replay/rewind.ts';
import type { RewindRequest } from '../../src/runtime/replay/typed-commands.ts';
import { joinCommandSegments } from '../../src/runtime/replay/typed-program.ts';
import { typeAt } from './typed.ts';

const kept = { ...host };
afterEach(() => void Object.assign(host, kept));

async function program(): Promise<void> {
  new Cluster({ nodes: 1 });
  const cluster = new Cluster();
  await cluster.kubectl('run ann --image nginx');
  await cluster.until({ pod: 'ann', phase: 'Running' });
  display(cluster.pod('ann')?.status?.phase);
  await cluster.kubectl('run bea --image nginx');
}

async function ran(run: () => Promise<void>): Promise<{ cluster: Cluster; shown: string[] }> {
  const shown: string[] = [];
  const created: Cluster[] = [];
  host.clusterCreated = (cluster) => void created.push(cluster);
  host.output = (_view, text) => void shown.push(text);
  await run();
  return { cluster: created.at(-1) as Cluster, shown };
}

const rewound = (stretches: RewindRequest['stretches']) =>
  ran(() => rewind(host, program, { cluster: 2, stretches }));

const lines = (cluster: Cluster): string[] => String(cluster.trace).split('\n');

test('up to the moment the run is the same, byte for byte, and then only what is typed happens', async () => {
  const { cluster: before } = await ran(program);
  const length = before.trace.length;
  for (const share of [0, 0.3, 0.6]) {
    const position = Math.floor(length * share);
    const { cluster, shown } = await rewound([{ commands: [], position }]);
    expect(shown).toEqual([]);
    const at = before.trace.event(Math.max(1, position))?.at;
    expect(cluster.now).toBe(at);
    const [typed] = await typeAt(cluster, ['run cat --image nginx']);
    expect(typed).toMatchObject({ startedAt: at, exitCode: 0 });
    expect(lines(cluster).slice(0, position)).toEqual(lines(before).slice(0, position));
    await typeAt(cluster, ['sleep 30s']);
    expect(cluster.pod('cat')?.status?.phase).toBe('Running');
    expect(cluster.pod('bea')).toBeUndefined();
  }
});

test('a fork of a fork, among what was typed: a cell does the same', async () => {
  const { cluster: before } = await ran(program);
  const commands = await typeAt(before, ['run cat --image nginx', 'sleep 60s', 'delete pod cat']);
  const slept = before.trace.events.find(({ at }) => at > (commands[1]?.startedAt ?? 0) + 20_000_000);
  const first = { commands, position: slept?.id ?? 0 };
  const { cluster: once } = await rewound([first]);
  const more = await typeAt(once, ['delete pod ann', 'sleep 30s']);
  expect([once.pod('ann'), once.pod('cat')?.status?.phase]).toEqual([undefined, 'Running']);
  const second = { commands: more, position: once.trace.length - 10 };
  const { cluster: twice } = await rewound([first, second]);
  const last = await typeAt(twice, ['get pods']);
  expect(lines(twice).slice(0, second.position)).toEqual(lines(once).slice(0, second.position));

  // One line after the other does it too, to the microsecond.
  const across = joinCommandSegments([first, second], last);
  expect(across?.map(({ line }) => line)).toEqual([
    'run cat --image nginx',
    '60s',
    'delete pod ann',
    '30s',
    'get pods',
  ]);
  const { cluster: plain } = await rewound([{ commands: across ?? [], position: twice.trace.length }]);
  expect(lines(plain)).toEqual(lines(twice));
  expect(joinCommandSegments([{ commands: [], position: 50 }], last)).toBeUndefined();
});

test('a run that does not come to the event again says so', async () => {
  await expect(rewound([{ commands: [], position: 100_000 }])).rejects.toThrow('doesn’t reach that event');
});
