/** Every page at every width: nothing sticks out, nothing moves, nothing complains; and the ways between them. */

import { site } from '../../src/explain/site.ts';
import { soakUnless } from '../soak.ts';
import {
  asReader,
  cutOff,
  desktop,
  expect,
  lookups,
  onePageOfEachKind,
  overflow,
  pages,
  phone,
  smallest,
  stepPages,
  test,
} from './fixtures.ts';
import { openContents } from './header.ts';
import { expectSteadyOnDesktop, expectSteadyOnPhone, requestsToOtherHosts } from './steady-page.ts';

test.use(asReader);

const title = 'nothing is cut off, nothing moves, and no other host is asked';

// each-step.spec.ts does the same for the steps on a phone.
for (const path of pages) test(`/${path} on phone: ${title}`, ({ page }) => expectSteadyOnPhone(page, path));

for (const path of [...pages, ...stepPages])
  test(`/${path} on desktop: ${title}`, soakUnless(onePageOfEachKind.includes(path)), ({ page }) =>
    expectSteadyOnDesktop(page, path),
  );

test('where things are looked up nothing sticks out, and no other host is asked', async ({ page }) => {
  const foreign = requestsToOtherHosts(page);
  for (const path of lookups) {
    await page.goto(path);
    for (const viewport of [desktop, phone, smallest]) {
      await page.setViewportSize(viewport);
      expect(await overflow(page), `/${path} at ${viewport.width}`).toBeLessThanOrEqual(0);
    }
  }
  expect(foreign).toEqual([]);
});

test('the bar with the steps takes at most a quarter of a phone’s screen, and shows the steps around this one', async ({
  page,
}) => {
  for (const viewport of [phone, smallest]) {
    await page.setViewportSize(viewport);
    for (const path of ['2-gate/created/', '3-handoff/score/', '6-epilogue/', 'glossary/']) {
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

test('the contents lead to every step, and mark the one that’s open', async ({ page }) => {
  await page.setViewportSize(desktop);
  await page.goto('1-client/post/');
  const steps = await openContents(page);
  await expect(steps.getByRole('link', { name: /^Step / })).toHaveCount(stepPages.length);
  await expect(steps.locator('[aria-current=page]')).toHaveText(/^4 /);
  await steps.getByRole('link', { name: 'Step 14: Score' }).click();
  await expect(page).toHaveURL(/3-handoff\/score\/$/);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Why node-1?');
  await expect(steps.locator('[aria-current=page]')).toHaveText('14 Score Why node-1?');
});

test('a phase’s overview leads to its steps', async ({ page }) => {
  await page.goto('3-handoff/score/');
  await (await openContents(page)).getByRole('link', { name: 'The scheduler', exact: true }).click();
  await expect(page).toHaveURL(/3-handoff\/$/);
  const steps = page.getByRole('main').getByRole('listitem');
  await expect(steps).toHaveCount(5);
  await expect(steps.last()).toContainText('Three questions');
  await expect(steps.first()).toContainText(/\d+ ms/);
  await page.setViewportSize(phone);
  await steps.nth(2).getByRole('link').click();
  await expect(page).toHaveURL(/3-handoff\/score\/$/);
});

test('a step, the other pages and the footer have the same menu, which leads to the extras', async ({
  page,
}) => {
  const menus: string[][] = [];
  for (const path of ['3-handoff/score/', 'glossary/']) {
    await page.goto(path);
    for (const place of [page.getByRole('contentinfo'), await openContents(page)])
      menus.push(await place.locator('.uses > div').allTextContents());
  }
  const uses = [/^\s*Read/, /^\s*Try your own code/, /^\s*Look up/, /^\s*More/];
  expect(menus[0]).toEqual(uses.map((use) => expect.stringMatching(use)));
  expect(menus).toEqual(Array(4).fill(menus[0]));
  await (await openContents(page)).getByRole('link', { name: /^Extras/ }).click();
  const extras = page.getByRole('main').getByRole('link');
  await expect(extras).toContainText(['Playground', 'Lab', 'rehearsal', 'Fix my Pod', 'mysteries']);
});

test('“Fix my Pod” leads from its old address to an error message, and the sidebar follows', async ({
  page,
}) => {
  await page.setViewportSize(desktop);
  await page.goto('fix/', { waitUntil: 'commit' });
  await page.waitForURL('errors/');
  const link = page.getByRole('link', { name: 'ImagePullBackOff' });
  await link.click();
  await expect(page.getByRole('heading', { name: 'ImagePullBackOff' })).toBeInViewport();
  await expect(link).toHaveAttribute('aria-current', 'location');
  await expect(link).toBeInViewport();
});

test('the whole book is on one page', async ({ page }) => {
  await page.goto('book/');
  await expect(page.locator('section.step')).toHaveCount(stepPages.length);
  await expect(page.getByRole('navigation', { name: 'Chapters and steps' }).locator('li')).toHaveCount(
    stepPages.length,
  );
  // What's closed on a step's page can be printed and searched here.
  await expect(page.getByText('Two nodes already have an image')).toBeVisible();
  await expect(page.getByRole('main').locator('details:not([open])')).toHaveCount(0);
  for (const viewport of [desktop, phone]) {
    await page.setViewportSize(viewport);
    expect(await cutOff(page.getByRole('main')), `at ${viewport.width}`).toEqual([]);
  }
});

test('the theme is remembered, and there before the first paint', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'light' });
  await page.goto('1-client/');
  const lightness = () =>
    page.evaluate(() =>
      Number(/oklch\(([\d.]+)/.exec(getComputedStyle(document.documentElement).backgroundColor)?.[1]),
    );
  expect(await lightness()).toBeGreaterThan(0.9);
  const button = (await openContents(page)).getByRole('button', { name: 'Theme' });
  await button.click();
  await button.click();
  await expect(button).toHaveAccessibleName('Theme: dark');
  expect(await lightness()).toBeLessThan(0.3);
  await page.goto('2-gate/');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await openContents(page);
  await button.click();
  await expect(page.locator('html')).not.toHaveAttribute('data-theme');
});

test('an address that does not exist says so, with the way back', async ({ page, consoleErrors }) => {
  await page.goto('no/such/page');
  consoleErrors.length = 0;
  await expect(page.getByRole('main')).toContainText('NotFound');
  await page.getByRole('link', { name: 'title page' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText(`${site.name} One second`);
});
