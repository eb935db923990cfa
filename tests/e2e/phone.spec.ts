/**
 * Tests for phones: fields mustn't zoom or autocorrect, the keyboard mustn't cover what's being edited, and
 * links must be copied during the tap.
 */

import { isSoak, oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page } from '@playwright/test';
import { cell, clickTool, codeOf, editorOf, openEditor, run, runBy, statusOf } from './cell-card.ts';
import { closeUpOf, liveCloseUp, openWarmUp, sideOf } from './close-up-controls.ts';
import { expect, findAxeViolations, holdBack, test } from './fixtures.ts';
import { scorePage } from './run-column.ts';
import { terminalOf } from './terminal.ts';
import { openWorkbench } from './workbench.ts';

test.use({ editor: 'device', viewport: { width: 390, height: 660 }, hasTouch: true, isMobile: true });

/** The height in pixels that stays visible when the on-screen keyboard is open. */
const ABOVE_KEYBOARD = 330;

/** Simulates the on-screen keyboard, which Chromium lacks, by shrinking the visual viewport as iOS does. */
const openKeyboard = (page: Page): Promise<unknown> =>
  page.evaluate((value) => {
    Object.defineProperty(visualViewport, 'height', { value, configurable: true });
    visualViewport?.dispatchEvent(new Event('resize'));
  }, ABOVE_KEYBOARD);

const closeKeyboard = (page: Page): Promise<unknown> =>
  page.evaluate(() => {
    Reflect.deleteProperty(visualViewport ?? {}, 'height');
    visualViewport?.dispatchEvent(new Event('resize'));
  });

const isUncovered = (part: Locator, edge = 660): Promise<boolean> =>
  part.evaluate((element, limit) => {
    const { x, top, bottom } = element.getBoundingClientRect();
    return bottom <= limit && element.contains(document.elementFromPoint(x + 20, top + 4));
  }, edge);

test.beforeEach(async ({ page }) => {
  // Imitate Safari, where this property is a boolean, so `autocorrect="off"` in JSX turns it on. Components
  // must write `autoCorrect`, which sets the attribute.
  await page.addInitScript(() => {
    Object.defineProperty(HTMLElement.prototype, 'autocorrect', {
      set(this: HTMLElement, isOn: unknown) {
        this.setAttribute('autocorrect', isOn ? 'on' : 'off');
      },
    });
  });
  // Imitate Safari, which only allows clipboard writes during a click.
  await page.addInitScript(() => {
    navigator.clipboard.write = async ([item]) => {
      if (window.event?.type !== 'click') throw new DOMException('Too late', 'NotAllowedError');
      document.body.dataset['copied'] = await (await item?.getType('text/plain'))?.text();
    };
  });
});

/**
 * Checks that each field's font is at least 16 px, so iOS doesn't zoom, and that code isn't autocorrected.
 */
async function expectFieldsForPhones(page: Page): Promise<void> {
  const fields = page.locator('textarea, select, input, .cm-content');
  await expect(fields.first()).toBeAttached();
  const faults = await fields.evaluateAll((all) =>
    all.flatMap((field) => {
      field.focus();
      const isSmall = Number.parseFloat(getComputedStyle(field).fontSize) < 16;
      const corrects = field.matches(':is(textarea, .cm-content):not([autocorrect="off"], [readonly])');
      return isSmall || corrects ? [field.outerHTML.slice(0, 200)] : [];
    }),
  );
  expect(faults).toEqual([]);
}

