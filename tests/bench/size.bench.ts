/** Reports the brotli size of each built engine and runtime file, and the total for the first run. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildRuntimeAssets, runtimeSizes } from '../../src/build/bundles/build-engine.ts';
import type { Bench } from './bench.ts';

export const bench: Bench = {
  name: 'size',
  async run() {
    const folder = await mkdtemp(join(tmpdir(), 'one-pod-size-'));
    try {
      await buildRuntimeAssets(folder);
      const assets = await runtimeSizes(folder);
      const sizes = assets.map(({ name, brotliBytes, loaded }) => [
        `${name} brotliBytes, ${loaded}`,
        brotliBytes,
      ]);
      const first = assets.filter(({ loaded }) => loaded === 'at first');
      return {
        'first run brotliBytes': first.reduce((sum, { brotliBytes }) => sum + brotliBytes, 0),
        limitBytes: 200_000,
        ...Object.fromEntries(sizes),
      };
    } finally {
      await rm(folder, { recursive: true });
    }
  },
};
