/** Smoke tests for any copy of the book. Each check needs a different part that loads on demand. */

import { soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { expect, type Page, type TestDetails } from '@playwright/test';
import { checkAgendaImages } from './agenda-images.ts';
import { cell, pageOf, run, solve, statusOf } from './cell-card.ts';
import { chooseStarter } from './workbench.ts';

export interface BookCopy {
  readonly page: Page;
  /** The address of the title page's folder. */
  readonly root: string;
}

const addressIn = (root: string, path: string): string =>
  `${root}${path}${root.startsWith('file:') ? 'index.html' : ''}`;

async function runStep({ page, root }: BookCopy, file: string): Promise<void> {
  await page.goto(addressIn(root, pageOf(file)));
  await run(cell(page, file));
  await expect(statusOf(cell(page, file))).toHaveText('Ran');
}

const checks = {
  async 'an exercise'({ page, root }) {
    await page.goto(addressIn(root, pageOf('handoff/gather.ts')));
    await solve(cell(page, 'handoff/gather.ts'));
  },
  async 'a workbench'({ page, root }) {
    await page.goto(addressIn(root, 'workbench/score/'));
    await chooseStarter(page, 'Pack tightly');
    await expect(page.locator('.finding h2')).toContainText('25 of 30 days');
  },
  'a policy': (copy) => runStep(copy, 'steps/validating-admission.ts'),
  'a rollout': (copy) => runStep(copy, 'steps/rollout.ts'),
  async 'a chapter’s cell'({ page, root }) {
    await page.goto(addressIn(root, '5-first-breath/'));
    await page.getByRole('button', { name: 'Make this change' }).click();
    await expect(page.locator('.outcome')).toContainText('nginx is back');
  },
  async 'the course'({ page, root }) {
    await page.goto(addressIn(root, '8-small/your-cluster/'));
    await page.getByRole('button', { name: 'Check my cluster' }).click();
    await expect(page.locator('.challenge-sheet header')).toContainText('landed on node-1');
  },
  async 'a mystery'({ page, root }) {
    await page.goto(`${addressIn(root, 'mysteries/play/')}#forbidden`);
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    await expect(page.getByRole('button', { name: 'Start over' })).toBeVisible();
  },
  async 'the rehearsal'({ page, root }) {
    // Don't wait until the page is ready, which takes all results. The first result is enough.
    await page.goto(addressIn(root, 'rehearsal/'), { waitUntil: 'load' });
    await expect(page.locator('[data-event="rollout"]')).toContainText('The rollout never finishes.', {
      timeout: 90_000,
    });
    await expect(page.locator('#terminal pre')).toContainText(`${root}one-pod.tgz`);
  },
  async 'the night'({ page, root }) {
    await page.goto(addressIn(root, '7-life/night/'));
    await expect(page.locator('.verdict')).toContainText('Nothing would replace', { timeout: 90_000 });
  },
  async 'the projector alone'({ page, root }) {
    await page.goto(`${addressIn(root, 'projector/')}#90-minutes`);
    for (const key of ['PageDown', 'PageDown']) await page.keyboard.press(key);
    await expect(page.locator('.slide svg text').first()).toBeVisible();
    await page.reload();
    await page.keyboard.press('PageUp');
    await expect(page.locator('.slide')).toContainText('What happens next?');

    await page.evaluate(() => localStorage.removeItem('one-pod.show'));
    await page.reload();
    for (const key of Array(4).fill('PageDown')) await page.keyboard.press(key);
    await expect(page.locator('.slide pre')).toContainText("kind: 'Pod'");
    await expect(page.locator('.slide .chapter-world')).toContainText('run.ts');
  },
  async 'an edited agenda'({ page, root }) {
    await page.goto(addressIn(root, 'workshop/'));
    // An earlier check may have started a class, and Present would then ask before resetting it.
    await page.evaluate(() => localStorage.removeItem('one-pod.show'));
    await page.getByRole('link', { name: 'Present', exact: true }).first().click();
    await page.getByRole('button', { name: 'Edit this agenda' }).click();
    const rows = page.getByRole('navigation', { name: 'Rows of the agenda' }).getByRole('listitem');
    const text =
      'format: 1\r\ntitle: Mine\r\nrows:\r\n  - { task: small/update, minutes: 9, title: <i>Go</i> }\r\n';
    const dataTransfer = await page.evaluateHandle((yaml) => {
      const dropped = new DataTransfer();
      dropped.items.add(new File([yaml], 'mine.yaml'));
      return dropped;
    }, text);
    const editor = page.getByRole('textbox', { name: 'The agenda’s YAML' });
    await editor.dispatchEvent('drop', { dataTransfer });
    await expect(rows).toHaveText(['0:00 Join', '0:00 <i>Go</i>', '0:09 Take it home']);
    await editor.press('ControlOrMeta+End');
    await page.keyboard.insertText(`  - { slide: "# Long${'\\n- item'.repeat(30)}", minutes: 1 }\n`);
    await expect(page.getByRole('region', { name: 'Preview' })).toContainText(/Long.*doesn’t fit on a slide/);
    await page.keyboard.insertText('  - { show: scroe, minutes: 5 }');
    await expect(page.getByRole('list', { name: 'Mistakes' })).toContainText(/Line 6.*Did you mean “score”/);
    await page.reload();
    await expect(rows).toHaveCount(4);
    await page.goto(addressIn(root, 'workshop/handout/'));
    await expect(page.getByRole('heading', { level: 3 })).toHaveText(['1. <i>Go</i>']);
    await checkAgendaImages(page, (path) => addressIn(root, path));
  },
  async 'the search'({ page, root }) {
    await page.goto(addressIn(root, 'search/'));
    await page.getByRole('searchbox').fill('score');
    await expect(page.locator('.book-search a[href*="3-handoff/score/"]').first()).toBeVisible();
  },
} satisfies Record<string, (copy: BookCopy) => Promise<void>>;

/** Returns the arguments of `test()` for each check. Checks that aren't in `always` only run in a soak. */
export const createCopyTests = (
  copy: () => BookCopy,
  always: readonly (keyof typeof checks)[],
): [title: string, details: TestDetails, body: () => Promise<void>][] =>
  Object.entries(checks).map(([name, check]) => [
    `${name} works`,
    soakUnless(always.some((each) => each === name)),
    async () => {
      const errors: Error[] = [];
      copy().page.on('pageerror', (error) => errors.push(error));
      await check(copy());
      expect(errors).toEqual([]);
    },
  ]);
