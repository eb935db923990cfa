/**
 * Tests listing, playing and writing mysteries, which are broken clusters for the reader to fix.
 * tests/extras/mysteries/core solves each of them in Node.js.
 */
import { readFileSync } from 'node:fs';
import { isSoak, oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page } from '@playwright/test';
import { buildVariant } from '../../src/extras/mysteries/core/variant.ts';
import { bookMysteries, bookMystery } from '../../src/generator/content/mysteries.ts';
import { cell } from './cell-card.ts';
import {
  desktop,
  expect,
  findAxeViolations,
  firstVisit,
  overflow,
  phone,
  test,
  waitForPrefetches,
} from './fixtures.ts';
import { fileOf, kubectl, lastAnswer, lineOf, logOf, replaceText, terminalOf } from './terminal.ts';

test.use(firstVisit);

/** The example for authors, without the Pods of kube-system, which each check of the goal would start again. */
const ownMystery = readFileSync('content/pages/own-mystery.yaml', 'utf8').replace('kubeSystem: true', '');

/** Serves a built-in mystery without the Pods of kube-system too, except in a soak run. */
async function shrinkMystery(page: Page, id: string): Promise<void> {
  if (isSoak) return;
  const body = readFileSync(`dist/mysteries/files/${id}.json`, 'utf8').replace('"kubeSystem":true,', '');
  await page.route(`**/mysteries/files/${id}.json*`, (route) => route.fulfill({ body }));
}

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const goal = (page: Page): Locator => page.getByRole('region', { name: 'Goal' });

