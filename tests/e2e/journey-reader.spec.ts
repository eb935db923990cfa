/** A reader goes from the title page through both parts to the mysteries, and does the exercises on the way. */
import { exercisesOf } from '../../src/build/book/exercises.ts';
import { bookSteps } from '../../src/build/book/steps.ts';
import { soakUnless } from '../soak.ts';
import { cell } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { asReader, desktop, expect, overflow, phone, readersWay, test } from './fixtures.ts';
import { byKeyboard, byMouse, doExercise } from './hands.ts';

test.use(asReader);

const steps = bookSteps();
const all = exercisesOf({ steps });

const ways = [
  ['phone, mouse', phone, byMouse],
  ['desktop, keyboard', desktop, byKeyboard],
  ['desktop, mouse', desktop, byMouse],
  ['phone, keyboard', phone, byKeyboard],
] as const;

for (const [index, [name, viewport, press]] of ways.entries())
  test(`${name}: from the title page to the mysteries`, soakUnless(index === 0), async ({ page }) => {
    // Each reader does other exercises. tests/content/exercises.test.ts checks every answer.
    const exercises = all.filter((_, at) => at % 8 === index);
    test.setTimeout(900_000);
    await chooseEditor(page, 'codemirror');
    await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto('');
    await press(page.locator('main a[href*="0-prologue"]').first());
    await page.waitForURL('0-prologue/');
    const next = page.locator(':is(main, [data-fills-window] .bar) a[rel="next"]').last();
    for (const path of readersWay.slice(1)) {
      const number = steps.find((step) => step.path === path)?.number;
      await press(next);
      await page.waitForURL(path);
      for (const exercise of exercises.filter(({ step }) => step === number))
        await test.step(exercise.cell, () => doExercise(cell(page, exercise.cell), press));
      expect(await overflow(page), path).toBe(0);
    }
    await press(next);
    await page.waitForURL('mysteries/');
    await page.goto('your-work/');
    await expect(page.locator('one-pod-work li', { hasText: '; solved' })).toHaveCount(exercises.length);
  });
