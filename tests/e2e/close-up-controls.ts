/** Helpers that operate the controls of a close-up (a step's picture), by mouse or by keyboard. */
import type { Locator, Page } from '@playwright/test';
import type { Setting } from '../../src/browser/pictures/close-ups/settings.ts';
import type { GoalHelp } from '../../src/browser/widgets/close-up/step-tasks.ts';
import { BOOK_RUN_TIMEOUT_MS } from '../../src/runtime/protocol.ts';
import { cell, codeOf, rewrite, run } from './cell-card.ts';
import { expect, whenReady } from './fixtures.ts';

export type InputDevice = 'mouse' | 'keyboard';

/** Waits until the close-up is interactive, and returns it. Doesn't scroll the page. */
export async function liveCloseUp(page: Page): Promise<Locator> {
  await page.keyboard.press('Shift');
  await expect(page.locator('one-pod-close-up')).toHaveAttribute('data-ready');
  // Wait for the reader's saved program to load, because the picture runs it.
  await whenReady(page);
  return page.locator('one-pod-close-up figure');
}

/**
 * Returns the interactive close-up after scrolling to the step's card, where its controls edit the reader's
 * program.
 */
export async function closeUpOf(page: Page): Promise<Locator> {
  const closeUp = await liveCloseUp(page);
  await scrollToMiddle(page.locator('.tasks'));
  return closeUp;
}

/** Scrolls an element to the middle of the window, and waits two frames for the picture to react. */
export const scrollToMiddle = (part: Locator): Promise<void> =>
  part.evaluate(async (element) => {
    // Without a wheel event, a picture that has the keyboard's focus would take this for a screen reader's scrolling.
    dispatchEvent(new WheelEvent('wheel'));
    element.scrollIntoView({ block: 'center', behavior: 'instant' });
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  });

/** Expects the close-up to be fully in view, uncovered and not scrollable, with text of at least 13 px. */
export async function expectFullyVisible(closeUp: Locator): Promise<void> {
  await expect(closeUp).not.toHaveAttribute('aria-busy');
  await expect(closeUp).toBeInViewport({ ratio: 0.999 });
  const measure = () =>
    closeUp.evaluate((figure) => {
      const drawing = figure.querySelector<SVGSVGElement>('.close-up-stage > svg');
      const { left, right, top, bottom } = figure.getBoundingClientRect();
      const corners = [left + 4, right - 4].flatMap((x) => [top + 4, bottom - 4].map((y) => [x, y] as const));
      return {
        hiddenPixels: Math.max(0, figure.scrollHeight - figure.clientHeight - 1),
        isReadable: 14 * (drawing?.getScreenCTM()?.a ?? 1) >= 13,
        isCovered: corners.some(([x, y]) => !figure.contains(document.elementFromPoint(x, y))),
      };
    });
  await expect.poll(measure).toEqual({ hiddenPixels: 0, isReadable: true, isCovered: false });
}

/** The goal that the step's card shows. */
export const goalOf = (page: Page): Locator => page.locator('.tasks .close-up-goal');

/** The sentence below Run in the step's card, which says whether the task is done, or how the Pod ends up. */
export const verdictOf = (page: Page): Locator => page.locator('one-pod-cell:has(> .tasks) .sentence');
export const expectDone = (page: Page): Promise<void> => expect(verdictOf(page)).toContainText('✓ Done.');

/** Opens a goal of a step such as `score`, and solves it by writing the book's answer into the card. */
export async function solveGoal(page: Page, step: string, index = 0): Promise<void> {
  const card = cell(page, `steps/${step}.ts`);
  // The build puts the answers from `goalsOf` here. That function needs Vite, so Playwright can't call it.
  const help: GoalHelp[] = JSON.parse((await card.locator('.tasks').getAttribute('data-help')) ?? '');
  await openWarmUp(page);
  for (let task = 0; task <= index; task++) await card.getByRole('button', { name: 'Another task' }).click();
  await rewrite(card, () => help[index]?.solved ?? '');
  await run(card);
  await expectDone(page);
}

/** Presses "Another task" until the step's card shows the task whose ID matches. */
async function openTask(page: Page, id: RegExp): Promise<void> {
  await expect(async () => {
    const task = (await page.locator('.tasks').getAttribute('data-task')) ?? '';
    if (!id.test(task)) await page.getByRole('button', { name: 'Another task' }).click();
    expect(task).toMatch(id);
  }).toPass({ intervals: [50] });
}

export const openGoal = (page: Page, number = 1): Promise<void> => openTask(page, new RegExp(`/${number}$`));
export const openWarmUp = (page: Page): Promise<void> => openTask(page, /^warm-up$/);