for (const [[name, size], details] of oneThenSoak([
  ['desktop', desktop],
  ['phone', phone],
] as const))
  test(
    `${name}: a mystery survives a reload, and explains itself once it's solved`,
    details,
    async ({ page }) => {
      const { hints, causes, story } = buildVariant(bookMystery('stuck-pending'), 1);
      await page.setViewportSize(size);
      const [, app] = story.split('`');
      await shrinkMystery(page, 'stuck-pending');
      await page.goto('mysteries/play/#stuck-pending/1');
      await button(page, 'Start').click();
      await expect(logOf(page)).toContainText(new RegExp(`${app}-\\S+ +0/1 +Pending`));

      await kubectl(page, `wait pod -l app=${app} --for=condition=Ready --timeout=2s`);
      await expect(logOf(page)).toContainText('timed out waiting');
      await kubectl(page, 'uncordon east');
      await expect(logOf(page)).toContainText('No longer true: Nothing runs on east');
      await expect(page.locator('body')).not.toContainText(/Insufficient|step 13/i);
      await expect(page.locator('one-pod-column, .close-up, [title*="into a program"]')).toHaveCount(0);
      await button(page, `Show hint 1 of ${hints.length}`).press('Enter');
      await lineOf(page).fill('get no');

      await page.reload();
      await expect(logOf(page)).toContainText('$ kubectl uncordon eastnode/east uncordoned');
      await expect(lineOf(page)).toHaveValue('get no');
      await expect(page.getByRole('list', { name: 'Hints' }).getByRole('listitem')).toHaveCount(1);
      await kubectl(page, 'get pods -o wide');
      await expect(page.locator('.answer').last()).toContainText(/ east /);

      await button(page, 'Start over').press('Enter');
      await expect(button(page, 'Undo start over')).toBeVisible();
      for (const line of causes.flatMap(({ fix }) => fix)) await kubectl(page, line);
      await expect(goal(page)).toContainText('Solved');
      await expect(page.getByRole('heading', { name: /Here’s what happened/ })).toBeInViewport();
      await expect(page.locator('[data-close-up="filter"]')).toContainText(`${app}-`);
      await expect(page.locator('[data-close-up="filter"] [data-setting]:visible')).toHaveCount(0);
      expect(await overflow(page)).toBe(0);
      expect(await findAxeViolations(page)).toEqual([]);
      // The mystery's cluster must not be saved for other pages, where a map would reveal the fault.
      expect(
        await page.evaluate(() => Object.keys(sessionStorage).filter((key) => key.includes('cluster'))),
      ).toEqual([]);

      await page.getByRole('link', { name: 'Another variant' }).click();
      await expect(page).toHaveURL(/#stuck-pending\/2$/);
      await expect(button(page, 'Start')).toBeVisible();
      await expect(page.locator('.close-up')).toHaveCount(0);
      await page.goto('mysteries/');
      await expect(page.locator('#stuck-pending .status')).toHaveText('✓ Solved');
    },
  );

test('a file from a mystery’s setup can be edited, and starting over brings it back', async ({ page }) => {
  const [, file] = buildVariant(bookMystery('locked-out'), 1).story.split('`');
  const editor = fileOf(page);
  await shrinkMystery(page, 'locked-out');
  await page.goto('mysteries/play/#locked-out/1');
  await button(page, 'Start').click();
  await expect(logOf(page)).toContainText(':6433');
  await kubectl(page, `vi ${file}`);
  await editor.pressSequentially(':%s/6433/6443\n');
  await expect(editor).toContainText(':6443');
  await page.reload();
  await expect(logOf(page)).toContainText(':6433');
  await kubectl(page, `kubectl --kubeconfig ${file} get pods`);
  await expect(goal(page)).toContainText('Solved');
  await button(page, 'Start over').click();
  await expect(button(page, 'Undo start over')).toBeVisible();
  await kubectl(page, `vi ${file}`);
  await expect(editor).toContainText(':6433');
});

test('a mystery can be solved over ssh on a node', async ({ page, context }) => {
  await shrinkMystery(page, 'says-running');
  await page.goto('mysteries/play/#says-running/2');
  await button(page, 'Start').click();
  await expect(goal(page)).toContainText('Reached: It’s the same Pod.');

  await test.step('the first ssh doesn’t need the book’s server', async () => {
    await waitForPrefetches(page);
    await context.setOffline(true);
    await kubectl(page, 'ssh node-1 systemctl is-active containerd');
    await expect(lastAnswer(page)).toHaveText('active');
    await context.setOffline(false);
  });

  await test.step('a fix in an ssh session is checked at once', async () => {
    await kubectl(page, 'ssh node-1\nkill $(pidof nginx)');
    await expect(goal(page)).toContainText('Solved');
    await expect(page.locator('#terminal .sign')).toHaveText('root@node-1:~#');
  });

  await test.step('a reload keeps the fix and the login', async () => {
    await page.reload();
    await expect(logOf(page)).toContainText('root@node-1# kill $(pidof nginx)');
    await expect(goal(page)).toContainText('Solved');
    await page.getByLabel('Command on node-1').fill('hostname');
    await page.keyboard.press('Enter');
    await expect(lastAnswer(page)).toHaveText('node-1');
  });

  await test.step('a goal that can no longer be reached says so', async () => {
    await kubectl(page, 'exit\nkubectl delete pods -l app');
    await expect(goal(page)).toContainText('the same Pod. It’s too late for this goal.');
  });
});

test('“Surprise me” starts a mystery on the chosen topic, and the list remembers giving up', async ({
  page,
}) => {
  await page.goto('mysteries/');
  await expect(page.getByRole('article')).toHaveCount(bookMysteries().length);
  expect(await findAxeViolations(page)).toEqual([]);
  await page.getByRole('radio', { name: 'Workloads and scheduling' }).check();
  await button(page, 'Surprise me').click();
  await button(page, 'Start').click();
  const [, id = ''] = /#([\w-]+)\/\d+$/.exec(page.url()) ?? [];
  expect(bookMystery(id).topic).toBe('workloads');
  await button(page, 'Give up').click();
  await button(page, 'Show the solution').click();
  await expect(page.getByRole('heading', { name: 'The shortest way to find it' }).first()).toBeVisible();
  await page.getByRole('link', { name: 'All mysteries' }).click();
  await expect(page.locator(`#${id} .status`)).toHaveText('Saw the solution');
});

test('a work file’s mystery counts as solved, and a program under its key opens in the Playground', async ({
  page,
}) => {
  const file = 'gate/forbidden.ts';
  const work = {
    format: 'one-pod work',
    version: 2,
    revisions: [{ cell: file, began: 1, at: 1, tab: 'a', reason: 'typed', text: "console.log('mine');" }],
    solved: [{ cell: file, at: 1, step: 6 }],
    read: [],
  };
  await page.goto('your-work/');
  await page.getByLabel('Open a file').setInputFiles({
    name: 'work.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(work)),
  });
  await expect(page.getByRole('link', { name: 'Mystery: Forbidden' })).toHaveAttribute('href', /#forbidden$/);
  await page.getByText(/^Version from/).click();
  await page.getByRole('link', { name: 'Open in the Playground' }).click();
  await expect(cell(page, file)).toContainText('It doesn’t run until you press Run.');
  await expect(cell(page, file).locator('[data-part="code"]')).toContainText('mine');
  await page.goto('mysteries/');
  await expect(page.locator('#forbidden .status')).toHaveText('✓ Solved');
});

test('an instructor corrects their own mystery and shares it by link, with its HTML escaped', async ({
  page,
}) => {
  const title = '<img src=x onerror=alert(1)> `<b >`';
  const text = ownMystery.replace(/^title: .*/m, `title: "${title}"`);
  await page.goto('mysteries/own/');
  const buffer = Buffer.from(
    `\ufeff${text.replace('difficulty: easy', 'difficulty: tricky').replace(/\r?\n/g, '\r\n')}`,
    'utf16le',
  );
  await page.getByLabel('Open a file').setInputFiles({ name: 'mine.yaml', mimeType: 'text/yaml', buffer });
  await expect(page.getByRole('list', { name: 'Mistakes' })).toContainText(/Line 6.*difficulty/);
  const windows1252 = Buffer.from(text.replace('title: "', 'title: "café '), 'latin1');
  await page
    .getByLabel('Open a file')
    .setInputFiles({ name: 'old.yaml', mimeType: 'text/yaml', buffer: windows1252 });
  await expect(
    page.getByText(
      /old\.yaml wasn’t opened\. Line \d+ of this file isn’t UTF-8 text\. Save the file as UTF-8\./,
    ),
  ).toBeVisible();
  await replaceText(page.getByRole('textbox', { name: 'The mystery’s YAML' }), text);
  await page.reload();
  await button(page, 'Copy link').click();
  const link = await page.getByLabel('Link to this mystery').inputValue();
  await page.getByRole('link', { name: 'Try it' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(title.replaceAll('`', ''));
  expect(page.url()).not.toContain('#m1.');
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(title.replaceAll('`', ''));
  await expect(page.locator('one-pod-mystery :is(img, b)')).toHaveCount(0);

  await button(page, 'Start').click();
  await kubectl(page, 'get deployments');
  await expect(logOf(page)).toContainText('UP-TO-DATE');
  await page.reload();
  await expect(button(page, 'Continue')).toBeVisible();
  await expect(page.locator('.answer')).toHaveCount(0);
  await button(page, 'Continue').click();
  await expect(logOf(page)).toContainText('UP-TO-DATE');

  await page.goto(`${page.url().slice(0, -40)}/1`);
  await expect(page.getByRole('alert')).toContainText('Part of this link is missing');
});

test.describe('with smooth scrolling', () => {
  test.use({ reducedMotion: 'no-preference' });

  test('a class sees the instructor’s mystery first, and only the built-in ones that the instructor chose', async ({
    page,
    baseURL,
  }) => {
    const hiddenMysteries = bookMysteries()
      .slice(1)
      .map(({ id }) => id);
    const lesson = {
      handouts: [],
      hiddenSteps: [],
      hiddenMysteries,
      mysteries: [{ id: 'release', title: '', version: '1' }],
    };
    await page.context().addCookies([{ name: 'one-pod-class', value: '1', url: baseURL ?? '' }]);
    await page.route('**/class/api/lesson', (route) => route.fulfill({ json: lesson }));
    await page.route('**/class/api/mysteries/release', (route) => route.fulfill({ body: ownMystery }));
    await page.goto(`mysteries/play/#${hiddenMysteries[0]}`);
    await expect(page.getByRole('alert')).toContainText('Your instructor hasn’t chosen');
    await page.goto('mysteries/');
    await expect(page.getByText('You’ve solved 0 of 2.')).toBeVisible();
    await expect(page.getByRole('article')).toHaveCount(2);
    await page.getByRole('article').first().getByRole('link').click();
    await page.setViewportSize({ width: 1366, height: 800 });
    await button(page, 'Start').click();
    await kubectl(page, "set image deployments --all '*=nginx'");
    await expect(goal(page)).toContainText('Solved');
    // This solution is short, and scrolling to it must not push the terminal away.
    await expect(page.getByRole('heading', { name: /Here’s what happened/ })).toBeInViewport();
    await expect(terminalOf(page)).toBeInViewport({ ratio: 0.99 });
    await page.goto('mysteries/');
    await expect(page.locator('#release .status')).toHaveText('✓ Solved');
  });
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: phone });

  test('the mysteries’ descriptions are visible, and a symptom links to its step', async ({ page }) => {
    await page.goto('mysteries/');
    await expect(page.locator('#stuck-pending')).toContainText('Pending');
    const lead = page.getByRole('link', { name: /FailedScheduling.*describe pod/ });
    await lead.press('Enter');
    await expect(page).toHaveURL(/3-handoff\/filter\/$/);
  });
});
