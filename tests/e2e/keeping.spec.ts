/** Ways to lose work that aren't the reader's fault: a closed page, another port, a browser that cleans up. */
import { serve } from '../../src/cli/workshop/site-server.ts';
import { cell, pageOf, programOf, solve, write } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { savedFile } from './hands.ts';

const file = 'steps/score.ts';

test('the last letters survive if the page is closed while the database is busy', async ({
  page,
  context,
}) => {
  await page.goto(pageOf(file));
  await write(cell(page, file), '// first');
  await page.evaluate(
    () =>
      new Promise<void>((busy) => {
        const opening = indexedDB.open('one-pod');
        opening.onsuccess = () => {
          const store = opening.result.transaction('revisions', 'readwrite').objectStore('revisions');
          const goOn = (): void => store.count().addEventListener('success', goOn);
          goOn();
          busy();
        };
      }),
  );
  await page.keyboard.type(' and last');
  await page.close();
  const again = await context.newPage();
  await again.goto(pageOf(file));
  await expect.poll(() => programOf(cell(again, file))).toBe('// first and last');
});

test('the Lab’s programs are saved, deleted and opened with the other work', async ({ page }) => {
  const key = 'one-pod.lab.programs';
  const inLab = () => page.evaluate((name) => JSON.parse(localStorage[name])['cluster.ts'], key);
  const changeInLab = (text: string) =>
    page.evaluate((items) => void Object.assign(localStorage, items), {
      [key]: JSON.stringify({ 'cluster.ts': text }),
    });
  const deleteAll = async (): Promise<void> => {
    await page.getByRole('button', { name: 'Delete all', exact: true }).click();
    await page.getByRole('button', { name: 'Delete all now' }).click();
    await expect(page.getByText('Deleted.')).toBeVisible();
  };
  await page.goto('your-work/');
  await changeInLab('// at the workshop');
  const saved = await savedFile(page.locator('main'));
  await deleteAll();
  expect(await inLab()).toBeUndefined();
  await page.getByLabel('Open a file').setInputFiles(saved);
  await expect(page.getByText('Added 1 version')).toBeVisible();
  expect(await inLab()).toBe('// at the workshop');

  await deleteAll();
  await changeInLab('// at home');
  await page.getByLabel('Open a file').setInputFiles(saved);
  await expect(page.getByText('Added 1 version')).toBeVisible();
  expect(await inLab()).toBe('// at home');
  await page.getByRole('button', { name: 'Restore the version' }).click();
  await expect.poll(inLab).toBe('// at the workshop');
});

test('a manifest from the prompt’s editor moves to another browser with the work file', async ({
  page,
  browser,
}) => {
  await page.goto('your-work/');
  await page.evaluate(() => localStorage.setItem('one-pod.file.web.yaml', 'kind: Pod'));
  const other = await browser.newPage();
  await other.goto(page.url());
  await other.getByLabel('Open a file').setInputFiles(await savedFile(page.locator('main')));
  await expect(other.getByText('Prompt: web.yaml')).toBeVisible();
  expect(await other.evaluate(() => localStorage.getItem('one-pod.file.web.yaml'))).toBe('kind: Pod');
  await other.close();
});

test('if the browser won’t promise to keep the work, the third solved exercise suggests a file', async ({
  page,
}) => {
  await page.goto(pageOf('handoff/gather.ts'));
  await page.evaluate(() => {
    localStorage.setItem('one-pod.kept', JSON.stringify({ solved: { 'a.ts': 1, 'b.ts': 2 } }));
    navigator.storage.persist = async () => {
      document.title = 'asked';
      return false;
    };
  });
  await solve(cell(page, 'handoff/gather.ts'));
  await expect(page).toHaveTitle('asked');
  await expect(page.getByText('Your browser may delete your work')).toBeVisible();
  await savedFile(cell(page, 'handoff/gather.ts'));
});

test('on another port, the page says where the work is', async ({ page, context, baseURL }) => {
  await page.goto(pageOf(file));
  await write(cell(page, file), '// mine');
  await expect.poll(() => context.cookies()).toHaveLength(1);
  const other = await serve({
    folder: 'dist',
    port: 0,
    host: 'localhost',
    base: '/',
    isolation: true,
    strictPort: true,
  });
  await page.goto(other.url + pageOf(file));
  await expect(page.getByText('Missing your work?')).toContainText(`--port ${new URL(baseURL ?? '').port}`);
  await page.close();
  await other.close();
});
