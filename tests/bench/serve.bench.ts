/**
 * `one-pod serve --data` and a real kube-apiserver under the same load, one after the other. Each of 50 clients creates,
 * reads, changes, lists and deletes a Pod in its own namespace, over and over. 1,000 watchers follow those namespaces.
 */

import { Client } from '@one-pod/simulator/internal/tests/interop/client.ts';
import {
  API_SERVER_PROGRAMS,
  type RunningApiServer,
  startRealApiServer,
} from '@one-pod/simulator/internal/tests/interop/real-api-server.ts';
import { whyUnavailable } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { startOurApiServer } from '../interop/our-api-server.ts';
import type { Bench, Measures } from './bench.ts';

const CLIENTS = 50;
const WATCHERS = 1_000;
const WARM_UP_MS = 5_000;
const MEASURED_MS = 15_000;

const pod = { metadata: { name: 'nginx' }, spec: { containers: [{ name: 'nginx', image: 'nginx' }] } };

export const bench: Bench = {
  name: 'serve',
  async run() {
    const ours = await measure('ours', await startOurApiServer(['--without=scheduler,controllers,nodes']));
    const why = whyUnavailable(...API_SERVER_PROGRAMS);
    const real = why ? { real: `Skipped. ${why}` } : await measure('real', await startRealApiServer());
    return { clients: CLIENTS, watchers: WATCHERS, ...ours, ...real };
  },
};

async function measure(name: string, server: RunningApiServer): Promise<Measures> {
  try {
    const users = await Promise.all(
      Array.from({ length: CLIENTS }, (_, index) => User.join(server, `user-${index}`)),
    );
    await Promise.all(users.map((user) => user.work(WARM_UP_MS)));
    const events = (): number => users.reduce((sum, user) => sum + user.events, 0);
    const [start, eventsBefore] = [performance.now(), events()];
    const latencies = (await Promise.all(users.map((user) => user.work(MEASURED_MS))))
      .flat()
      .sort((a, b) => a - b);
    const seconds = (performance.now() - start) / 1_000;
    const percentile = (share: number): number =>
      Math.round(latencies[Math.floor(latencies.length * share)] ?? Number.NaN);
    return {
      [`${name}RequestsPerSecond`]: Math.round(latencies.length / seconds),
      [`${name}P50Ms`]: percentile(0.5),
      [`${name}P99Ms`]: percentile(0.99),
      [`${name}WatchEventsPerSecond`]: Math.round((events() - eventsBefore) / seconds),
    };
  } finally {
    await server.stop();
  }
}

/** A simulated user: one client, plus watchers of its namespace on a separate connection. */
class User {
  events = 0;
  readonly #client: Client;
  readonly #pods: string;

  static async join(server: RunningApiServer, namespace: string): Promise<User> {
    const client = await Client.of(server);
    await client.send('POST', '/api/v1/namespaces', { metadata: { name: namespace } });
    await client.send('POST', `/api/v1/namespaces/${namespace}/serviceaccounts`, {
      metadata: { name: 'default' },
    });
    const user = new User(client, namespace);
    const watchers = new Client(client.url, client.tls);
    for (let count = 0; count < WATCHERS / CLIENTS; count++) {
      const { stream } = await watchers.open('GET', `${user.#pods}?watch=true&resourceVersion=0`);
      stream.on('data', (bytes: Buffer) => {
        for (let end = bytes.indexOf(10); end >= 0; end = bytes.indexOf(10, end + 1)) user.events++;
      });
    }
    return user;
  }

  constructor(client: Client, namespace: string) {
    this.#client = client;
    this.#pods = `/api/v1/namespaces/${namespace}/pods`;
  }

  /** Sends requests for `ms` milliseconds, and returns each request's latency in ms. */
  async work(ms: number): Promise<number[]> {
    const podPath = `${this.#pods}/nginx`;
    const round: Parameters<Client['send']>[] = [
      ['POST', this.#pods, pod],
      ['GET', podPath],
      ['PATCH', podPath, { metadata: { labels: { team: 'web' } } }],
      ['GET', this.#pods],
      ['DELETE', podPath],
    ];
    const latencies: number[] = [];
    for (const end = performance.now() + ms; performance.now() < end; )
      for (const request of round) {
        const start = performance.now();
        const { status, bytes } = await this.#client.send(...request);
        if (status >= 400) throw new Error(`${request[0]} ${request[1]} failed: ${bytes}`);
        latencies.push(performance.now() - start);
      }
    return latencies;
  }
}
