/**
 * A room of thirty: each opens a chapter from the workshop's server at the same time, joins the class, and solves two
 * exercises. Measured on one machine, which also runs all thirty browsers: how long a solved exercise takes until the
 * instructor's page shows it, and whether any is lost.
 */

import { spawn } from 'node:child_process';
import type { Page } from '@playwright/test';
import { readPackInfo } from '../../src/build/workshop-pack/pack.ts';
import { cell, solve } from '../e2e/cell-card.ts';
import { phone } from '../e2e/fixtures.ts';
import { unpackWorkshop } from '../e2e/unpacked-workshop.ts';
import { type Bench, median } from './bench.ts';

const READERS = 30;
/** Their titles in the book, by which the instructor's page names their marks. */
const exercises = { 'client/same-body.ts': 'Before you press Enter', 'client/rehearsal.ts': 'A rehearsal' };

declare global {
  interface Window {
    /** When each exercise was solved, or each mark was seen: milliseconds since 1970. */
    times: Record<string, number>;
  }
}

export const bench: Bench = {
  name: 'classroom',
  async run({ site, browser }) {
    await site(); // The book is built by now.
    const workshop = unpackWorkshop();
    const server = spawn(process.execPath, ['serve.mjs', '--port', '0', '--class'], { cwd: workshop.folder });
    try {
      const address = await new Promise<URL>((resolve) => {
        let said = '';
        server.stdout.on('data', (part: Buffer) => {
          said += part;
          const found = /http:\S+#key=[\w-]+/.exec(said)?.[0];
          if (found) resolve(new URL(found));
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
          // A phone's page is the least to draw, and drawing is most of what thirty pages on one machine do.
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
      const told = Object.keys(solvedAt);
      await instructor
        .waitForFunction((count) => Object.keys(window.times).length >= count, told.length, {
          timeout: 30_000,
        })
        .catch(() => undefined); // Then some are lost, which the figures say.
      const seenAt = await instructor.evaluate(() => window.times);
      const delays = told.flatMap((key) =>
        key in seenAt ? [(seenAt[key] ?? 0) - (solvedAt[key] ?? 0)] : [],
      );
      await Promise.all(readers.map((page) => page.context().close()));
      return {
        readers: READERS,
        allJoinedMs: Math.round(joinedMs),
        allSolvedMs: Math.round(workedMs),
        solved: told.length,
        lost: told.length - delays.length,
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

/** On the instructor's page: notes when each mark appears, by its title, "Reader 7: Gather". */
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
