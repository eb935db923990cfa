/**
 * Tests carrying code from a lesson to its workbench. Programs from earlier releases that have the lesson's
 * old “Busy day” switch turned on must open in the workbench too.
 */

import { fewUnlessSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page } from '@playwright/test';
import { readWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { lessonKey, workbenches } from '../../src/explain/workbenches.ts';
import { readCardText } from '../../src/generator/programs/card-files.ts';
import { withFile } from '../../src/runtime/card-text.ts';
import { releases } from '../released/recordings.ts';
import { cell, clickTool, codeOf, outputOf, pageOf, rewrite, run } from './cell-card.ts';
import { openWarmUp } from './close-up-controls.ts';
import { withFewDays } from './few-days.ts';
import { expect, test } from './fixtures.ts';
import { download } from './workbench.ts';

const [LESSON, WORKBENCH] = ['steps/score.ts', 'workbench/score.ts'];
const linkOf = (page: Page): Locator => page.getByRole('link', { name: 'Try your plugin on 30 busy days' });
const noticeOf = (page: Page, name: string): Locator => page.locator(`[data-notice="${name}"]`);

const textsOf = (workFile: string): string[] =>
  readWorkFile(workFile).revisions.flatMap(({ cell, text }) => (cell === LESSON ? [text] : []));
const { workFile = '' } = releases.find(({ name }) => name === 'b203642b') ?? {};
const [, , , withOwnCluster = '', onBusyDay = ''] = textsOf(workFile);

/** Helper code that must survive the transfer. tests/cli/rule-files.test.ts runs such files with the CLI. */
const HELPERS = `enum Points { None, All = 100 }
const table = new Map<string, Points>();
fill();
function fill() {
  table.set('node-2', Points.All);
}
export const comparison = (name: string) => table.get(name) ?? Points.None;`;

const PLUGIN = `import type { AnyPlugin } from '#engine';
${HELPERS}
export const plugin: AnyPlugin = { name: 'Mine', score: (pod, node) => comparison(node.name) };
export const weight = 7;`;

const WEBHOOK = `import { type MutatingHook, patched } from '#engine';
${HELPERS}
export const webhook: MutatingHook = {
  name: 'mine.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  review: ({ object }) => ({
    allowed: true,
    patch: patched(object, ({ metadata }) => {
      metadata.labels = { ...metadata.labels, points: Points[comparison('node-2')] };
    }),
  }),
};`;

test.use({ viewport: { width: 1366, height: 768 } });

/** Applies the suggested change, and expects the lesson's task, code and result to fit on one screen. */
async function expectOneScreen(page: Page, key: string): Promise<void> {
  const card = cell(page, key);
  await openWarmUp(page);
  await card.getByRole('button', { name: 'Make this change' }).click();
  await expect(card.locator('.result')).toContainText('With your change,');
  // Step 9 shows a whole policy with its binding, so only the rule shares the screen with its result.
  if (key === 'steps/validating-admission.ts') {
    await expect(card.locator('.line', { hasText: "c.image == 'nginx'" })).toBeInViewport({ ratio: 0.99 });
    await expect(card.locator('.sentence')).toBeInViewport({ ratio: 0.99 });
    return;
  }
  // The end of step 7's long output doesn't fit. The task, the webhook and the verdict stay in view.
  if (key === 'steps/mutating-admission.ts') {
    await expect(card.locator('.line', { hasText: 'export const webhook' })).toBeInViewport({ ratio: 0.99 });
    for (const part of ['.tasks', '.sentence'])
      await expect(card.locator(part)).toBeInViewport({ ratio: 0.99 });
    return;
  }
  const header = await page.getByRole('banner').boundingBox();
  const terminal = await page.locator('#terminal').boundingBox();
  const room = (terminal?.y ?? 0) - (header?.height ?? 0);
  await expect.poll(async () => (await card.boundingBox())?.height).toBeLessThan(room);
}

for (const key of workbenches.map(lessonKey))
  test(`${key} fits a laptop’s screen`, { tag: '@soak' }, async ({ page }) => {
    await page.goto(pageOf(key));
    await expectOneScreen(page, key);
  });

test('an edited webhook.ts carries over from its lesson to the workbench, and downloads unchanged', {
  tag: '@soak',
}, async ({ page }) => {
  const key = 'steps/mutating-admission.ts';
  const [lesson, link] = [cell(page, key), page.locator('.to-workbench')];
  await page.goto(pageOf(key));
  await rewrite(lesson, (text) => withFile(text, 'webhook.ts', WEBHOOK));
  await run(lesson);
  await expect(lesson.locator('.result')).toContainText('points: All');
  await expect(link).toHaveAttribute('href', /#from-lesson$/);
  await link.click();
  await page.waitForURL(/workbench\//);
  await expect(page.locator('#picture')).toContainText('points');
  const [file = ''] = await download(page, 'webhook.ts');
  expect(file).toBe(WEBHOOK);
});

test('an edited plugin.ts carries over to the workbench and its download, but only replaces work on request', async ({
  page,
}) => {
  const [lesson, workbench] = [cell(page, LESSON), cell(page, WORKBENCH)];
  await page.goto(pageOf(LESSON));
  await expect(page.getByRole('switch', { name: 'Busy day' })).toHaveCount(0);
  await test.step('the lesson fits a laptop’s screen', () => expectOneScreen(page, LESSON));
  await rewrite(lesson, (text) => withFile(text, 'plugin.ts', PLUGIN));
  await run(lesson);
  await expect(linkOf(page)).toHaveAttribute('href', /#from-lesson$/);
  await expect(lesson.locator('.result')).toContainText('Mine');
  await linkOf(page).click();
  await page.waitForURL(/workbench\//);
  await expect(noticeOf(page, 'lesson')).toContainText('Your plugin.ts from step 14 came along.');
  const filled = withFile(readCardText(WORKBENCH), 'plugin.ts', PLUGIN);
  expect(await codeOf(workbench)).toBe(filled);
  await expect(page.locator('#picture')).toContainText(/your plugin/i);
  await workbench.getByRole('button', { name: 'Calls and logs' }).click();
  await expect(page.getByRole('region', { name: 'Calls and logs' })).toContainText(/node-2\s*returned 100/);
  const [file = ''] = await download(page, 'plugin.ts');
  expect(file).toBe(PLUGIN);

  await rewrite(workbench, (text) => withFewDays(text).replace(': 0;', ': 7;').replace('cpu: 8', 'cpu: 16'));
  await run(workbench);
  const before = await codeOf(workbench);

  await page.goto(pageOf(LESSON));
  await expect(linkOf(page)).toHaveAttribute('href', /#from-lesson$/);
  await linkOf(page).click();
  const offer = noticeOf(page, 'lesson').getByRole('button', { name: 'Use the code from step 14' });
  await expect(offer).toBeVisible();
  expect(await codeOf(workbench)).toBe(before);
  await expect(page).toHaveURL(/workbench\/score\/$/);
  await offer.click();
  await expect.poll(() => codeOf(workbench)).toBe(withFewDays(filled).replace('cpu: 8', 'cpu: 16'));
  await workbench.getByRole('button', { name: 'Undo update' }).click();
  await expect.poll(() => codeOf(workbench)).toBe(before);
  await expect(noticeOf(page, 'lesson')).toHaveCount(0);

  await page.goto('workbench/filter/');
  await noticeOf(page, 'other cluster').getByRole('button', { name: 'Use it here' }).click();
  await expect.poll(() => codeOf(cell(page, 'workbench/filter.ts'))).toContain('cpu: 16');

  await test.step('a filter that rules out none of the book’s nodes is downloaded with the configuration', async () => {
    const card = cell(page, 'workbench/filter.ts');
    const configuration = 'kind: KubeSchedulerConfiguration\npercentageOfNodesToScore: 90';
    await rewrite(card, (text) =>
      withFile(text.replace("'broken'", "'tape'"), 'scheduler.yaml', configuration),
    );
    const [plugin] = await download(page, 'plugin.ts', 'scheduler-config.yaml');
    expect(plugin).toContain("'tape'");
  });
});

test('old saved work with “Busy day” on moves to the workbench', async ({ page }) => {
  const [lesson, workbench] = [cell(page, LESSON), cell(page, WORKBENCH)];
  await page.goto('your-work/');
  await page
    .getByLabel('Open a file')
    .setInputFiles({ name: 'work.json', mimeType: 'application/json', buffer: Buffer.from(workFile) });
  const listed = page.getByRole('listitem').filter({ hasText: WORKBENCH });
  await expect(listed).toContainText('2 versions');
  await expect(listed.getByRole('link')).toHaveAttribute('href', `/workbench/score/#${WORKBENCH}`);

  await page.goto(pageOf(LESSON));
  await expect.poll(() => codeOf(lesson)).toBe(withOwnCluster);
  await expect(lesson.getByRole('tab')).toHaveText(['score.ts', 'cluster.yaml', 'scheduler.yaml']);
  await page.goto('workbench/score/');
  await expect(page.locator('#picture')).toHaveAttribute('data-ready');
  await expect.poll(() => codeOf(workbench)).toBe(onBusyDay);
  await clickTool(workbench, 'History');
  await expect(workbench.locator('.history li')).toHaveCount(2);
});

test('old links with “Busy day” on redirect to the workbench', async ({ page }) => {
  // owning-card.test.ts checks which page each release's programs belong to.
  for (const release of fewUnlessSoak(releases.slice(0, 3), 1)) {
    const code = textsOf(release.workFile).at(-1) ?? '';
    await page.goto(pageOf(LESSON) + (await encodeLink({ cell: LESSON, code })), { waitUntil: 'commit' });
    await expect(noticeOf(page, 'link')).toContainText('It doesn’t run until you press Run.');
    await expect.poll(() => codeOf(cell(page, WORKBENCH))).toBe(code);
  }
});

test('a handout or a submission with “Busy day” on opens in the workbench', async ({
  page,
  context,
  baseURL,
}) => {
  await context.addCookies([{ name: 'one-pod-class', value: '1', url: baseURL ?? '' }]);
  await page.route('**/class/api/lesson', (route) =>
    route.fulfill({ json: { hiddenSteps: [], hiddenMysteries: [], mysteries: [], handouts: [] } }),
  );
  await page.route('**/class/api/{handouts,submissions}/1', (route) =>
    route.fulfill({ json: { id: 1, cell: LESSON, text: onBusyDay } }),
  );
  for (const [hash, notice] of [
    ['#submission/1', 'Code from the room'],
    [`#handout/1/${LESSON}`, 'These are your instructor’s files.'],
  ] as const) {
    await page.goto(pageOf(LESSON) + hash, { waitUntil: 'commit' });
    await expect(page.getByText(notice)).toBeVisible();
    await expect.poll(() => codeOf(cell(page, WORKBENCH))).toBe(onBusyDay);
  }
  await test.step('an exercise’s handout opens at its task', async () => {
    const json = { id: 2, cell: 'handoff/gather.ts', text: '// Start here.' };
    await page.route('**/class/api/handouts/2', (route) => route.fulfill({ json }));
    await page.goto(`${pageOf(json.cell)}#handout/2/${json.cell}`);
    await expect(page.getByRole('heading', { name: 'Keep them together' })).toBeInViewport();
  });
  await test.step('code whose card is gone opens in the Playground, and waits for Run', async () => {
    const json = { id: 3, cell: 'handoff/gone.ts', text: "console.log('from the class');" };
    await page.route('**/class/api/{handouts,submissions}/3', (route) => route.fulfill({ json }));
    const card = cell(page, json.cell);
    await page.goto(`${pageOf(LESSON)}#submission/3`, { waitUntil: 'commit' });
    await expect(card).toContainText('Not run yet');
    await expect(page).toHaveURL(/playground\//);
    await expect(card.locator('.result')).toHaveCount(0);

    await page.goto(`${pageOf(LESSON)}#handout/3/${json.cell}`, { waitUntil: 'commit' });
    await expect(card).toContainText('Press Run to try them');
    await expect(page).toHaveURL(/playground\//);
    await expect(card.locator('.result')).toHaveCount(0);
    await run(card);
    await expect(outputOf(card)).toContainText('from the class');
  });
});
