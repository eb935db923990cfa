/** A reader goes from the title page through Parts 2 and 3 to the mysteries, and does the exercises on the way. */
import { exercisesOf } from '../../src/generator/content/exercises.ts';
import { bookSteps } from '../../src/generator/content/steps.ts';
import { cell } from './cell-card.ts';
import { desktop, expect, overflow, phone, readingOrder, test } from './fixtures.ts';
import { byKeyboard, byMouse, doExercise } from './hands.ts';

/**
 * The last match is the text's Next, or the header's if the text has none. An exercise's own link is left out,
 * because it's hidden until the exercise is opened.
 */
const NEXT = ':is(main, .bar) a[rel="next"]:not(.exercise *)';

test('the footer leads to Part 2, and every page’s Next leads to the page after it', async ({
  page,
  baseURL,
}) => {
  await page.goto('');
  await page.getByRole('contentinfo').getByRole('link', { name: 'Part 2' }).click();
  await page.waitForURL('0-prologue/');
  const addresses = readingOrder.map((path) => new URL(path, baseURL).href);
  const nextOfEach = await page.evaluate(
    ([all, selector]) =>
      Promise.all(
        all.map(async (address) => {
          const html = new DOMParser().parseFromString(await (await fetch(address)).text(), 'text/html');
          return new URL([...html.querySelectorAll(selector)].at(-1)?.getAttribute('href') ?? '', address)
            .href;
        }),
      ),
    [addresses.slice(0, -1), NEXT] as const,
  );
  expect(nextOfEach).toEqual(addresses.slice(1));
});

const steps = bookSteps();
const all = exercisesOf({ steps: steps.filter(({ path }) => readingOrder.includes(path)) });

const setups = [
  ['phone, mouse', phone, byMouse],
  ['desktop, keyboard', desktop, byKeyboard],
  ['desktop, mouse', desktop, byMouse],
  ['phone, keyboard', phone, byKeyboard],
] as const;

// Outside a soak run, the test above checks the links, and journeys/step.spec.ts solves an exercise.
for (const [index, [name, viewport, press]] of setups.entries())
  test(`${name}: a reader gets from the title page to the last page, solving exercises`, {
    tag: '@soak',
  }, async ({ page }) => {
    // Each test does a different sample of exercises. tests/content/exercises.test.ts checks all of them.
    const exercises = all.filter((_, at) => at % 8 === index);
    test.setTimeout(900_000);
    await page.setViewportSize(viewport);
    await page.goto('');
    await press(page.getByRole('contentinfo').getByRole('link', { name: 'Part 2' }));
    await page.waitForURL('0-prologue/');
    const next = page.locator(NEXT).last();
    for (const path of readingOrder.slice(1)) {
      const number = steps.find((step) => step.path === path)?.number;
      await press(next);
      await page.waitForURL(path);
      for (const exercise of exercises.filter(({ step }) => step === number))
        await test.step(exercise.cell, () => doExercise(cell(page, exercise.cell), press));
      expect(await overflow(page), path).toBe(0);
    }
    await page.goto('your-work/');
    await expect(page.locator('one-pod-work li', { hasText: '; solved' })).toHaveCount(exercises.length);
  });
