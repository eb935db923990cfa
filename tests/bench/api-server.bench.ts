/**
 * Benchmarks the API server in Node.js: creating Pods (from JSON text to etcd and the watch cache), notifying
 * 5,000 watchers of a change, and the memory per stored Pod. Each runs at two sizes, ten times apart, to show
 * how it scales.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Watch } from '@one-pod/simulator/api/client/client.ts';
import { admin, type TestServer, testServer } from '@one-pod/simulator/internal/tests/apiserver/server.ts';
import type { Bench } from './bench.ts';

const PODS = 1_000;
const PODS_LARGE = 10_000;
const WATCHERS = 5_000;
const CHANGES = 40;
/** The number of watchers that ask for Table output, as `kubectl get pods --watch` does. */
const TABLE_WATCHERS = 1_000;
const TABLE_CHANGES = 245;
const PAGE = 500;

setFlagsFromString('--expose-gc');
const gc = runInNewContext('gc') as () => void;
/** Collects garbage twice, because values that only a WeakMap held are freed in the second pass. */
function collectGarbage(): void {
  gc();
  gc();
}

const pods = '/api/v1/namespaces/default/pods';

export const bench: Bench = {
  name: 'api-server',
  async run() {
    // Warm up the JIT.
    await measureBytesPerPod(PODS);
    const [small, large] = [await measureCreates(PODS), await measureCreates(PODS_LARGE)];
    const [few, many] = [await measureFanOut(WATCHERS / 10, 'all'), await measureFanOut(WATCHERS, 'all')];
    const [oneOfFew, oneOfMany] = [
      await measureFanOut(WATCHERS / 10, 'one'),
      await measureFanOut(WATCHERS, 'one'),
    ];
    return {
      what: `${PODS} Pods, and ${PODS_LARGE}; ${WATCHERS} watchers, and a tenth; microseconds of processor time`,
      createPodsPerSecond: perSecond(small.microsPerPod),
      createMicrosPerPod: small.microsPerPod,
      [`createMicrosPerPodAfter${PODS_LARGE}`]: large.microsPerPodAtEnd,
      [`createTimeAfter${PODS_LARGE}Over${PODS}`]: ratio(large.microsPerPodAtEnd, small.microsPerPodAtEnd),
      listMicrosPerPod: small.listMicrosPerPod,
      [`listMicrosPerPodOf${PODS_LARGE}`]: large.listMicrosPerPod,
      [`pagesOf${PAGE}MicrosPerPodOf${PODS_LARGE}`]: large.pagesMicrosPerPod,
      storedBytesPerPod: await measureBytesPerPod(PODS),
      [`storedBytesPerPodOf${PODS_LARGE}`]: await measureBytesPerPod(PODS_LARGE),
      watchersMicrosPerEvent: many.microsPerEvent,
      watchEventsPerSecond: perSecond(many.microsPerEvent),
      [`watchTimePerEventAt${WATCHERS}Over${WATCHERS / 10}`]: ratio(many.microsPerEvent, few.microsPerEvent),
      oneOfAllWatchersMicrosPerChange: oneOfMany.microsPerChange,
      [`oneOfAllTimePerChangeAt${WATCHERS}Over${WATCHERS / 10}`]: ratio(
        oneOfMany.microsPerChange,
        oneOfFew.microsPerChange,
      ),
      [`megabytesAfter${TABLE_CHANGES}ChangesFor${TABLE_WATCHERS}Tables`]: await measureTableMegabytes(),
    };
  },
};

const perSecond = (micros: number): number => Math.round(1e6 / micros);
const ratio = (one: number, other: number): number => Math.round((one / other) * 100) / 100;
const rounded = (micros: number): number => Math.round(micros * 100) / 100;

/** Returns the CPU time of `work` in µs, including garbage collection but not other processes. */
async function measureCpuMicros(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return user + system;
}

const podText = (name: string): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: 'web' } },
    spec: {
      nodeName: 'node-1',
      containers: [
        {
          name: 'web',
          image: 'nginx',
          env: [{ name: 'A', value: '1' }],
          ports: [{ containerPort: 80 }],
          resources: { requests: { cpu: '100m', memory: '64Mi' } },
        },
      ],
    },
  });

async function createPods({ send }: TestServer, from: number, to: number): Promise<void> {
  for (let index = from; index < to; index++) {
    const { status } = await send('POST', pods, undefined, { bodyText: podText(`pod-${index}`) });
    if (status !== 201) throw new Error(`creating pod-${index} was answered by ${status}`);
  }
}

