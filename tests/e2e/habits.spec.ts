/** What people do in any editor, with real keys and clicks, on a page whose editor hasn't loaded yet. */
import type { Locator, Page } from '@playwright/test';
import { cell, codeOf, editorOf, pageOf, statusOf } from './cell-card.ts';
import { closeUpOf, liveCloseUp } from './close-up-controls.ts';
import { asReader, expect, test } from './fixtures.ts';

const [pull, defaults, webhook] = ['image-pull', 'defaulting-and-validation', 'mutating-admission'].map(
  (step) => `steps/${step}.ts`,
) as [string, string, string];

test.use({ ...asReader, reducedMotion: 'reduce' });

async function open(page: Page, file: string): Promise<Locator> {
  await page.goto(pageOf(file));
  const card = cell(page, file);
  await card.locator('.code textarea').scrollIntoViewIfNeeded();
  return card;
}

/** The editors don't arrive until the test calls the result. */
async function holdEditors(page: Page): Promise<() => void> {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(/editor-pane/, (route) => released.then(() => route.continue()));
  return release;
}

/** The ends of the last such word in the code that's on the screen. */
const placeOf = (card: Locator, word: string): Promise<{ left: number; right: number; y: number }> =>
  card
    .locator(':is(.code .line, .cm-line, .view-line):visible', { hasText: word })
    .last()
    .evaluate((line, wanted) => {
      const [range, walker] = [document.createRange(), document.createTreeWalker(line, NodeFilter.SHOW_TEXT)];
      let start = line.textContent.replaceAll('\u00a0', ' ').lastIndexOf(wanted);
      for (let node = walker.nextNode(); node; node = walker.nextNode()) {
        const { length } = node as Text;
        if (start >= 0 && start < length) range.setStart(node, start);
        if (start + wanted.length > 0 && start + wanted.length <= length)
          range.setEnd(node, start + wanted.length);
        start -= length;
      }
      const { left, right, top, height } = range.getBoundingClientRect();
      return { left: left + 1, right: right - 1, y: top + height / 2 };
    }, word);

test('a double click, a drag and Ctrl+A keep their selection while the editor loads', async ({ page }) => {
  const release = await holdEditors(page);
  const card = await open(page, pull);
  const original = await codeOf(card);
  const { mouse, keyboard } = page;
  const image = await placeOf(card, 'image nginx');
  await mouse.dblclick(image.right - 10, image.y);
  await expect(card.locator('.selected')).toHaveText('nginx');
  await keyboard.type('redis');
  await expect.poll(() => codeOf(card)).toBe(original.replace('--image nginx', '--image redis'));

  await keyboard.press('ControlOrMeta+A');
  await expect(card.locator('.selected')).toHaveCount(
    await card.locator('.line:visible', { hasText: /\S/ }).count(),
  );

  // The editor arrives in the middle of this drag.
  const name = await placeOf(card, 'redis');
  await mouse.move(name.left, name.y);
  await mouse.down();
  await mouse.move(name.right, name.y, { steps: 3 });
  const arrived = page.waitForResponse(/editor-pane/);
  release();
  await arrived;
  await mouse.up();
  await keyboard.type('busy');
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  await keyboard.type('box');
  await expect.poll(() => codeOf(card)).toContain("--image busybox'");
  await expect(async () => {
    await keyboard.press('ControlOrMeta+Z');
    expect(await codeOf(card)).toBe(original);
  }).toPass({ intervals: [50] });
});

test('a double click selects its word if the editor arrives between the clicks', async ({ page }) => {
  const card = await open(page, pull);
  const { right, y } = await placeOf(card, 'image nginx');
  await page.mouse.click(right - 10, y);
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  await page.mouse.down({ clickCount: 2 });
  // A new editor draws its lines again when their colors arrive.
  await card.locator('.view-line', { hasText: 'image nginx' }).evaluate((line) => {
    line.replaceChildren(...line.cloneNode(true).childNodes);
  });
  await page.mouse.up({ clickCount: 2 });
  await page.keyboard.type('redis');
  await expect.poll(() => codeOf(card)).toContain("--image redis'");
});

