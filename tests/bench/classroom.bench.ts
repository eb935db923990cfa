/**
 * Simulates a class of 30 readers, who open a chapter from the workshop's server at once, join, and solve two
 * exercises. Measures how long a solution takes to appear on the instructor's page, and whether any is lost.
 * The server and all browsers share one machine.
 */

import { spawn } from 'node:child_process';
import type { Page } from '@playwright/test';
import { readPackInfo } from '../../src/generator/pack/pack.ts';
import { cell, solve } from '../e2e/cell-card.ts';
import { phone } from '../e2e/fixtures.ts';
import { unpackWorkshop } from '../e2e/unpacked-workshop.ts';
import { type Bench, median } from './bench.ts';

const READERS = 30;
/** Maps each exercise's file to its title, which the instructor's page uses to label results. */
const exercises = { 'client/same-body.ts': 'Before you press Enter', 'client/rehearsal.ts': 'A rehearsal' };

declare global {
  interface Window {
    /** When each solved exercise appeared on the instructor's page, in ms since 1970. */
    times: Record<string, number>;
  }
}

export const bench: Bench = {
  name: 'classroom',
  async run({ site, browser }) {
    await site(); // Makes sure that the book is built.
    const workshop = unpackWorkshop();
    const server = spawn(process.execPath, ['serve.mjs', '--port', '0', '--class'], { cwd: workshop.folder });
    try {
      const address = await new Promise<URL>((resolve) => {
        let stdout = '';
        server.stdout.on('data', (part: Buffer) => {
          stdout += part;
          const match = /http:\S+#key=[\w-]+/.exec(stdout)?.[0];
          if (match) resolve(new URL(match));
        });
      });
      const chromium = await browser();
      const instructor = await chromium.newPage();
      await instructor.goto(address.href);
      await instructor.getByRole('button', { name: 'Results' }).click();
      await instructor.evaluate(watchMarks);

      const opened = performance.now();
      const readers = await Promise.all(
        Array.from({ length: READERS }, async (_, index) => {
          // Use a phone's small viewport, because rendering is most of the load of 30 pages.
          const page = await (await chromium.newContext({ viewport: phone })).newPage();
          page.setDefaultTimeout(600_000);
          await page.goto(`${address.origin}/1-client/`);
          await page.getByLabel('Name', { exact: true }).fill(`Reader ${index + 1}`);
          await page.getByRole('button', { name: 'Join' }).click();
          await page.getByText(`In the class as Reader ${index + 1}`).waitFor({ state: 'attached' });
          return page;
        }),
      );
      const joinedMs = performance.now() - opened;
      const solvedAt = Object.assign({}, ...(await Promise.all(readers.map(solveAll)))) as Record<
        string,
        number
      >;
      const workedMs = performance.now() - opened - joinedMs;
      const solvedKeys = Object.keys(solvedAt);
      await instructor
        .waitForFunction((count) => Object.keys(window.times).length >= count, solvedKeys.length, {
          timeout: 30_000,
        })
        .catch(() => undefined); // A timeout shows up as `lost` in the results.
      const seenAt = await instructor.evaluate(() => window.times);
      const delays = solvedKeys.flatMap((key) =>
        key in seenAt ? [(seenAt[key] ?? 0) - (solvedAt[key] ?? 0)] : [],
      );
      await Promise.all(readers.map((page) => page.context().close()));
      return {
        readers: READERS,
        allJoinedMs: Math.round(joinedMs),
        allSolvedMs: Math.round(workedMs),
        solved: solvedKeys.length,
        lost: solvedKeys.length - delays.length,
        solvedToSeenMs: median(delays),
        solvedToSeenMsMax: Math.max(...delays),
        zipBytes: readPackInfo().bytes,
      };
    } finally {
      server.kill();
      workshop.remove();
    }
  },
};

/** Runs in the instructor's page. Records when each result appears, keyed like "Reader 7: A rehearsal". */
function watchMarks(): void {
  window.times = {};
  new MutationObserver(() => {
    for (const mark of document.querySelectorAll<HTMLElement>('tbody td[title]'))
      window.times[mark.title] ??= Date.now();
  }).observe(document.body, { childList: true, subtree: true });
}

async function solveAll(page: Page, index: number): Promise<Record<string, number>> {
  const times: Record<string, number> = {};
  for (const [file, title] of Object.entries(exercises)) {
    const card = cell(page, file);
    const solved = card.evaluate(
      () =>
        new Promise<number>((resolve) => {
          const marker = document.progress?.marker;
          const before = marker?.peek().solved ?? {};
          marker?.subscribe(
            ({ solved }) => Object.keys(solved).length > Object.keys(before).length && resolve(Date.now()),
          );
        }),
    );
    await solve(card);
    times[`Reader ${index + 1}: ${title}`] = await solved;
  }
  return times;
}
