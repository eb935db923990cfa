/**
 * Tests `rewind`, which repeats a run up to an event and stops the program, so that commands continue there.
 */
import { afterEach, expect, test } from 'vitest';
import { Cluster, display, host } from '#engine';
import { rewind } from '../../src/runtime/replay/rewind.ts';
import type { RewindRequest } from '../../src/runtime/replay/typed-commands.ts';
import { joinCommandSegments } from '../../src/runtime/replay/typed-program.ts';
import { typeCommands } from './type-commands.ts';

const originalHost = { ...host };
afterEach(() => void Object.assign(host, originalHost));

async function program(): Promise<void> {
  new Cluster({ nodes: 1 });
  const cluster = new Cluster();
  await cluster.kubectl('run ann --image nginx');
  await cluster.until({ pod: 'ann', phase: 'Running' });
  display(cluster.pod('ann')?.status?.phase);
  await cluster.kubectl('run bea --image nginx');
}

async function captureRun(run: () => Promise<void>): Promise<{ cluster: Cluster; shown: string[] }> {
  const shown: string[] = [];
  const created: Cluster[] = [];
  host.clusterCreated = (cluster) => void created.push(cluster);
  host.output = (_view, text) => void shown.push(text);
  await run();
  return { cluster: created.at(-1) as Cluster, shown };
}

const runRewind = (stretches: RewindRequest['stretches']) =>
  captureRun(() => rewind(host, program, { cluster: 2, stretches }));

const lines = (cluster: Cluster): string[] => String(cluster.trace).split('\n');

test('a rewound run is identical up to the chosen event, and then only runs typed commands', async () => {
  const { cluster: before } = await captureRun(program);
  const length = before.trace.length;
  for (const share of [0, 0.3, 0.6]) {
    const position = Math.floor(length * share);
    const { cluster, shown } = await runRewind([{ commands: [], position }]);
    expect(shown).toEqual([]);
    const at = before.trace.event(Math.max(1, position))?.at;
    expect(cluster.now).toBe(at);
    const [typed] = await typeCommands(cluster, ['run cat --image nginx']);
    expect(typed).toMatchObject({ startedAt: at, exitCode: 0 });
    expect(lines(cluster).slice(0, position)).toEqual(lines(before).slice(0, position));
    await typeCommands(cluster, ['sleep 30s']);
    expect(cluster.pod('cat')?.status?.phase).toBe('Running');
    expect(cluster.pod('bea')).toBeUndefined();
  }
});

test('a run can be rewound twice between typed commands, and the joined commands reproduce its trace', async () => {
  const { cluster: before } = await captureRun(program);
  const commands = await typeCommands(before, ['run cat --image nginx', 'sleep 60s', 'delete pod cat']);
  const slept = before.trace.events.find(({ at }) => at > (commands[1]?.startedAt ?? 0) + 20_000_000);
  const first = { commands, position: slept?.id ?? 0 };
  const { cluster: once } = await runRewind([first]);
  const more = await typeCommands(once, ['delete pod ann', 'sleep 30s']);
  expect([once.pod('ann'), once.pod('cat')?.status?.phase]).toEqual([undefined, 'Running']);
  const second = { commands: more, position: once.trace.length - 10 };
  const { cluster: twice } = await runRewind([first, second]);
  const last = await typeCommands(twice, ['get pods']);
  expect(lines(twice).slice(0, second.position)).toEqual(lines(once).slice(0, second.position));

  // Running the joined commands in one sequence gives the same trace, to the microsecond.
  const across = joinCommandSegments([first, second], last);
  expect(across?.map(({ line }) => line)).toEqual([
    'run cat --image nginx',
    '60s',
    'delete pod ann',
    '30s',
    'get pods',
  ]);
  const { cluster: plain } = await runRewind([{ commands: across ?? [], position: twice.trace.length }]);
  expect(lines(plain)).toEqual(lines(twice));
  expect(joinCommandSegments([{ commands: [], position: 50 }], last)).toBeUndefined();
});

test('rewind fails if the run never reaches the requested event', async () => {
  await expect(runRewind([{ commands: [], position: 100_000 }])).rejects.toThrow('doesn’t reach that event');
});
