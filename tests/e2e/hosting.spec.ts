/** Checks that the built book works on third-party static hosts. */

import { readdirSync } from 'node:fs';
import { serve } from '../../src/cli/site/site-server.ts';
import { cell, run } from './cell-card.ts';
import { expect, firstVisit } from './fixtures.ts';
import { test } from './own-pages.ts';
import { closeAfterPage } from './runtime-menu.ts';

test.use(firstVisit);

test('a page’s styles, links and programs work if its URL lacks the trailing slash', async ({ page }) => {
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
  await page.locator('.step-ending a[rel="next"]').click();
  await expect(page).toHaveURL(`${host.url}3-handoff/bind/`);
  await closeAfterPage(page, host);
});

test('the third-party notices include works that are bundled inside other packages', async ({ request }) => {
  const notices = await (await request.get('third-party-notices.txt')).text();
  for (const name of ['Kubernetes', 'TypeScript', 'dompurify', 'marked', 'Codicons'])
    expect(notices).toContain(`---\n\n${name}`);
});

test('no file has two dots in a row in its name, which some hosts refuse', () => {
  const files = readdirSync('dist', { recursive: true, encoding: 'utf8' });
  expect(files.filter((file) => file.includes('..'))).toEqual([]);
});
