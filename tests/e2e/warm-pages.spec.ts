/** Tests that a warm page doesn't carry one test's state into the next. */
import { expect } from './fixtures.ts';
import { test } from './own-pages.ts';

test('a warm page is reused without the last test’s storage, cookies, scripts or listeners', async ({
  warmPages,
}) => {
  const pages = new Set();
  const logged: string[] = [];
  for (const turn of ['first', 'second'])
    await warmPages.lend({}, async (page) => {
      pages.add(page);
      page.on('console', (message) => logged.push(`${turn} got ${message.text()}`));
      await page.addInitScript((text) => console.log(text), turn);
      await page.goto('icon.svg?test');
      const leftOver = await page.evaluate(async () => {
        const databases = await indexedDB.databases();
        const counts = [localStorage, sessionStorage, databases, document.cookie].map(({ length }) => length);
        for (const storage of [localStorage, sessionStorage]) storage.setItem('left', 'over');
        await new Promise((opened) => indexedDB.open('left').addEventListener('success', opened));
        return counts;
      });
      expect(leftOver).toEqual([0, 0, 0, 0]);
      await page.context().addCookies([{ name: 'left', value: 'over', url: page.url() }]);
      return true;
    });
  expect(pages.size).toBe(1);
  expect(logged).toEqual(['first got first', 'second got second']);
});
