/** Times `one-pod why` on 5,000 nodes and 50,000 Pods. It must answer within 10 s after kubectl exits. */
import { createWriteStream, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { whyWithKubectl } from '../cli/why/fake-kubectl.ts';
import { largeExport } from '../explain/why/large-export.ts';
import type { Bench, Measures } from './bench.ts';

const secondsSince = (millis: number): number => Math.round((Date.now() - millis) / 100) / 10;

export const bench: Bench = {
  name: 'why',
  async run() {
    const folder = mkdtempSync(join(tmpdir(), 'one-pod-why-'));
    const measures: Measures = {};
    const ask = async (...args: string[]): Promise<number> => {
      const start = Date.now();
      const { stdout, stderr } = await whyWithKubectl(folder, 'cat cluster.json; touch exited', args);
      if (!/None of your 5,000 nodes.*What would help/s.test(stdout)) throw new Error(stdout + stderr);
      return secondsSince(start);
    };
    try {
      for (const format of ['json', 'yaml'] as const) {
        const file = join(folder, `cluster.${format}`);
        await pipeline(largeExport(format, 5_000, 10), createWriteStream(file));
        measures[`${format}Megabytes`] = Math.round(statSync(file).size / 1e6);
      }
      for (const [measure, pod] of Object.entries({ usual: 'checkout-7d9c', demanding: 'demanding' })) {
        measures[`${measure}TotalSeconds`] = await ask(pod);
        measures[`${measure}AfterKubectlSeconds`] = secondsSince(statSync(join(folder, 'exited')).mtimeMs);
      }
      measures['yamlFileSeconds'] = await ask('checkout-7d9c', '-f', 'cluster.yaml');
      return measures;
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
};