test('keys that come before the editor don’t scroll the page', async ({ page }) => {
  await holdEditors(page);
  const card = await open(page, 'steps/score.ts');
  await liveCloseUp(page);
  const line = card.locator('.code .line:visible').first();
  await line.evaluate((element) => element.scrollIntoView({ block: 'end' }));
  await line.click();
  const scrolled = (): Promise<number> => page.evaluate(() => scrollY);
  const before = await scrolled();
  await page.keyboard.type('here');
  await expect(line).toContainText('here');
  expect(await scrolled()).toBe(before);
});

test('YAML explains, indents, keeps the picture and its undo, and takes a file', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  const card = await open(page, defaults);
  const [closeUp, original, { keyboard }] = [await closeUpOf(page), await codeOf(card), page];
  await card.getByRole('tab', { name: 'pod.yaml' }).click();
  // The line's middle is too close to its last letter.
  await card.locator('.line', { hasText: 'image:' }).click({ position: { x: 280, y: 10 } });
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  // The fields load after the editor, and a hand keeps moving.
  await expect(async () => {
    await page.mouse.move(0, 0);
    await card.locator('.cm-line').getByText('dnsPolicy').hover();
    await expect(card.locator('.field-help')).toContainText('Set DNS policy for the pod', { timeout: 3_000 });
  }).toPass();
  await keyboard.type('\nresou');
  await expect(card.locator('.cm-completionInfo')).toContainText('compute resource requirements');
  await keyboard.press('Escape');
  await expect(card.getByRole('alert')).toContainText(/pod\.yaml, line 11 .*colon/);
  await expect(statusOf(card)).toHaveText('Ran into an error');
  await expect(closeUp).not.toContainText('error parsing');
  await keyboard.type('rces:\nlimits: { cpu: -1 }');
  await expect(statusOf(card)).toHaveText('A request was rejected');
  await expect(closeUp).not.toContainText('last run that worked');
  const typed = await codeOf(card);
  expect(typed).toContain('\n    resources:\n      limits');

  await card.getByRole('tab').first().click();
  await card.getByRole('tab', { name: 'pod.yaml' }).click();
  await keyboard.type(' # here');
  await expect.poll(() => codeOf(card)).toContain('-1 } # here');
  await keyboard.press('ControlOrMeta+Z');
  await expect.poll(() => codeOf(card)).not.toContain('# here');

  const dataTransfer = await page.evaluateHandle(() => {
    const data = new DataTransfer();
    data.items.add(new File(['\ufeffkind: Mine\r\nspec: {}\r\n'], 'mine.yaml'));
    return data;
  });
  await card.locator('.cm-content').dispatchEvent('drop', { dataTransfer });
  await expect.poll(() => codeOf(card)).toMatch(/file=pod\.yaml\nkind: Mine\nspec: \{\}$/);
  await expect(async () => {
    await keyboard.press('ControlOrMeta+Z');
    expect(await codeOf(card)).toBe(original);
  }).toPass({ intervals: [50] });
});

test('a hook’s answer is completed and checked', async ({ page }) => {
  const card = await open(page, webhook);
  const { left, y } = await placeOf(card, 'allowed');
  await page.mouse.dblclick(left + 10, y);
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  await page.keyboard.type('warning');
  await page.keyboard.press('Escape');
  await expect(card.locator('.result [role="alert"]')).toContainText(
    /webhook\.ts, line \d+.*“warning”.*Did you mean “warnings”/,
  );
  await page.mouse.dblclick(left + 10, y);
  await page.keyboard.press('Backspace');
  await expect(async () => {
    await page.keyboard.press('Control+Space');
    await expect(page.locator('.suggest-widget')).toContainText('allowed', { timeout: 2_000 });
  }).toPass();
});