interface CreateTimings {
  readonly microsPerPod: number;
  /** The average for the last tenth of the Pods. */
  readonly microsPerPodAtEnd: number;
  readonly listMicrosPerPod: number;
  readonly pagesMicrosPerPod: number;
}

function measureCreates(count: number): Promise<CreateTimings> {
  const server = testServer();
  const last = count / 10;
  return server.sim.call('bench', async () => {
    const first = await measureCpuMicros(() => createPods(server, 0, count - last));
    const end = await measureCpuMicros(() => createPods(server, count - last, count));
    const list = await measureCpuMicros(() => server.send('GET', pods));
    const pages = await measureCpuMicros(async () => {
      for (let query: Record<string, string> | undefined = { limit: String(PAGE) }; query; ) {
        const { body } = await server.send('GET', pods, undefined, { query });
        const token = (body as { metadata: { continue?: string } }).metadata.continue;
        query = token ? { limit: String(PAGE), continue: token } : undefined;
      }
    });
    return {
      microsPerPod: rounded((first + end) / count),
      microsPerPodAtEnd: rounded(end / last),
      listMicrosPerPod: rounded(list / count),
      pagesMicrosPerPod: rounded(pages / count),
    };
  });
}

/** Measures the heap bytes that each new Pod retains in etcd, the watch cache and the trace. */
async function measureBytesPerPod(count: number): Promise<number> {
  const server = testServer();
  return server.sim.call('bench', async () => {
    await createPods(server, 0, 1);
    collectGarbage();
    const before = process.memoryUsage().heapUsed;
    await createPods(server, 1, count + 1);
    collectGarbage();
    return Math.round((process.memoryUsage().heapUsed - before) / count);
  });
}

/** Measures the heap growth when many watchers are sent each change as a Table, and don't read it. */
function measureTableMegabytes(): Promise<number> {
  const { sim, server, send } = testServer();
  const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json' };
  return sim.call('bench', async () => {
    await send('POST', pods, undefined, { bodyText: podText('pod') });
    const query = { resourceVersion: String(server.storage.revision) };
    for (let index = 0; index < TABLE_WATCHERS; index++)
      await server.watch({ method: 'GET', path: pods, headers, query }, admin);
    collectGarbage();
    const before = process.memoryUsage().heapUsed;
    for (let change = 0; change < TABLE_CHANGES; change++) {
      const merge = { 'content-type': 'application/merge-patch+json' };
      await send(
        'PATCH',
        `${pods}/pod`,
        { metadata: { labels: { change: `${change}` } } },
        { headers: merge },
      );
    }
    await sim.sleep('10ms');
    collectGarbage();
    return Math.round((process.memoryUsage().heapUsed - before) / 1e6);
  });
}

/**
 * Times the delivery of a Pod's changes to watchers. With 'all', every watcher matches the Pod. With 'one',
 * each watcher selects a different node, so only one matches.
 */
function measureFanOut(
  watchers: number,
  matching: 'all' | 'one',
): Promise<{ microsPerEvent: number; microsPerChange: number }> {
  const { sim, server, send } = testServer();
  return sim.call('bench', async () => {
    await send('POST', pods, undefined, { bodyText: podText('pod') });
    const open: Watch[] = [];
    for (let index = 0; index < watchers; index++) {
      const selector = matching === 'one' && { fieldSelector: `spec.nodeName=node-${index + 1}` };
      const query = { resourceVersion: String(server.storage.revision), ...selector };
      open.push(await server.watch({ method: 'GET', path: '/api/v1/pods', query }, admin));
    }
    const sendChanges = async (round: string): Promise<number> => {
      for (let change = 0; change < CHANGES; change++) {
        const headers = { 'content-type': 'application/merge-patch+json' };
        const body = { metadata: { labels: { change: `${round}-${change}` } } };
        await send('PATCH', `${pods}/pod`, body, { headers });
      }
      await sim.sleep('10ms');
      let received = 0;
      for (const { events } of open) {
        for (; events.length > 0; received++) await events.receive();
      }
      return received;
    };
    await sendChanges('warm-up');
    let received = 0;
    const spent = await measureCpuMicros(async () => {
      received = await sendChanges('measured');
    });
    const expected = CHANGES * (matching === 'one' ? 1 : watchers);
    if (received !== expected) throw new Error(`${received} events came, of ${expected}`);
    return { microsPerEvent: rounded(spent / received), microsPerChange: rounded(spent / CHANGES) };
  });
}
