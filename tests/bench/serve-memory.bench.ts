/** Measures the heap of `one-pod serve` over a simulated day, with a CronJob that runs every minute. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { fastForwardCluster } from '../cli/serve/fast-forward.ts';
import type { Bench, Measures } from './bench.ts';

const template = {
  spec: { restartPolicy: 'Never', containers: [{ name: 'date', image: 'busybox', command: ['date'] }] },
};
const cronJob = {
  metadata: { name: 'date' },
  spec: { schedule: '* * * * *', jobTemplate: { spec: { template } } },
};

export const bench: Bench = {
  name: 'serve-memory',
  async run() {
    setFlagsFromString('--expose-gc');
    const collectGarbage = runInNewContext('gc') as () => void;
    const { clients, errors, send, skip } = await fastForwardCluster();
    await send({ method: 'POST', path: '/apis/batch/v1/namespaces/default/cronjobs', body: cronJob });
    const measures: Measures = {};
    for (const hours of [6, 12, 18, 24]) {
      await skip('6h');
      collectGarbage();
      measures[`heapMBAfter${hours}Hours`] = Math.round(process.memoryUsage().heapUsed / 1e5) / 10;
    }
    await clients.close();
    if (errors.length > 0) throw errors[0];
    return measures;
  },
};
