/** The built book on hosts that aren't ours. */

import { readdirSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { serve } from '../../src/cli/workshop/site-server.ts';
import { cell, run } from './cell-card.ts';

test('without the final slash, a page has its styles, links and programs', async ({ page }) => {
  const host = await serve({
    folder: 'dist',
    port: 0,
    host: 'localhost',
    base: '/course/one-pod/',
    isolation: false,
    strictPort: true,
  });
  for (const path of ['', '3-handoff/score/']) {
    const address = (host.url + path).slice(0, -1);
    await page.route(address, (route) => route.fulfill({ path: `dist/${path}index.html` }));
    await page.goto(`${address}#text`);
    await expect(page).toHaveURL(`${address}/#text`);
    await expect(page.locator('body')).toHaveCSS('font-family', /Literata/);
  }
  await run(cell(page, 'steps/score.ts'));
  await page.locator('a[rel="next"]').last().click();
  await expect(page).toHaveURL(`${host.url}3-handoff/bind/`);
  await host.close();
});

test('the notices include works that are inside other packages', async ({ request }) => {
  const notices = await (await request.get('third-party-notices.txt')).text();
  for (const name of ['Kubernetes', 'TypeScript', 'dompurify', 'marked', 'Codicons'])
    expect(notices).toContain(`---\n\n${name}`);
});

test('no file has two dots in a row in its name, which some hosts refuse', () => {
  const files = readdirSync('dist', { recursive: true, encoding: 'utf8' });
  expect(files.filter((file) => file.includes('..'))).toEqual([]);
});

test('a page asks for the runtime by its version, so a cached one from before an update isn’t used', async ({
  page,
}) => {
  const asked = page.waitForRequest(/first-run\.json/);
  await page.goto('3-handoff/score/');
  await run(cell(page, 'steps/score.ts'));
  expect((await asked).url()).toMatch(/first-run\.json\?v=[\da-f]{8}$/);
});
