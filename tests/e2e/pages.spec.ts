/** Checks every page for overflow, layout shifts and console errors, and tests the navigation. */

import { isSoak, oneThenSoak, soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { site } from '../../src/explain/site.ts';
import {
  desktop,
  expect,
  findClippedTexts,
  firstVisit,
  onePageOfEachKind,
  overflow,
  pages,
  phone,
  referencePages,
  smallest,
  stepPages,
  test,
} from './fixtures.ts';
import { openContents } from './header.ts';
import { expectSteadyOnDesktop, expectSteadyOnPhone } from './steady-page.ts';

const title = 'no clipped text, layout shifts or requests to other hosts';

const layouts = [...onePageOfEachKind, '8-small/your-cluster/'];

test.describe('with animations', () => {
  test.use({ ...firstVisit, editor: 'device', reducedMotion: 'no-preference' });

  // each-step.spec.ts runs this phone check on the steps' pages.
  for (const path of pages)
    test(`/${path} on phone: ${title}`, soakUnless(layouts.includes(path)), ({ page }) =>
      expectSteadyOnPhone(page, path),
    );

  for (const path of [...pages, ...stepPages])
    test(`/${path} on desktop: ${title}`, soakUnless(['', '3-handoff/score/'].includes(path)), ({ page }) =>
      expectSteadyOnDesktop(page, path),
    );
});

// a11y.spec.ts checks the smallest width.
test('the reference pages don’t overflow horizontally', { tag: '@soak' }, async ({ page }) => {
  for (const path of referencePages) {
    await page.goto(path);
    for (const viewport of [desktop, phone]) {
      await page.setViewportSize(viewport);
      expect(await overflow(page), `/${path} at ${viewport.width}`).toBeLessThanOrEqual(0);
    }
  }
});

test('the header and the terminal take at most a quarter of a phone’s screen', async ({ page }) => {
  for (const viewport of isSoak ? [phone, smallest] : [smallest]) {
    await page.setViewportSize(viewport);
    for (const path of [
      '2-gate/created/',
      'glossary/',
      ...(isSoak ? ['3-handoff/score/', '6-epilogue/'] : []),
    ]) {
      await page.goto(path);
      const height = await page
        .locator('.bar, #terminal')
        .evaluateAll((parts) =>
          parts
            .filter((part) => ['sticky', 'fixed'].includes(getComputedStyle(part).position))
            .reduce((sum, part) => sum + part.getBoundingClientRect().height, 0),
        );
      expect(height, path).toBeLessThanOrEqual(viewport.height / 4);
      await expect(page.getByRole('banner').locator('summary'), path).toBeVisible();
    }
  }
});

test('the menus link to the steps, the phases and the extras', async ({ page }) => {
  await page.setViewportSize(desktop);
  await page.goto('1-client/post/');
  const menus: string[][] = [];
  const readMenus = async (): Promise<void> => {
    for (const place of [page.getByRole('contentinfo'), await openContents(page)])
      menus.push(await place.locator('.more-places > a').allTextContents());
  };

  await test.step('the table of contents links to every step, and marks the current one', async () => {
    const steps = await openContents(page);
    await expect(steps.getByRole('link', { name: /^Step / })).toHaveCount(stepPages.length);
    await expect(steps.locator('[aria-current=page]')).toHaveText(/^4 /);
    await expect(steps.getByRole('link', { name: /^Puzzle \d: / })).toHaveCount(7);
    await steps.getByRole('link', { name: 'Step 14:' }).click();
    await page.waitForURL(/3-handoff\/score\/$/);
    const question = await page.getByRole('heading', { level: 1 }).textContent();
    await expect(steps.locator('[aria-current=page]')).toHaveText(`14 ${question} Score`);
  });

  await test.step('a phase’s overview leads to its steps', async () => {
    await readMenus();
    await page
      .getByRole('banner')
      .getByRole('link', { name: /^3 The scheduler/ })
      .click();
    await page.waitForURL(/3-handoff\/$/);
    const steps = page.locator('.step-list').getByRole('listitem');
    await expect(steps).toHaveCount(6);
    await expect(steps.last()).toContainText('Three questions');
    await expect(steps.first()).toContainText(/\d+ ms/);
    await page.setViewportSize(phone);
    const link = steps.nth(3).getByRole('link');
    await link.click({ trial: true });
    await expect(link).toHaveJSProperty('pathname', '/3-handoff/score/');
  });

  await test.step('the header and footer show the same menu on a step and the glossary, with a link to the extras', async () => {
    await page.setViewportSize(desktop);
    await page.goto('glossary/');
    await readMenus();
    expect(menus[0]).toEqual([
      'Playground',
      'Fix my Pod',
      'Scheduler workbench',
      'Admission workbench',
      'For instructors',
      'More',
    ]);
    await expect(page.getByRole('contentinfo').getByRole('listitem')).toHaveText([
      'The story',
      'Part 1: Build a small cluster',
      'Part 2: The full cluster',
      'Part 3: The rest of its life',
    ]);
    expect(menus).toEqual(Array(4).fill(menus[0]));
    await (await openContents(page)).getByRole('link', { name: 'More', exact: true }).click();
    const extras = page.getByRole('main').getByRole('link');
    await expect(extras).toContainText(['Playground', 'Lab', 'rehearsal', 'Fix my Pod', 'mysteries']);
    await expect(extras).toContainText([
      /scheduler/,
      /admission/,
      /sequel/,
      'Guides',
      'Glossary',
      'Your work',
      /offline/,
    ]);
  });
});

test('the sidebar of /errors/ links to an error message and marks it as current', async ({ page }) => {
  await page.setViewportSize(desktop);
  await page.goto('errors/');
  const link = page.getByRole('link', { name: 'ImagePullBackOff' });
  await link.click();
  await expect(page.getByRole('heading', { name: 'ImagePullBackOff' })).toBeInViewport();
  await expect(link).toHaveAttribute('aria-current', 'location');
  await expect(link).toBeInViewport();
});

for (const [viewport, details] of oneThenSoak([phone, desktop]))
  test(`${viewport.width} px: the whole book is on one page`, details, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.goto('book/');
    await expect(page.locator('section.step')).toHaveCount(stepPages.length);
    await expect(
      page.getByRole('navigation', { name: 'Chapters and steps' }).locator('[data-to-step]'),
    ).toHaveCount(stepPages.length);
    // Sections that are collapsed on a step's page are open here, for printing and searching.
    await expect(page.getByText('Two nodes already have an image')).toBeVisible();
    await expect(page.getByRole('main').locator('details:not([open])')).toHaveCount(0);
    expect(await findClippedTexts(page.locator('main'))).toEqual([]);
  });

test('the chosen theme is applied, and remembered on the next page', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'light' });
  await page.goto('about/');
  const lightness = () =>
    page.evaluate(() =>
      Number(/oklch\(([\d.]+)/.exec(getComputedStyle(document.documentElement).backgroundColor)?.[1]),
    );
  expect(await lightness()).toBeGreaterThan(0.9);
  const button = (await openContents(page)).getByRole('button', { name: 'Theme' });
  await button.click();
  await button.click();
  await expect(button).toHaveAccessibleName('Theme: dark');
  await expect.poll(lightness).toBeLessThan(0.3);
  await page.goto('extras/');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await openContents(page);
  await button.click();
  await expect(page.locator('html')).not.toHaveAttribute('data-theme');
});

test('an unknown URL shows a 404 page that links to the title page', async ({ page, consoleErrors }) => {
  await page.goto('no/such/page');
  consoleErrors.length = 0;
  await expect(page.getByRole('main')).toContainText('NotFound');
  await page.getByRole('link', { name: 'title page' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText(
    new RegExp(`${site.name}\u00a0One second`),
  );
});
