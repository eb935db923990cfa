/** Follows an image from the agenda's editor to the projector and the handout, and through a downloaded zip. */
import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';

const AGENDA = 'format: 1\ntitle: Mine\nrows:\n  - { slide: "# Hello", handout: true, minutes: 1 }\n';
const TALL_SVG =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1000 4000"><rect width="1000" height="4000"/><script>window.hasRun = true</script></svg>';

const expectDrawn = (image: Locator): Promise<void> => expect(image).toHaveJSProperty('naturalHeight', 800);

export async function checkAgendaImages(page: Page, addressOf: (path: string) => string): Promise<void> {
  const editor = page.getByRole('textbox', { name: 'The agenda’s YAML' });
  const status = page.locator('.yaml-field > [aria-live]');
  const image = page.locator('img[alt="Our cluster"]');
  const choose = (button: string, name: string, content: string | Buffer): Promise<void> =>
    page.getByLabel(button).setInputFiles({ name, mimeType: '', buffer: Buffer.from(content) });
  const openEditor = async (): Promise<void> => {
    await page.goto(addressOf('class/'));
    await page.getByRole('button', { name: 'Edit this agenda' }).click();
  };
  const download = async (): Promise<[name: string, content: Buffer]> => {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Download' }).click(),
    ]);
    return [file.suggestedFilename(), readFileSync(await file.path())];
  };

  await openEditor();
  await choose('Open a file', 'mine.yaml', AGENDA);
  await expect(editor).toContainText('Hello');
  for (const [name, content, message] of [
    ['notes.png', 'Some notes', 'isn’t a PNG, JPEG or SVG image'],
    ['cut.svg', TALL_SVG.slice(0, 90), 'can’t show cut.svg'],
    ['huge.svg', TALL_SVG.padEnd(5_000_001), 'An image can have 5 MB'],
  ] as const) {
    await choose('Add an image', name, content);
    await expect(status).toContainText(message);
  }
  expect(await download()).toEqual(['mine.yaml', Buffer.from(AGENDA)]);

  await editor.evaluate((element, svg) => {
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File([svg], 'Our cluster.svg'));
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, TALL_SVG);
  await expect(editor).toContainText('![Our cluster](our-cluster.svg)');
  await expectDrawn(image);
  const zip = await download();

  await page.goto(addressOf('your-work/'));
  await expect(page.locator('one-pod-work')).toContainText('our-cluster.svg');
  await page.getByRole('button', { name: 'Delete all' }).click();
  await page.getByRole('button', { name: 'Delete all now' }).click();
  await expect(page.locator('one-pod-work')).not.toContainText('our-cluster.svg');

  await openEditor();
  await choose('Open a file', 'mine.yaml', AGENDA.replace('# Hello', '![Our cluster](our-cluster.svg)'));
  await expect(page.getByRole('list', { name: 'Mistakes' })).toContainText('“our-cluster.svg” is missing');
  await page.getByRole('button', { name: 'Done' }).click();
  await page.getByRole('button', { name: 'Our cluster has a warning' }).click();
  await expect(page.getByRole('region', { name: 'Notes' })).toContainText('is missing');
  await expect(page.locator('.slide-words')).toHaveText('Our cluster');
  await page.getByRole('button', { name: 'Edit this agenda' }).click();
  await choose('Open a file', ...zip);
  await expect(editor).toContainText('Hello');

  await page.goto(addressOf('workshop/handout/'));
  await expectDrawn(image);
  await page.goto(addressOf('projector/'));
  await expectDrawn(image);
  await expect(image).toBeInViewport({ ratio: 0.99 });

  const tab = await page.context().newPage();
  await tab.goto((await image.getAttribute('src')) as string, { waitUntil: 'load' });
  expect(await tab.evaluate(() => 'hasRun' in window)).toBe(false);
  await tab.close();
}
