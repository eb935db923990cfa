/**
 * Tests the page that checks StackBlitz's WebContainer service. It's driven as in `npm run
 * smoke:webcontainer`, but against a local stand-in.
 */
import { resolve } from 'node:path';
import { smokeTest } from '../../scripts/smoke-webcontainer.ts';
import { type RunningServer, serve } from '../../src/cli/site/site-server.ts';
import { serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import { asPublicHost, expect, findAxeViolations, test } from './fixtures.ts';
import { closeAfterPage, setWebContainerOrigin } from './runtime-menu.ts';

test.use({ bypassCSP: true, permissions: ['clipboard-read', 'clipboard-write'] });

const serveWithoutHeaders = (): Promise<RunningServer> =>
  serve({
    folder: resolve(import.meta.dirname, '../../dist'),
    port: 0,
    host: 'localhost',
    base: '/',
    isolation: false,
    strictPort: false,
  });

test.describe(() => {
  test.use({ serviceWorkers: 'allow' });

  test('without the headers or worker threads, all WebContainer checks pass, and the report explains how', async ({
    page,
  }) => {
    const bare = await serveWithoutHeaders();
    const standIn = await serveStandIn({ lacks: 'threads' });
    await setWebContainerOrigin(page, standIn.origin);
    const { report, outcome } = await smokeTest(page, asPublicHost(bare.url));
    expect(report).toContain('added by the service worker');
    expect(report.match(/^- works: /gm), report).toHaveLength(14);
    expect(report).toMatch(/on the plain path\. The fast path failed: Node\.js exited with code 1/);
    expect(outcome).toBe('passed');
    await closeAfterPage(page, standIn, bare);
  });
});

test('a failed check suggests a fix, and the other checks still run', { tag: '@soak' }, async ({
  page,
  baseURL,
}) => {
  const standIn = await serveStandIn({ lacks: 'npm' });
  await setWebContainerOrigin(page, standIn.origin);
  const { report, outcome } = await smokeTest(page, baseURL ?? '');
  expect(report).toMatch(
    /fails\*\*: A program imports an npm package.*404 Not Found\.\n {2}What to do: Check that/,
  );
  expect(report.match(/^- works: /gm), report).toHaveLength(13);
  expect(report).toContain('on the fast path');
  expect(outcome).toBe('failed');
  await closeAfterPage(page, standIn);
});

test('without the headers or a service worker, the service counts as untried, and the report can be copied', async ({
  page,
}) => {
  const bare = await serveWithoutHeaders();
  await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
  const { report, outcome } = await smokeTest(page, bare.url);
  expect(report).toMatch(/two headers that this server doesn’t send.*\n.*the guide “Publish the book”/);
  expect(report.match(/^- skipped: /gm)).toHaveLength(13);
  expect(outcome).toBe('untried');
  await page.getByRole('button', { name: 'Copy the result' }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(report);
  expect(await findAxeViolations(page)).toEqual([]);
  await closeAfterPage(page, bare);
});