const RUN_NAMES: Readonly<Record<string, string>> = {
  'first-request': 'A Service with three Pods',
  deleting: 'Your sleeping Pod',
  'coming-back': 'A Deployment with two Pods',
  rollout: 'A rollout',
  'node-dies': 'A Deployment on two nodes',
};

/** What a step's picture calls the book's run. */
export const runNameOf = (step: string): string => RUN_NAMES[step] ?? 'Your nginx';

/** On a phone, enlarges the pinned picture to reveal its controls, time slider and menu. */
export async function enlarge(page: Page): Promise<void> {
  const button = page.getByRole('button', { name: 'Enlarge the picture', expanded: false });
  if (await button.isVisible()) await button.press('Enter');
}

/** Returns the row of controls, which a phone has in the card. Shows those that the text hasn't used yet. */
async function controlsOf(closeUp: Locator): Promise<Locator> {
  const row = closeUp.locator('.close-up-controls');
  if (!(await row.isVisible())) return closeUp.page().locator('.card-controls');
  await row.evaluate((element) =>
    element
      .querySelector<HTMLElement>('button[data-upcoming], [data-upcoming] :is(button, input)')
      ?.focus({ preventScroll: true }),
  );
  return row;
}

/** Changes the first of a step's controls, and expects that to edit the card's code, and to run it. */
export async function changeAnyControl(closeUp: Locator, device: InputDevice): Promise<void> {
  const card = closeUp.page().locator('one-pod-cell:has(> .tasks)');
  const before = await codeOf(card);
  const control = (await controlsOf(closeUp))
    .locator('input[type="range"], .choice button[aria-pressed="false"], button[data-setting]')
    .first();
  const values = JSON.parse((await control.getAttribute('data-values')) ?? '[]') as Setting[];
  if (values.length === 0) await (device === 'mouse' ? control.click() : control.press('Space'));
  else await slide(control, values.at((await control.inputValue()) === '0' ? 1 : 0) as Setting, device);
  await expect.poll(() => codeOf(card)).not.toBe(before);
  await expect(closeUp).not.toHaveAttribute('aria-busy', { timeout: 2 * BOOK_RUN_TIMEOUT_MS });
  await expect(sideOf(closeUp, 'Edited')).toHaveAttribute('aria-pressed', 'true');
}

/** Gives a setting a value, and waits for the picture of the new run. */
export async function setControl(
  closeUp: Locator,
  name: string,
  value: Setting,
  device: InputDevice,
): Promise<void> {
  const press = (button: Locator): Promise<void> =>
    device === 'mouse' ? button.click() : button.press('Space');
  const controls = (await controlsOf(closeUp)).locator(`[data-setting="${name}"]`);
  const kind = await controls.first().getAttribute('class');
  if (kind === 'slider') await slide(controls.getByRole('slider'), value, device);
  else if (kind === 'choice')
    await press(controls.locator(`[data-value=${JSON.stringify(JSON.stringify(value))}]`));
  else if (!Array.isArray(value)) await press(controls.first());
  else {
    for (const each of await controls.all()) {
      const isListed = (await each.getAttribute('data-is-set')) === 'true';
      if (isListed !== value.includes(await each.getAttribute('data-item'))) await press(each);
    }
  }
  // Allow time for two runs, because a slider can request a second run during the first.
  await expect(closeUp).not.toHaveAttribute('aria-busy', { timeout: 2 * BOOK_RUN_TIMEOUT_MS });
}

export const timeSliderOf = (closeUp: Locator): Locator =>
  closeUp.getByRole('slider', { name: 'Time', exact: true });

async function slide(slider: Locator, value: Setting, device: InputDevice): Promise<void> {
  const values = JSON.parse((await slider.getAttribute('data-values')) ?? '') as Setting[];
  const index = values.findIndex((each) => JSON.stringify(each) === JSON.stringify(value));
  if (device === 'keyboard') {
    await slider.press('Home');
    for (let step = 0; step < index; step++) await slider.press('ArrowRight');
    return;
  }
  const { width = 0, height = 0 } = (await slider.boundingBox()) ?? {};
  const thumb = 16;
  await slider.click({
    position: { x: thumb / 2 + ((width - thumb) * index) / (values.length - 1), y: height / 2 },
  });
}

/** Opens the picture's menu, and presses an item. */
export async function clickPictureMenuItem(closeUp: Locator, item: string): Promise<void> {
  await enlarge(closeUp.page());
  await closeUp.getByRole('button', { name: 'Picture menu' }).click();
  await closeUp.getByRole('button', { name: item, exact: true }).click();
}

/** One button of the switch “Edited | Original”. */
export const sideOf = (within: Page | Locator, name: 'Edited' | 'Original'): Locator =>
  within.getByRole('button', { name, exact: true });
