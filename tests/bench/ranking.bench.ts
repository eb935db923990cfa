/**
 * Times how long the instructor's page takes to rank 30 Score plugins in a workshop's final contest. One
 * plugin loops forever. The goal is about a minute.
 */
import { DatabaseSync } from 'node:sqlite';
import { serve } from '../../src/cli/site/site-server.ts';
import { CONTEST_CELL } from '../../src/workshop/participant/contest.ts';
import { ClassRequests } from '../../src/workshop/server/class-requests.ts';
import { ClassStore } from '../../src/workshop/server/class-store.ts';
import { booksAnswer, namesNodes, readsPrices, withScoreBody } from '../workshop/instructor/plugins.ts';
import type { Bench } from './bench.ts';

const plugins = [
  booksAnswer,
  namesNodes,
  readsPrices,
  withScoreBody('while (true) {}'),
  ...Array.from({ length: 26 }, (_, at) =>
    withScoreBody(
      `return Math.round(${100 - 3 * at} * node.requested.milliCpu / node.allocatable.milliCpu);`,
    ),
  ),
];

export const bench: Bench = {
  name: 'ranking',
  async run({ folder, site, browser }) {
    const contents = await (await fetch(`${(await site()).url}class/contents.json`)).json();
    const store = new ClassStore(new DatabaseSync(':memory:'));
    for (const text of plugins)
      store.code.submit(store.join('', 0).number, CONTEST_CELL, text, 0, { task: '', verdict: '' });
    const classRequests = new ClassRequests({
      store,
      key: 'key',
      contents,
      mysteries: { all: [], problems: [] },
    });
    const server = await serve({
      folder: folder(),
      port: 0,
      host: 'localhost',
      base: '/',
      isolation: true,
      strictPort: true,
      middleware: classRequests,
    });
    const page = await (await browser()).newPage({ serviceWorkers: 'block' });
    try {
      await page.goto(`${server.url}class/#key=key`);
      await page.getByRole('button', { name: 'Results' }).click();
      await page.getByRole('button', { name: 'Run the finale' }).click();
      const start = performance.now();
      const secondsUntil = async (text: RegExp): Promise<number> => {
        await page.getByText(text).waitFor({ timeout: 600_000 });
        return Math.round((performance.now() - start) / 100) / 10;
      };
      return {
        firstPluginSeconds: await secondsUntil(/^Ran [1-9]/),
        allSeconds: await secondsUntil(/^Ran 30 of 30/),
        failedRows: await page.locator('td.failed').count(),
      };
    } finally {
      await page.close();
      await server.close();
      store.close();
    }
  },
};
