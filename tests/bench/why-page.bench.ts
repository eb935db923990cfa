/** Times the answer and the longest freeze of "Why is my Pod pending?", for a file near the size limit. */
import { createWriteStream, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { largeExport } from '../explain/why/large-export.ts';
import type { Bench } from './bench.ts';

export const bench: Bench = {
  name: 'why-page',
  async run({ site, browser }) {
    const page = await (await browser()).newPage({ serviceWorkers: 'block' });
    const folder = mkdtempSync(join(tmpdir(), 'one-pod-why-'));
    const file = join(folder, 'cluster.yaml');
    try {
      await pipeline(largeExport('yaml', 5_000, 20), createWriteStream(file));
      await page.goto(`${(await site()).url}why/`);
      const longTasks = await page.evaluateHandle(() => {
        const durations: number[] = [];
        new PerformanceObserver((list) =>
          durations.push(...list.getEntries().map(({ duration }) => duration)),
        ).observe({ type: 'longtask' });
        return durations;
      });
      const start = performance.now();
      await page.locator('[type="file"]').setInputFiles(file);
      await page.locator('progress[value^="0."]').waitFor();
      await page.getByText('None of your 5,000 nodes').waitFor({ timeout: 300_000 });
      return {
        megabytes: Math.round(statSync(file).size / 1e6),
        answerSeconds: Math.round((performance.now() - start) / 1000),
        longestTaskMillis: Math.max(0, ...(await longTasks.jsonValue())),
      };
    } finally {
      await page.close();
      rmSync(folder, { recursive: true });
    }
  },
};
