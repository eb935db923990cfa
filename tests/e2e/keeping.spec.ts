/** Tests the protections against losing work to a closed page, a changed port or evicted storage. */
import { readFileSync } from 'node:fs';
import { serve } from '../../src/cli/site/site-server.ts';
import { cell, pageOf, pasteProgram, programOf, revealCard, rewrite } from './cell-card.ts';
import { expect, firstVisit, test } from './fixtures.ts';
import { saveWorkAsFile } from './hands.ts';
import { openContents } from './header.ts';

test.use(firstVisit);

const file = 'steps/score.ts';

test('a reader’s edits survive closing the page', async ({ page, context, baseURL }) => {
  await page.goto(pageOf(file));
  await pasteProgram(cell(page, file), '// first');
  await expect.poll(() => context.cookies()).toHaveLength(1);
  const again = await context.newPage();

  await test.step('the last keystrokes are saved, even if IndexedDB was busy', async () => {
    await page.evaluate(
      () =>
        new Promise<void>((busy) => {
          const opening = indexedDB.open('one-pod');
          opening.onsuccess = () => {
            const store = opening.result.transaction('texts', 'readwrite').objectStore('texts');
            const keepBusy = (): void => store.count().addEventListener('success', keepBusy);
            keepBusy();
            busy();
          };
        }),
    );
    await page.keyboard.type(' and last');
    await page.close();
    await again.goto(pageOf(file));
    await expect.poll(() => programOf(cell(again, file))).toBe('// first and last');
  });

  await test.step('on another port, the page says where the work is, unless this port has work too', async () => {
    const other = await serve({
      folder: 'dist',
      port: 0,
      host: 'localhost',
      base: '/',
      isolation: true,
      strictPort: true,
    });
    await again.goto(other.url + pageOf(file));
    await expect(again.getByText('Missing your work?')).toContainText(
      `--port ${new URL(baseURL ?? '').port}`,
    );
    // The trial fails if the picture covers the button.
    await again.getByText('Missing your work?').getByRole('button', { name: 'Close' }).click({ trial: true });
    await rewrite(cell(again, file), () => '// on the other port');
    await expect.poll(async () => (await context.cookies())[0]?.value).toBe(new URL(other.url).port);
    await again.goto(pageOf(file));
    await expect.poll(() => programOf(cell(again, file))).toBe('// first and last');
    await expect(again.getByText('Missing your work?')).toHaveCount(0);
    await again.close();
    await other.close();
  });
});

test('work outside of cards is exported, deleted and imported with the other work', async ({ page }) => {
  const inLab = async (): Promise<string | undefined> => {
    const { revisions } = JSON.parse(readFileSync(await saveWorkAsFile(page.locator('main')), 'utf8'));
    return revisions.findLast(({ cell }: { cell: string }) => cell === 'Lab: cluster.ts')?.text;
  };
  // The Lab's editor needs the internet, so the text comes in through its localStorage item.
  const changeInLab = async (text: string): Promise<void> => {
    await page.evaluate(
      (value) => localStorage.setItem('one-pod.lab.programs', value),
      JSON.stringify({ 'cluster.ts': text }),
    );
    await page.reload();
  };
  const deleteAll = async (): Promise<void> => {
    await page.getByRole('button', { name: 'Delete all', exact: true }).click();
    await page.getByRole('button', { name: 'Delete all now' }).click();
    await expect(page.getByText('Deleted.')).toBeVisible();
  };
  await page.goto('your-work/');

  await test.step('an imported program of the Lab only replaces the reader’s when they restore it', async () => {
    await changeInLab('// at the workshop');
    const saved = await saveWorkAsFile(page.locator('main'));
    await deleteAll();
    await changeInLab('// at home');
    await page.getByLabel('Open a file').setInputFiles(saved);
    await expect(page.getByText('Added 1 version')).toBeVisible();
    expect(await inLab()).toBe('// at home');
    await page.getByRole('button', { name: 'Restore the version' }).click();
    await expect(page.getByText('Restored.')).toBeVisible();
    expect(await inLab()).toBe('// at the workshop');
  });

  await test.step('a manifest from the terminal’s editor', async () => {
    const manifest = () => page.evaluate(() => localStorage.getItem('one-pod.file.web.yaml'));
    await page.evaluate(() => localStorage.setItem('one-pod.file.web.yaml', 'kind: Pod'));
    const saved = await saveWorkAsFile(page.locator('main'));
    await deleteAll();
    expect(await manifest()).toBeNull();
    await page.getByLabel('Open a file').setInputFiles(saved);
    await expect(page.getByText('Prompt: web.yaml')).toBeVisible();
    expect(await manifest()).toBe('kind: Pod');
  });
});

test('solving a third exercise is recorded, and requests persistent storage', async ({ page }) => {
  await page.goto(pageOf('handoff/gather.ts'));
  await page.evaluate(() => {
    localStorage.setItem('one-pod.kept', JSON.stringify({ solved: { 'a.ts': 1, 'b.ts': 2 } }));
    navigator.storage.persist = async () => {
      document.title = 'asked';
      return false;
    };
  });
  const card = cell(page, 'handoff/gather.ts');

  await test.step('the exercise is marked in the table of contents, and stays solved after Undo', async () => {
    await revealCard(card);
    await card.getByText('Solution', { exact: true }).click();
    await card.getByRole('button', { name: 'Use this solution' }).click();
    await expect(card.getByText('✓ solved')).toBeVisible();
    const steps = await openContents(page);
    await expect(
      steps.getByRole('link', { name: /^Step 14: .* Score, read, 1 exercise solved$/ }),
    ).toBeVisible();
    await page.keyboard.press('Escape');
    await card.getByRole('button', { name: 'Undo solution' }).click();
    await expect(card.getByText('✓ solved')).toBeVisible();
  });

  await test.step('if the browser denies persistent storage, the card suggests saving a file', async () => {
    await expect(page).toHaveTitle('asked');
    await expect(page.getByText('Your browser may delete your work')).toBeVisible();
    await saveWorkAsFile(card);
  });
});
