/** Tests the instructor's pages, and keyboard control of the projector view. */
import { isSoak, oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { codeOf, editorOf, pageOf, statusOf } from './cell-card.ts';
import { liveCloseUp } from './close-up-controls.ts';
import { desktop, expect, overflow, phone, test, whenReady } from './fixtures.ts';
import { resultOf } from './run-column.ts';

test('the footer links to the instructor’s pages, which link to each other', async ({ page }) => {
  await page.setViewportSize(phone);
  await page.goto('about/');
  await page.getByRole('contentinfo').getByRole('link', { name: 'For instructors' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Teaching this book');
  await expect(page.locator('main > nav [aria-current]')).toHaveText('Goals and agendas');
  const others = page.getByRole('navigation', { name: 'Instructor’s pages' });
  for (const name of ['Talking points', 'Questions', 'Bad networks', 'Solutions']) {
    await others.getByRole('link', { name }).click();
    await expect(others.getByRole('link', { name })).toHaveAttribute('aria-current', 'page');
    await whenReady(page);
    expect(await overflow(page), name).toBe(0);
  }
  const solution = page.locator('[data-task] pre').first();
  await expect(solution).toBeHidden();
  await page.getByText('Show the solution').first().click();
  await expect(solution).toBeVisible();
  await expect
    .poll(() => page.evaluate(() => document.progress?.usedSolutions.value))
    .toEqual([expect.stringMatching(/^goals\/.*\/1$/)]);
});

test('the projector has keys for next, previous, run, edit and exit, and its URL names the program', async ({
  page,
}) => {
  await page.setViewportSize(desktop);
  await page.goto(`${pageOf('steps/score.ts')}#projector/steps/score.ts`);
  const shown = page.locator('one-pod-cell:visible');
  const isShown = (file: string) => expect(shown).toHaveAttribute('data-file', file);
  await expect(shown).toHaveCount(1);
  await isShown('steps/score.ts');
  await expect(page.locator('one-pod-close-up')).toBeInViewport({ ratio: 0.99 });
  await expect(page.getByRole('banner')).toBeHidden();
  const size = await shown.locator('.code pre').evaluate((code) => getComputedStyle(code).fontSize);
  expect(Number.parseFloat(size) / desktop.height).toBeGreaterThan(0.02);

  await page.keyboard.press('ArrowRight');
  await isShown('handoff/gather.ts');
  await expect(page).toHaveURL(/#projector\/handoff\/gather\.ts$/);
  await page.keyboard.press('PageUp');
  await isShown('steps/score.ts');
  await page.keyboard.press('Enter');
  await expect(statusOf(shown)).toHaveText('Ran');
  await expect(page.locator('#picture').getByText('node-1 wins by 3 points')).toBeInViewport({ ratio: 1 });
  await expect(resultOf(page).getByText('node-1 has the highest total')).toBeInViewport({ ratio: 1 });

  await page.keyboard.press('e');
  await expect(editorOf(shown)).toBeVisible();
  await page.keyboard.type('// e');
  await expect.poll(() => codeOf(shown)).toContain('// e');
  for (const key of ['Escape', 'Tab']) await page.keyboard.press(key);
  await isShown('steps/score.ts');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('banner')).toBeVisible();
  await expect(page).toHaveURL(/3-handoff\/score\/$/);
});

for (const [height, details] of oneThenSoak([720, 1080]))
  test(
    `at ${height}p, the projector opens on the whole function, which stays in view after a run`,
    details,
    async ({ page, context, baseURL }) => {
      await page.setViewportSize({ width: (height * 16) / 9, height });
      await context.addCookies([{ name: 'one-pod-class', value: '1', url: baseURL ?? '' }]);
      await page.route('**/class/api/lesson', (route) =>
        route.fulfill({ json: { hiddenSteps: [], hiddenMysteries: [], mysteries: [], handouts: [] } }),
      );
      const shown = page.locator('one-pod-cell[data-projected]');
      const lines = shown.locator('.code .line:visible');
      for (const step of isSoak ? ['mutating-admission', 'filter', 'score'] : ['score']) {
        await page.goto(`${pageOf(`steps/${step}.ts`)}#projector`);
        await page.keyboard.press('Enter');
        await expect(statusOf(shown)).toHaveText('Ran');
        await expect(shown.locator('.result')).toBeInViewport({ ratio: 0.99 });
        await expect(page.getByText('Join the class?')).toBeAttached();
        await expect(page.getByText('Join the class?')).toBeHidden();
        const texts = await lines.allTextContents();
        const first = texts.findIndex((text) => /^ {2}(?:review|filter|score)\(/.test(text));
        for (const at of [first, texts.indexOf('  },', first)])
          await expect(lines.nth(at)).toBeInViewport({ ratio: 0.9 });
        const heights = await lines
          .filter({ hasText: /\S/ })
          .evaluateAll((all) => all.map((line) => Math.round(line.getBoundingClientRect().height)));
        expect(new Set(heights).size, 'no line wraps').toBe(1);
      }
      // The W key does nothing until the picture has loaded, and a run doesn't wait for the picture.
      await liveCloseUp(page);
      await page.keyboard.press('w');
      await expect(page.locator('#picture pre')).toContainText("favorite = 'node-3'");
      await page.goto('workbench/mutate/#projector');
      await expect(lines.last()).toBeInViewport({ ratio: 0.9 });
      expect((await lines.last().boundingBox())?.height, 'a workbench has larger type').toBeGreaterThan(
        height / 25,
      );
      await page.goto(`${pageOf('steps/validating-admission.ts')}#projector`);
      for (const file of ['risky.yaml', 'validating-admission.ts', 'policy.yaml']) {
        await page.keyboard.press('f');
        await expect(shown.getByRole('tab', { selected: true })).toHaveText(file);
      }
      await lines.last().scrollIntoViewIfNeeded();
      await expect(shown.getByRole('tablist')).toBeInViewport({ ratio: 0.99 });
    },
  );

test('the instructor’s page links to the workshop pack, the class view and a two-page handout', async ({
  page,
  request,
}) => {
  await page.goto('workshop/');
  const download = page.getByRole('link', { name: 'Download the workshop pack' });
  const size = Number(/\((\d+\.\d) MB\)/.exec((await download.locator('..').textContent()) ?? '')?.[1]);
  for (const viewport of [phone, desktop]) {
    await page.setViewportSize(viewport);
    await expect(download).toBeVisible();
    expect(await overflow(page), `at ${viewport.width}`).toBeLessThanOrEqual(0);
  }
  const zip = await request.get(new URL((await download.getAttribute('href')) ?? '', page.url()).href);
  expect((await zip.body()).length / 1_000_000).toBeCloseTo(size, 1);
  await page.getByRole('link', { name: 'class view' }).click();
  await expect(page.getByRole('navigation', { name: 'Class view' })).toBeVisible();
  await page.goto('workshop/');
  await page.getByRole('main').getByRole('link', { name: 'handout', exact: true }).click();
  await expect(page.getByRole('heading', { name: 'Handout' })).toBeVisible();
  await whenReady(page);
  for (const format of ['A4', 'Letter']) {
    const pdf = (await page.pdf({ format })).toString('latin1');
    expect(pdf.match(/\/Type\s*\/Page\b/g), format).toHaveLength(2);
  }
});

test('the projector’s arrow keys stay on the steps, or on the chapters', async ({ page }) => {
  const bar = page.locator('.projector-bar');
  await page.goto('3-handoff/questions/#projector');
  await expect(bar).toContainText('Three questions');
  await page.keyboard.press('ArrowLeft');
  await page.waitForURL(/3-handoff\/bind\/#projector/);
  for (const program of [1, 2, 3, 4]) {
    await expect(bar).toContainText(`program ${program} of 4`);
    await page.keyboard.press('ArrowRight');
  }
  await page.waitForURL(/4-node\/sync-pod\/#projector/);

  await page.goto('3-handoff/#projector');
  await expect(bar).toContainText('The scheduler · program 1 of 1');
  await expect(page.getByRole('figure', { name: 'The compact cluster' })).toBeVisible();
  await expect(page.getByRole('banner')).toBeHidden();
  await page.keyboard.press('ArrowRight');
  await expect(bar).toContainText('The node · program 1 of 1');
});
