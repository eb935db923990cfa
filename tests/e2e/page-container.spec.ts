/** Tests how a page's single WebContainer boots, and its status messages. */
import { expect, type Page, test } from '@playwright/test';
import type { ContainerOptions } from '../../src/runtime/webcontainer/page-container.ts';
import { serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import { logs } from './runtime-contract.ts';
import { type RuntimeSite, run, startRuntimeSite } from './runtime-site.ts';

// Run all tests in one worker, so that the fake engine is only built once.
test.describe.configure({ mode: 'default' });

let site: RuntimeSite;
test.beforeAll(async () => {
  site = await startRuntimeSite('small');
});
test.afterAll(() => site?.close());

const node = { files: { 'cell.ts': "import { platform } from 'node:os';\nconsole.log(typeof platform());" } };

/** Boots the WebContainer. Returns the error message if it doesn't start. */
const boot = (page: Page, options: ContainerOptions = {}) =>
  page.evaluate(
    (bootOptions) => runtimePage.boot('webcontainer', bootOptions).catch((error: Error) => error.message),
    options,
  );

test('a page boots one WebContainer, which all callers share', async ({ page }) => {
  await site.open(page, site.isolated);
  expect(await Promise.all([boot(page), boot(page)])).toEqual([undefined, undefined]);
  await page.evaluate(() => runtimePage.dispose());
  expect(await boot(page)).toBeUndefined();
  expect(logs(await run(page, node))).toEqual(['string']);
  expect(await page.locator('iframe[src*="/headless"]').count()).toBe(1);
  expect(await page.evaluate(() => runtimePage.containerStates)).toEqual([
    { kind: 'off' },
    {
      kind: 'starting',
      words: 'Starting a WebContainer. It’s downloaded first, which can take a while.',
    },
    { kind: 'starting', words: 'Connected to StackBlitz. Node.js is starting.' },
    { kind: 'running' },
  ]);

  await test.step('a WebContainer reuses one Node.js process for all programs, and accepts long kubectl commands', async () => {
    const pid = { files: { 'cell.ts': "import process from 'node:process';\nconsole.log(process.pid);" } };
    const [first] = logs(await run(page, pid));

    const long = `run ${'x'.repeat(10_000)}`;
    const cluster = { files: { 'cell.ts': "import { Cluster } from '#engine';\nnew Cluster();" } };
    const { commands } = await run(page, { ...cluster, kubectl: [long] });
    expect(commands).toMatchObject([{ stdout: `ran ${long}\n` }]);

    expect(logs(await run(page, { files: { 'cell.ts': 'for (;;);' }, timeoutMs: 300 }))).toEqual([]);
    expect(logs(await run(page, pid))).toEqual([first]);
  });
});

test('the site’s API key is sent, and the error for a rejected key names the origin to allow', async ({
  page,
}) => {
  const strict = await serveStandIn({ key: 'wc_ours' });
  await site.open(page, site.isolated, strict.origin);
  expect(await boot(page, { bootTimeoutMs: 1_500, apiKey: 'wc_theirs' })).toContain(
    `If this is your site, check that your StackBlitz key allows ${site.isolated}.`,
  );
  await site.open(page, site.isolated, strict.origin);
  const frame = page.waitForRequest(/\/headless\?/);
  expect(await boot(page, { apiKey: 'wc_ours' })).toBeUndefined();
  const { searchParams } = new URL((await frame).url());
  expect(searchParams.get('client_id')).toBe('wc_ours');
  expect(searchParams.get('coep')).toBe('require-corp');
  await strict.close();
});

test('without raw terminal mode, programs use the fallback runner, and long commands arrive whole', async ({
  page,
}) => {
  const standIn = await serveStandIn({ lacks: 'raw mode' });
  await site.open(page, site.isolated, standIn.origin);
  expect(await boot(page)).toBeUndefined();
  expect(await page.evaluate(() => runtimePage.whyPlain())).toBe('Node.js didn’t answer within 10 s.');
  const long = `run ${'x'.repeat(10_000)}`;
  const cluster = { files: { 'cell.ts': "import { Cluster } from '#engine';\nnew Cluster();" } };
  expect((await run(page, { ...cluster, kubectl: [long] })).commands).toMatchObject([
    { stdout: `ran ${long}\n` },
  ]);
  await standIn.close();
});

test('if replacing the globals breaks threads, programs use the fallback runner', async ({ page }) => {
  const standIn = await serveStandIn({ lacks: 'threads without timers' });
  await site.open(page, site.isolated, standIn.origin);
  expect(await boot(page)).toBeUndefined();
  expect(await page.evaluate(() => runtimePage.whyPlain())).toContain('setImmediate');
  const program = { files: { 'cell.ts': "console.log('alive');" }, isLikeSandbox: true };
  expect(logs(await run(page, program))).toEqual(['alive']);
  await standIn.close();
});