const expectCopiedLink = (page: Page): Promise<void> =>
  expect(page.locator('body')).toHaveAttribute('data-copied', /^http.*#./);

test('text fields outside the steps don’t zoom or autocorrect, and “Copy link” works within Safari’s limits', async ({
  page,
}) => {
  for (const path of isSoak ? ['playground/', 'why/', '', 'rehearsal/'] : ['why/', ''])
    await test.step(`/${path}`, async () => {
      await page.goto(path);
      if (path === 'playground/') await expect(page.locator('.cm-content').first()).toBeAttached();
      await expectFieldsForPhones(page);
      if (path !== '' && path !== 'rehearsal/') return;
      await page.getByRole('button', { name: 'Copy link' }).first().click();
      await expectCopiedLink(page);
    });

  await test.step('a tap on a chapter’s code leaves the line under the finger', async () => {
    await page.goto('3-handoff/');
    const line = page.locator('[data-part="code"] .line, .cm-line', { hasText: 'let points' });
    await line.evaluate((element) => element.scrollIntoView({ block: 'end', behavior: 'instant' }));
    const offsetInCard = (): Promise<number> =>
      line.evaluate(
        (element) =>
          element.getBoundingClientRect().top - (element.closest('.text')?.getBoundingClientRect().top ?? 0),
      );
    const before = await offsetInCard();
    await line.tap();
    await expect(line).toHaveClass(/cm-line/);
    expect(await offsetInCard()).toBeCloseTo(before, 0);
  });
});

test('a step is usable while it loads, and with Safari’s on-screen keyboard open', async ({ page }) => {
  const release = await holdBack(page, /connect-close-up/);
  await page.goto(scorePage, { waitUntil: 'load' });

  await test.step('the card has its controls before the picture’s code arrives, so the program doesn’t move', async () => {
    const controls = page.locator('.card-controls');
    const favorite = controls.getByRole('button', { name: 'node-3' });
    await favorite.press('Space');
    await page.evaluate(() => document.fonts.ready);
    const before = await controls.boundingBox();
    release();
    await expect(sideOf(await liveCloseUp(page), 'Edited')).toHaveAttribute('aria-pressed', 'true');
    await expect(favorite).toHaveAttribute('aria-pressed', 'true');
    expect((await controls.boundingBox())?.height).toBe(before?.height);
  });

  const [card, closeUp] = [cell(page, 'steps/score.ts'), await closeUpOf(page)];

  await test.step('the terminal’s prompt stays above the keyboard', async () => {
    // At the card, the terminal's bar hides and reappears with the header, so that it covers no code.
    await page.evaluate(() => scrollBy(0, 100));
    await expect(terminalOf(page)).not.toBeInViewport();
    await page.evaluate(() => scrollBy(0, -100));
    await terminalOf(page).getByRole('button', { name: 'kubectl terminal' }).tap();
    const prompt = terminalOf(page).locator('textarea');
    await expect(prompt).toBeFocused();
    await openKeyboard(page);
    await expect.poll(() => isUncovered(prompt, ABOVE_KEYBOARD)).toBe(true);
    await page.keyboard.press('Escape');
    await closeKeyboard(page);
  });

  await test.step('the line being edited, Run and an error stay above the keyboard', async () => {
    await openEditor(card, 'tap');
    await openKeyboard(page);
    await expect.poll(() => isUncovered(card.locator('.cm-line').first(), ABOVE_KEYBOARD)).toBe(true);
    await page.keyboard.insertText('\n\n\n\n// Further down ');
    await expect
      .poll(() => isUncovered(card.locator('.cm-line', { hasText: 'Further down' }), ABOVE_KEYBOARD))
      .toBe(true);
    await page.keyboard.insertText('\nnope();\n');
    for (const part of ['.result .error', '.run', '.cm-line.wrong'])
      await expect.poll(() => isUncovered(card.locator(part), ABOVE_KEYBOARD), part).toBe(true);
  });

  await test.step('the pinned caption stays on the screen when iOS moves the window for its keyboard', async () => {
    await page.evaluate(() => void Object.defineProperty(visualViewport, 'offsetTop', { value: 200 }));
    await openKeyboard(page);
    await expect.poll(async () => (await closeUp.boundingBox())?.y).toBe(200);
  });

  await test.step('the step’s fields don’t zoom or autocorrect', () => expectFieldsForPhones(page));
});

for (const [how, details] of oneThenSoak(['covers', 'shrinks']))
  test(
    `a workbench still shows six lines of code, an error and Run when the keyboard ${how} the window`,
    details,
    async ({ page }) => {
      const { card, headline, problems } = await openWorkbench(page, 'score');
      await openEditor(card, 'tap');
      if (how === 'covers') await openKeyboard(page);
      else await page.setViewportSize({ width: 390, height: ABOVE_KEYBOARD });
      const runButton = card.getByRole('button', { name: 'Run', exact: true });
      const linesInView = async (): Promise<number> => {
        const [editor, below] = [await editorOf(card).boundingBox(), await card.locator('.go').boundingBox()];
        if (!editor || !below) return 0;
        const line = await editorOf(card).evaluate((element) => getComputedStyle(element).lineHeight);
        const bottom = Math.min(editor.y + editor.height, below.y, ABOVE_KEYBOARD);
        return (bottom - Math.max(0, editor.y)) / Number.parseFloat(line);
      };
      await expect.poll(linesInView).toBeGreaterThanOrEqual(6);
      await expect.poll(() => isUncovered(runButton, ABOVE_KEYBOARD)).toBe(true);
      await expect(headline).toBeInViewport();
      await page.keyboard.insertText('nope();');
      await expect.poll(() => isUncovered(problems.getByText('ReferenceError'), ABOVE_KEYBOARD)).toBe(true);
      await expect.poll(linesInView).toBeGreaterThanOrEqual(6);
      await runButton.tap();
      await expect(page.getByRole('button', { name: 'Result', exact: true })).toBeVisible();
    },
  );

for (const [path, details] of oneThenSoak(['2-gate/mutating-admission/', scorePage]))
  test(
    `/${path}: the pinned picture doesn’t cover the suggested change, and the card works after it`,
    details,
    async ({ page }) => {
      await page.goto(path);
      const closeUp = await closeUpOf(page);
      const card = page.locator('one-pod-cell').first();
      await openWarmUp(page);
      await runBy(card, () => card.getByRole('button', { name: 'Make this change' }).tap());
      await expect(card.locator('.step-row')).toBeAttached();
      await expect.poll(() => isUncovered(card.locator('.line.own:visible').first())).toBe(true);
      await expect(closeUp).toBeInViewport({ ratio: 0.99 });
      await expect(sideOf(closeUp, 'Edited')).toHaveAttribute('aria-pressed', 'true');

      if (path !== scorePage)
        await test.step('the card lists the affected steps, and the pinned picture shows the selected one', async () => {
          await page.emulateMedia({ colorScheme: 'dark' });
          const row = card.getByRole('group', { name: 'Steps that your change affects' });
          await closeUp.getByRole('button', { name: '3 other steps change' }).tap();
          await expect(row.getByRole('button', { name: 'Step 21' })).toBeInViewport();
          await row.getByRole('button', { name: 'Step 21' }).tap();
          await expect(closeUp.locator('[data-outlines="cgroup"]')).toBeInViewport();
          expect(await findAxeViolations(page, { part: '.step-row' })).toEqual([]);
          await sideOf(closeUp, 'Original').tap();
          await expect(closeUp).toContainText('own cgroup, no limit');
          await sideOf(closeUp, 'Edited').tap();
        });

      await test.step('the buttons and the status fit in one row', async () => {
        await run(card);
        await expect(statusOf(card)).toHaveText('Ran with your change');
        const [row, button] = await Promise.all(
          ['.go', '.run'].map((part) => card.locator(part).boundingBox()),
        );
        expect(row?.height).toBeLessThan(2 * (button?.height ?? 0));
      });

      await test.step('a card’s “Copy link” writes to the clipboard during the click, as Safari requires', async () => {
        await clickTool(card, 'Copy link');
        await expectCopiedLink(page);
      });

      await test.step('typing over syntax-highlighted text leaves the rest of its line alone', async () => {
        const { keyboard } = page;
        await openEditor(card, 'tap');
        await keyboard.insertText('for (const c of spec.containers) c.env = [];');
        for (const _ of ') c.env = [];') await keyboard.press('ArrowLeft');
        for (const _ of 'of spec.containers') await keyboard.press('Shift+ArrowLeft');
        await keyboard.type('of all');
        await expect.poll(() => codeOf(card)).toContain('for (const c of all) c.env = [];');
      });
    },
  );
