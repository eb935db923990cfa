/** Tests the course "From the API server to a real nginx": its cards, exercises, "Your cluster" page and download. */

import { readFileSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { pathToFileURL } from 'node:url';
import { soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { withTabs } from '../../src/browser/pages/small/cluster-text.ts';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { serve } from '../../src/cli/site/site-server.ts';
import { challengeKey, coursePages, YOUR_CLUSTER } from '../../src/explain/course.ts';
import { readProgramFile } from '../../src/generator/programs/program-file.ts';
import { readPartVariant } from '../../src/generator/programs/small.ts';
import { ClassRequests } from '../../src/workshop/server/class-requests.ts';
import { ClassStore } from '../../src/workshop/server/class-store.ts';
import { smallFiles } from '../content/small-files.ts';
import { serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import { useBrowser } from './browsers/use-browser.ts';
import { cell, clickTool, codeOf, outputOf, programOf, rewrite, run, runBy, statusOf } from './cell-card.ts';
import { openResults } from './class-view.ts';
import { expect, findAxeViolations, phone, setRunLimit, test } from './fixtures.ts';
import { openPage } from './own-pages.ts';
import { chooseRuntime, closeAfterPage, expectChoice, setWebContainerOrigin } from './runtime-menu.ts';

const [SCHEDULER, MACHINE] = ['8-small/scheduler/', '8-small/your-machine/'];
const answer = (key: string, which = 'other-solution'): string =>
  readPartVariant(`content/cells/${key}`, which);
const CLUSTER = YOUR_CLUSTER.key;
const SCHEDULE = smallFiles()['schedule.ts'] ?? '';
const ONLY_NODE_2 = SCHEDULE.replace('room > 0', "node.metadata.name === 'node-2'");
const challengeSolution = (id: string): string =>
  readProgramFile(`content/cells/small/challenges/${id}/solution.ts`).replaceAll('../../', './').trimEnd();

/** Downloads the course's zip, and returns the files that differ from the book's. */
async function downloadChangedFiles(page: Page): Promise<Record<string, string>> {
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download control-plane.zip' }).click();
  const zip = unzipSync(readFileSync(await (await downloading).path()));
  const textOf = (name: string): string =>
    strFromU8(zip[`control-plane/${name}`] ?? new Uint8Array()).trimEnd();
  const changedFiles = Object.entries(smallFiles()).filter(([name, text]) => textOf(name) !== text);
  return Object.fromEntries(changedFiles.map(([name]) => [name, textOf(name)]));
}

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).click();

async function kubectl(page: Page, command: string): Promise<void> {
  await page.getByLabel('kubectl command').fill(`kubectl ${command}`);
  await page.keyboard.press('Enter');
  await expect(page.locator('.own-run .command').last()).toContainText(command);
}

async function edit(page: Page, tab: string, text: string): Promise<void> {
  await page.getByRole('tab', { name: tab }).click();
  await cell(page, CLUSTER).evaluate(({ cell }: CellElement, typed) => cell.applyTypedText(typed), text);
}

async function solve(page: Page, exercise: string): Promise<void> {
  const card = cell(page, exercise);
  await rewrite(card, () => answer(exercise));
  await run(card);
  await expect(card.locator('.sentence')).toContainText('Solved:');
  await expect
    .poll(() => page.evaluate(() => document.progress?.marker.value.solved))
    .toHaveProperty([exercise]);
}

async function makeSuggestedChanges(page: Page): Promise<void> {
  for (const card of await page.locator('one-pod-cell:not(.exercise *)').all()) {
    await runBy(card, () => card.getByRole('button', { name: 'Make this change' }).click());
    await expect(card.locator('.sentence')).toContainText('With your change,');
  }
}

async function breakTheKubelet(page: Page): Promise<void> {
  const card = cell(page, 'small/kubelet.ts');
  const comment = '// A real kubelet would start the containers here.';
  const line = (smallFiles()['kubelet.ts'] ?? '').split('\n').findIndex((each) => each.includes(comment)) + 1;
  await rewrite(card, (source) => source.replace(comment, 'while (true) {}'));
  await setRunLimit(page, 1_000);
  await run(card);
  await expect(statusOf(card)).toHaveText('Took too long');
  await setRunLimit(page);
  await rewrite(card, (source) => source.replace(comment, 'pod.nothing.start();'));
  await run(card);
  await expect(outputOf(card).getByRole('alert')).toContainText(`Line ${line} TypeError`);
}

for (const { path, exercise } of coursePages)
  if (exercise && path !== SCHEDULER)
    test(`/${path}: each suggested change runs, and a correct answer solves the exercise`, {
      tag: '@soak',
    }, async ({ page }) => {
      await page.goto(path);
      await makeSuggestedChanges(page);
      await solve(page, exercise);
    });

test('“Your cluster” repeats its commands after an edit or a reload, and names the line of a bug', async ({
  page,
}) => {
  await page.goto(YOUR_CLUSTER.path);
  const log = page.locator('.own-run .scroller');
  for (const line of ['apply -f web.yaml', 'run box --image busybox -l team=x', 'get pods -o yaml'])
    await kubectl(page, line);
  await expect(log).toContainText('refused: Forbidden by admission');
  await log.evaluate((element) => element.scrollTo(0, 40));
  await edit(page, 'schedule.ts', ONLY_NODE_2);
  await expect(page.locator('.moved')).toHaveText(['nginx was on node-1', 'web-2 was on node-1']);
  expect(await log.evaluate(({ scrollTop }) => scrollTop)).toBe(40);
  expect(await findAxeViolations(page)).toEqual([]);
  await press(page, 'Remove kubectl run box');
  await expect(log.locator('.command')).toHaveCount(3);
  await press(page, 'Start over with these');
  await expect(page.locator('.tray').first()).toContainText('cordoned');
  await page.locator('.own-run').getByRole('button', { name: 'Undo' }).click();
  await expect(log).toContainText('get pods -o yaml');

  await edit(page, 'schedule.ts', SCHEDULE.replace('room > 0', 'node.no.such'));
  await expect(page.locator('.bug')).toContainText('schedule.ts, line 13:');
  await press(page, 'Download');
  await expect(page.getByRole('dialog')).toContainText(
    'Plain nginx wouldn’t start on this cluster. schedule.ts, line 13',
  );
  await page.keyboard.press('Escape');
  await page.reload();
  await expect(log.locator('.command')).toHaveCount(3);
});

async function downloadAPassingAnswer(page: Page): Promise<void> {
  const key = 'small/schedule.ts';
  await page.goto(SCHEDULER);
  await makeSuggestedChanges(page);
  await solve(page, key);
  await rewrite(cell(page, key), () => answer(key, 'near-miss-no-selector'));
  await run(cell(page, key));
  await expect(cell(page, key).locator('.problem')).toHaveText(
    "db-1 asks for the label disk=ssd, and node-1 doesn't have it.",
  );
  await breakTheKubelet(page);
  await expect(page.locator('.pager a[rel="next"]')).toHaveAttribute('href', /controller\/$/);

  await page.goto(MACHINE);
  await expect(page.locator('.small-download [data-own]')).toHaveText([/answer/]);
  // The download has neither the experiments nor the later wrong answer.
  expect(await downloadChangedFiles(page)).toEqual({ 'schedule.ts': answer(key) });
  await page.goto('8-small/');
  await expect(page.locator('.small-pages [data-solved]')).toHaveCount(1);
}

async function editAnAnswer(page: Page): Promise<void> {
  await page.goto(YOUR_CLUSTER.path);
  const answered = page.getByRole('tab', { name: 'your answer' });
  await expect(answered).toHaveText([/schedule/]);
  await edit(page, 'schedule.ts', ONLY_NODE_2);
  await expect(answered).toHaveCount(0);
  await press(page, 'Reset tab');
  await expect(answered).toHaveText([/schedule/]);
  await edit(page, 'schedule.ts', ONLY_NODE_2);
}

async function openALinkOnAPhone(page: Page): Promise<void> {
  const code = withTabs(await codeOf(cell(page, CLUSTER)), { 'custom.ts': challengeSolution('lost-node') });
  const changedFiles = { 'schedule.ts': ONLY_NODE_2 };
  await page.setViewportSize(phone);
  await page.goto(YOUR_CLUSTER.path + (await encodeLink({ cell: CLUSTER, code })));
  await expect(page.getByRole('tab', { name: 'custom.ts from the link' })).toBeVisible();
  await press(page, 'Download');
  expect(await downloadChangedFiles(page)).toEqual(changedFiles);
  await page.keyboard.press('Escape');
  // An edit saves the linked code, but it stays out of the download until it has run.
  await edit(page, 'web.yaml', '# Empty.');
  await page.goto(MACHINE);
  expect(await downloadChangedFiles(page)).toEqual(changedFiles);
  await page.goto(YOUR_CLUSTER.path);
  await expect(page.locator('.own-run h2')).toHaveText('Read this code, and then run it.');
  await run(cell(page, CLUSTER));
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await kubectl(page, 'delete node node-2');
  await expect(page.getByText('deletes nginx')).toBeInViewport();
}

async function takeANewerAnswer(page: Page): Promise<void> {
  const [key, newer] = ['small/schedule.ts', `// Newer.\n${SCHEDULE}`];
  // A permalink to the course's first page redirects to the page that has the card.
  await page.goto(`8-small/${await encodeLink({ cell: key, code: '// Linked.' })}`);
  await expect(cell(page, key).getByText('a program that someone else wrote')).toBeVisible();
  await rewrite(cell(page, key), () => newer);
  await run(cell(page, key));
  const downloading = page.waitForEvent('download');
  await clickTool(cell(page, 'small/kubelet.ts'), 'Download');
  expect(readFileSync(await (await downloading).path(), 'utf8').trimEnd()).toBe(
    await programOf(cell(page, 'small/kubelet.ts')),
  );
  await page.goto(MACHINE);
  await expect(page.locator('.small-download [data-own]')).toHaveText([/Edited/, /Edited/, /Edited/]);
  await press(page, 'Use my latest answer');
  // Until the answer is saved, the button still downloads the old files.
  await expect(page.locator('.small-download li', { hasText: 'schedule.ts' })).toContainText('Your answer');
  expect(await downloadChangedFiles(page)).toEqual({
    'schedule.ts': newer,
    'custom.ts': challengeSolution('lost-node'),
  });
}

test('the course’s download has passing answers, edits from “Your cluster”, and linked code only after it has run', async ({
  page,
}) => {
  test.slow();
  for (const step of [downloadAPassingAnswer, editAnAnswer, openALinkOnAPhone, takeANewerAnswer])
    await test.step(step.name, () => step(page));
});

test('solving the third challenge shows a summary, and a later failed check keeps a challenge solved', async ({
  page,
}) => {
  const solved = { [challengeKey('lost-node')]: 0, [challengeKey('new-image')]: 0 };
  await page.addInitScript(
    (progress) => window === top && localStorage.setItem('one-pod.kept', progress),
    JSON.stringify({ solved }),
  );
  await page.goto(YOUR_CLUSTER.path);
  await edit(page, 'schedule.ts', challengeSolution('cordon'));
  await press(page, 'Check my cluster');
  await expect(page.getByRole('region', { name: 'What you’ve built' })).toBeVisible();
  await press(page, '2: Lose a node, solved');
  await press(page, 'Check my cluster');
  await expect(page.locator('.challenges .task p')).toHaveText(/^The deleted node.*You passed earlier/);
});

test('an instructor hands out a cluster, sees a solved challenge, and projects the submissions', async ({
  page,
  browser,
}) => {
  test.slow();
  const contents = JSON.parse(readFileSync('dist/class/contents.json', 'utf8'));
  const store = new ClassStore(new DatabaseSync(':memory:'));
  const classRequests = new ClassRequests({
    store,
    key: 'key',
    contents,
    mysteries: { all: [], problems: [] },
  });
  const server = await serve({
    folder: 'dist',
    port: 0,
    host: 'localhost',
    base: '/',
    isolation: false,
    strictPort: true,
    middleware: classRequests,
  });
  const ana = await openPage(browser, { serviceWorkers: 'block' });
  try {
    await openResults(page, `${server.url}class/#key=key`);
    await expect(page.getByText('No one has joined yet.')).toBeVisible();
    await page.goto(server.url + YOUR_CLUSTER.path);
    await kubectl(page, 'cordon node-1');
    await press(page, 'Hand to the room');

    await ana.goto(server.url + SCHEDULER);
    await press(ana, 'Join');
    await expect(ana.getByRole('form', { name: 'Join the class' })).toBeHidden();
    await ana.locator('.exercise').getByRole('button', { name: 'Ask for help' }).click();
    await expect(ana.getByText('Sent. Your instructor')).toBeVisible();
    await ana.getByRole('button', { name: 'Open', exact: true }).click();
    await expect(ana.getByText('These are your instructor’s files')).toBeVisible();
    await run(cell(ana, CLUSTER));
    await expect(ana.locator('.own-run .tray').first()).toContainText('cordoned');
    await press(ana, 'Check my cluster');
    await expect(ana.locator('.challenge-sheet header')).toContainText(/Not solved yet.*cordoned/);
    await edit(ana, 'schedule.ts', challengeSolution('cordon'));
    await press(ana, 'Check my cluster');
    await expect(ana.locator('.challenge-sheet header')).toContainText(/Solved.*step\s13/);
    await press(ana, 'Back to your commands');
    await expect(ana.locator('.command')).toHaveCount(2);
    await press(ana, 'Offer my answer');
    await expect(ana.getByText('Sent. Your instructor')).toBeVisible();

    await page.goto(`${server.url}class/#results`);
    await expect(page.getByRole('columnheader', { name: 'The sequel' })).toBeVisible();
    await expect(page.locator('td.trying, td.solved')).toHaveText(['?', '✓']);
    const downloading = page.waitForEvent('download');
    await press(page, 'Export as CSV');
    expect(readFileSync(await (await downloading).path(), 'utf8')).toMatch(
      /Close a node,goal.*Write schedule.ts,exercise/s,
    );
    for (const { id, cell: key } of store.code.submissions()) {
      await page.goto(`${server.url}${key === CLUSTER ? YOUR_CLUSTER.path : SCHEDULER}#submission/${id}`);
      await expect(page.getByText('Code from the room')).toBeVisible();
      await run(cell(page, key));
      const sheet = page.locator('.sheet:visible');
      await expect(sheet).toContainText('creates nginx');
      expect((await sheet.boundingBox())?.width).toBeGreaterThan(400);
    }
    // Close the page first. It polls the class server, and would log an error once that's gone.
    await page.close();
  } finally {
    await ana.context().close();
    await server.close();
  }
});

test.describe('in Firefox, from a file', () => {
  const browser = useBrowser('Firefox');

  test('an exercise runs, and the download says that it lacks the reader’s work', async () => {
    const page = await browser().newPage();
    const open = (path: string) => page.goto(pathToFileURL(`dist/${path}index.html`).href);
    const textOf = (selector: string) => () =>
      page.evaluate((selector) => document.querySelector(selector)?.textContent ?? '', selector);
    await open(SCHEDULER);
    await expect.poll(textOf('.exercise .run:enabled')).toContain('Run');
    await page.evaluate((run) => document.querySelector<HTMLElement>(run)?.click(), '.exercise .run');
    await expect.poll(textOf('.exercise .sentence')).toContain("Not solved yet. nginx isn't on node-1");
    // Check this before anything is saved, because the tests' Firefox shares storage between file:// pages.
    await open(MACHINE);
    await expect.poll(textOf('.small-download [aria-live]')).toContain('Opened from a file, Firefox');
    await open(YOUR_CLUSTER.path);
    await expect.poll(textOf('.notices')).toContain('Paste them into their tabs.');
    await page.evaluate(
      (first) => document.querySelector<HTMLElement>(first)?.click(),
      '.cluster-prompt button',
    );
    await expect.poll(textOf('.own-run .sheet')).toContain('web-2 is Running');
  });
});

test.describe('in a WebContainer', () => {
  test.use({ bypassCSP: true });

  for (const [path, lacks] of [['fast'], ['plain', 'threads']] as const)
    test(
      `the course’s control plane runs with the ${path} runner`,
      soakUnless(path === 'fast'),
      async ({ page }) => {
        const standIn = await serveStandIn({ lacks });
        await setWebContainerOrigin(page, standIn.origin);
        await page.goto(SCHEDULER);
        const card = cell(page, 'small/kubelet.ts');
        await runBy(card, () => chooseRuntime(card, 'WebContainer'));
        await expectChoice(card, 'WebContainer');
        await expect(card.locator('.result .tray').first()).toHaveText('node-1nginx Running');
        await closeAfterPage(page, standIn);
      },
    );
});
