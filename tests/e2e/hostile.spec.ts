/**
 * Checks that hostile code in a cell can't escape the sandbox or freeze the page. other-browsers.spec.ts runs
 * the same attacks in the other browsers.
 */
import { expect, type Page, test } from '@playwright/test';
import { serveListener, type TestServer } from '../runtime/webcontainer/standin/servers.ts';
import { expectHarmless, prepareAttackTargets } from './hostile/attack.ts';
import { createAttacks } from './hostile/attacks.ts';
import { type RuntimeSite, startRuntimeSite } from './runtime-site.ts';

// All attacks run on the same page, one after another, as they could on a reader's page.
test.describe.configure({ mode: 'default' });

let site: RuntimeSite;
let listener: TestServer & { hits: string[] };
let page: Page;
const pages = new Set<Page>();

test.beforeAll(async ({ browser }) => {
  site = await startRuntimeSite('small');
  listener = await serveListener();
  const context = await browser.newContext();
  context.on('page', (opened) => pages.add(opened));
  page = await context.newPage();
  await site.open(page, site.plain);
  await prepareAttackTargets(page);
});
test.afterAll(async () => {
  await page?.context().close();
  await site?.close();
  await listener?.close();
});

test('the server that detects leaks records a request from outside the sandbox', async () => {
  await page.evaluate((evil) => fetch(`${evil}/control`, { mode: 'no-cors' }), listener.origin);
  expect(listener.hits.splice(0)).toEqual(['GET /control']);
});

// Use placeholder URLs to get the tests' names, because the servers haven't started yet.
for (const { name } of createAttacks('http://evil', 'http://site')) {
  test(`the sandbox stops ${name}`, async () => {
    const attack = createAttacks(listener.origin, site.plain).find((one) => one.name === name);
    if (!attack) throw new Error(`There is no attack named ${name}.`);
    const times = await expectHarmless(page, attack, listener.hits);
    test
      .info()
      .annotations.push({ type: 'slowest answer', description: `${Math.max(...times).toFixed(0)} ms` });
    expect(pages.size, 'windows').toBe(1);
  });
}

test('there are at least sixty attacks, with unique names', () => {
  const names = createAttacks('', '').map(({ name }) => name);
  expect(names.length).toBeGreaterThanOrEqual(60);
  expect(new Set(names).size).toBe(names.length);
});
