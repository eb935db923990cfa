/** Records what a real API server says to one of our components, and plays it back. */
import type { ApiRequest, Transport, Watch } from '@one-pod/simulator/api/client/client.ts';
import type { KubeObject, WatchEvent } from '@one-pod/simulator/api/object.ts';
import { Channel } from '@one-pod/simulator/sim/channel.ts';
import type { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { micros } from '@one-pod/simulator/sim/time.ts';
import type { Json } from './running-service.ts';

/** A recorded request with its response, or a watch event. */
export interface TransportEntry {
  readonly at: number;
  readonly method: string;
  readonly path: string;
  readonly sent?: Json;
  readonly status?: number;
  readonly body: Json;
}

export const createRecordingTransport = (
  sim: Simulation,
  transport: Transport,
  entries: TransportEntry[],
): Transport => ({
  async roundTrip(request) {
    const response = await transport.roundTrip(request);
    const { method, path, body: sent } = request;
    entries.push({ at: sim.now, method, path, sent, status: response.status, body: response.body });
    return response;
  },
  async watch<T extends KubeObject>(request: ApiRequest): Promise<Watch<T>> {
    const watch = await transport.watch<T>(request);
    const events = new Channel<WatchEvent<T>>(sim, request.path);
    sim.spawn('recording', async () => {
      for (let body = await watch.events.receive(); body; body = await watch.events.receive()) {
        entries.push({ at: sim.now, method: 'WATCH', path: request.path, body });
        events.send(body);
      }
      events.close();
    });
    return { events, stop: watch.stop };
  },
});

/**
 * Creates a transport that replays `entries`, each no earlier than its recorded time. When a request's
 * responses run out, the last one is repeated.
 */
export function createReplayTransport(sim: Simulation, entries: readonly TransportEntry[]): Transport {
  const unused = new Set(entries);
  const matching = (method: string, path: string) =>
    entries.filter((entry) => entry.method === method && entry.path === path);
  return {
    async roundTrip({ method, path }) {
      const answers = matching(method, path);
      const entry = answers.find((each) => unused.delete(each)) ?? answers.at(-1);
      if (!entry)
        return {
          status: 404,
          headers: {},
          body: { code: 404, reason: 'NotFound', message: `${method} ${path} wasn't recorded` },
        };
      await sim.sleep(micros(entry.at - sim.now));
      return { status: entry.status ?? 200, headers: {}, body: entry.body };
    },
    async watch<T extends KubeObject>({ path }: ApiRequest): Promise<Watch<T>> {
      const events = new Channel<WatchEvent<T>>(sim, path);
      const timers = matching('WATCH', path).map(({ at, body }) =>
        sim.after(micros(at - sim.now), () => events.send(body)),
      );
      const stop = (): void => {
        for (const cancel of timers) cancel();
        events.close();
      };
      return { events, stop };
    },
  };
}
