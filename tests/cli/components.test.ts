/**
 * Replays a real API server's responses, recorded by tests/interop/our-components.interop.ts, to our
 * scheduler and kubelet.
 */

import { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { micros, seconds } from '@one-pod/simulator/sim/time.ts';
import { expect, test } from 'vitest';
import { startKubelet, startScheduler } from './components.ts';
import { loadRecording } from './recorded.ts';
import {
  createRecordingTransport,
  createReplayTransport,
  type TransportEntry,
} from './recorded-transport.ts';

/** Summarizes the writes that bind a Pod or change its state, such as "nginx node-1" or "nginx Running". */
function decisionsIn(entries: readonly TransportEntry[]): string[] {
  const decisions = entries.flatMap(({ method, path, sent }) => {
    const unschedulable = sent?.status?.conditions?.find(
      ({ reason }: { reason?: string }) => reason === 'Unschedulable',
    );
    const what =
      method === 'DELETE' ? 'deleted' : (sent?.target?.name ?? sent?.status?.phase ?? unschedulable?.reason);
    return what ? [`${path.split('/')[6]} ${what}`] : [];
  });
  return [...new Set(decisions)];
}

test.each([
  ['scheduler', startScheduler, ['nginx node-1', 'picky Unschedulable', 'picky node-2']],
  ['kubelet', startKubelet, ['nginx Running', 'nginx Succeeded', 'nginx deleted']],
] as const)(
  'our %s makes the same writes as in its recorded session with a real API server',
  async (name, start, decisions) => {
    const entries: TransportEntry[] = loadRecording(name);
    const sim = new Simulation();
    const until = (at = 0) => sim.call('wait', () => sim.sleep(micros(at - sim.now)));
    const replayed: TransportEntry[] = [];
    await until(entries[0]?.at);
    await start(sim, createRecordingTransport(sim, createReplayTransport(sim, entries), replayed));
    await until((entries.at(-1)?.at ?? 0) + seconds(5));
    expect(decisionsIn(entries)).toEqual(decisions);
    expect(decisionsIn(replayed)).toEqual(decisions);
  },
);
