/** Tests sharing a close-up (a step's picture) as an image, and embedding it in another site. */
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { clickPictureMenuItem, closeUpOf, setControl, timeSliderOf } from './close-up-controls.ts';
import { expect, findAxeViolations, test } from './fixtures.ts';

test('a step’s picture can be saved as an image, or embedded in another site without using browser storage', async ({
  page,
  context,
}) => {
  await page.goto('3-handoff/score/');
  const inBook = await closeUpOf(page);

  await test.step('the saved image shows the picture’s current state, with its caption and a credit line', async () => {
    const written: string[] = [];
    await page.exposeFunction('noteText', (text: string) => written.push(text));
    await page.evaluate(() => {
      const { noteText } = window as unknown as { noteText(text: string): void };
      const { fillText } = CanvasRenderingContext2D.prototype;
      CanvasRenderingContext2D.prototype.fillText = function (...all) {
        noteText(all[0]);
        fillText.apply(this, all);
      };
    });
    const save = async (): Promise<Buffer> => {
      const saved = page.waitForEvent('download');
      await clickPictureMenuItem(inBook, 'Save as image');
      const image = readFileSync(await (await saved).path());
      await page.keyboard.press('Escape');
      return image;
    };
    await timeSliderOf(inBook).press('End');
    const last = await save();
    await timeSliderOf(inBook).press('Home');
    await expect(timeSliderOf(inBook)).toHaveAttribute('aria-valuetext', 'Nodes');
    const first = await save();
    const credit = 'One Pod, step 14: Score · CC BY 4.0';
    expect(written).toEqual([
      'node-1 wins by 3 points, because more of its CPU and memory stay free.',
      credit,
      '3 nodes could run nginx.',
      credit,
    ]);
    expect(last.toString('latin1', 1, 4)).toBe('PNG');
    expect(first.length, 'more than an empty picture').toBeGreaterThan(30_000);
    expect(last.length, 'the bricks are there').toBeGreaterThan(1.1 * first.length);
  });

  await setControl(inBook, 'favorite', 'node-1', 'mouse');
  await clickPictureMenuItem(inBook, 'Embed');
  const iframe = await inBook.getByLabel('Code to embed').inputValue();
  expect(await findAxeViolations(page, { part: 'one-pod-close-up' })).toEqual([]);

  const blog = createServer((_, response) =>
    response.setHeader('content-type', 'text/html').end(`<link rel="icon" href="data:,">${iframe}`),
  );
  await new Promise<void>((resolve) => blog.listen(0, '127.0.0.1', resolve));
  try {
    const post = await context.newPage();
    const used: string[] = [];
    await post.exposeFunction('noteUse', (name: string) => used.push(name));
    await post.addInitScript(() => {
      const { noteUse } = window as unknown as { noteUse(name: string): void };
      const watch = (owner: object, name: string) =>
        Object.defineProperty(owner, name, { get: () => noteUse(name) });
      if (!location.pathname.includes('/embed/')) return;
      for (const name of ['localStorage', 'sessionStorage', 'indexedDB', 'caches']) watch(window, name);
      watch(document, 'cookie');
    });
    await post.goto(`http://127.0.0.1:${(blog.address() as AddressInfo).port}/`);
    const frame = post.frameLocator('iframe');
    const closeUp = frame.locator('figure[data-ready]');
    await expect(closeUp.locator('[data-node="node-1"]')).toContainText('697');
    await setControl(closeUp, 'favorite', 'node-3', 'keyboard');
    await expect(closeUp.locator('.close-up-goal')).toContainText('1 point behind');
    await expect(frame.getByRole('link')).toHaveAttribute('href', '../../../3-handoff/score/');
    expect(used).toEqual([]);
  } finally {
    blog.closeAllConnections();
    blog.close();
  }
});
