import { findFreePort } from '@one-pod/simulator/internal/tests/free-port.ts';
import { soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { expect, type Page, test } from '@playwright/test';
import { type StandIn, serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import { contract, errors, logs } from './runtime-contract.ts';
import type { RunRequest } from './runtime-page.ts';
import { type RuntimeSite, run, startRuntimeSite } from './runtime-site.ts';

// Run all tests in one worker, because each runtime's cases share a page.
test.describe.configure({ mode: 'default' });

let site: RuntimeSite;
test.beforeAll(async () => {
  site = await startRuntimeSite('small');
});
test.afterAll(() => site?.close());

const alive: RunRequest = { files: { 'cell.ts': "console.log('alive');" } };

/**
 * Whether a program has an endless loop. Those run last, because in the WebContainer stand-in (as in a real
 * one) a looping thread keeps a core busy until it closes.
 */
const hasEndlessLoop = ({ files }: RunRequest): boolean => Object.values(files).join().includes('for (;;)');
const loopsLast = contract.toSorted(
  (a, b) => Number(hasEndlessLoop(a.request)) - Number(hasEndlessLoop(b.request)),
);

for (const [place, kind, lacks] of [
  ['the sandbox', 'sandbox'],
  ['a WebContainer', 'webcontainer'],
  ['a WebContainer without threads', 'webcontainer', 'threads'],
] as const) {
  test.describe(place, () => {
    let page: Page;
    let standIn: StandIn;

    test.beforeAll(async ({ browser }) => {
      page = await browser.newPage();
      standIn = await serveStandIn({ lacks });
      await site.open(page, kind === 'sandbox' ? site.plain : site.isolated, standIn.origin);
      await page.evaluate((asked) => runtimePage.boot(asked), kind);
      expect(await page.evaluate(() => runtimePage.whyPlain())).toEqual(
        lacks && expect.stringContaining('Worker is not implemented'),
      );
    });
    test.afterAll(async () => {
      await page.close();
      await standIn.close();
    });

    for (const { name, request, check, isSandboxOnly, isAboutTransport } of loopsLast) {
      if (isSandboxOnly && kind !== 'sandbox') continue;
      // Some cases only run in the long "soak" suite, because the host code is the same with and without
      // threads.
      const isAlwaysRun = kind === 'sandbox' || isAboutTransport || (!lacks && !hasEndlessLoop(request));
      test(name, soakUnless(isAlwaysRun), async () => {
        check(await run(page, request));
        if (request.timeoutMs) expect(logs(await run(page, alive)), 'after a stop').toEqual(['alive']);
      });
    }

    if (kind === 'webcontainer')
      test('programs can use real timers, and listen on a port that the previous run used', async () => {
        const port = await findFreePort();
        const source = `import { createServer } from 'node:http';
await new Promise((resolve) => createServer((_, response) => response.end('42')).listen(${port}, resolve));
await new Promise((resolve) => setTimeout(resolve, 1));
console.log(await (await fetch('http://localhost:${port}')).text());`;
        const request = { files: { 'cell.ts': source }, keep: true };
        expect(logs(await run(page, request))).toEqual(['42']);
        expect(logs(await run(page, request))).toEqual(['42']);
      });
  });
}

test.describe('sandbox', () => {
  test('a flood of messages that bypasses the output limits is stopped, and the next run works', async ({
    page,
  }) => {
    await site.open(page, site.plain);
    await page.evaluate(() => runtimePage.boot('sandbox'));
    const flood =
      "import { host } from '#engine';\nfor (let i = 0; ; i++) host.clusterCreated({ trace: { events: [i], subscribe: () => () => {} }, outstanding: () => [] });";
    const loop = "import { host } from '#engine';\nfor (let i = 0; ; i++) { host.entering('a' + i); }";
    for (const source of [flood, loop]) {
      const result = await run(page, { files: { 'cell.ts': source }, timeoutMs: 2_000 });
      expect(errors(result)).toHaveLength(1);
      expect(logs(await run(page, alive))).toEqual(['alive']);
    }
  });

  test('a program still runs if its slow parsing delays the end of the previous one', async ({ page }) => {
    await site.open(page, site.plain);
    await page.evaluate(() => runtimePage.boot('sandbox'));
    await run(page, { ...alive, keep: true });
    const long = 'var list: number[] = [1, 2, 3];\n'.repeat(60_000);
    const result = await run(page, { files: { 'cell.ts': `${long}console.log('at last');` } });
    expect(errors(result)).toEqual([]);
    expect(logs(result)).toEqual(['at last']);
  });

  test('a booted sandbox runs a program and its edits offline', async ({ page, context }) => {
    await site.open(page, site.plain);
    await page.evaluate(() => runtimePage.boot('sandbox'));
    const source = `import { b } from './b.ts';\nconst a: number = b;\nconsole.log('a is', a);\nthrow new Error('at ' + a);`;
    const files = { 'cell.ts': source, 'b.ts': 'export const b: number = 2;' };
    await context.setOffline(true);
    const result = await run(page, { files });
    expect(logs(result)).toEqual(['a is 2']);
    expect(errors(result)).toEqual([
      {
        name: 'Error',
        message: 'at 2',
        file: 'cell.ts',
        line: 4,
        column: 7,
      },
    ]);

    const edited = { files: { ...files, 'b.ts': 'export const b: number = 3;' } };
    expect(logs(await run(page, edited))).toEqual(['a is 3']);

    await test.step('a syntax error that only the browser detects has its line', async () => {
      const tooManyArguments = `const a = 1;\nMath.max(${'a,'.repeat(70_000)});`;
      const failed = await run(page, { files: { 'cell.ts': tooManyArguments } });
      expect(errors(failed)).toMatchObject([{ name: 'SyntaxError', file: 'cell.ts', line: 2 }]);
    });
    await context.setOffline(false);
  });

  test('a slow download of an engine chunk doesn’t count toward the time limit', async ({ page }) => {
    await site.open(page, site.plain);
    await page.evaluate(() => runtimePage.boot('sandbox'));
    await page.route('**/engine-*.js', async (route) => {
      await new Promise((resolve) => setTimeout(resolve, 3_000));
      await route.continue();
    });
    const slow = "import { Cluster } from '#engine';\nconsole.log(await new Cluster().policy());";
    const result = await run(page, { files: { 'cell.ts': slow }, timeoutMs: 1_500 });
    expect(errors(result)).toEqual([]);
    expect(logs(result)).toEqual(['loaded on demand, shared by engine and chunk']);
  });

  test('a failed boot says so, and can be retried', async ({ page }) => {
    await site.open(page, site.plain);
    await page.route('**/first-run.json', (route) => route.abort());
    const failed = await page.evaluate(() =>
      runtimePage.boot('sandbox').catch((error: Error) => error.message),
    );
    expect(failed).toBe('Couldn’t load a part of this page. Check your connection and try again.');
    await page.unroute('**/first-run.json');
    await page.evaluate(() => runtimePage.boot('sandbox'));
    expect(logs(await run(page, alive))).toEqual(['alive']);
  });
});
