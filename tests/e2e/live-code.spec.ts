/** An instructor presents a chapter's live code and its experiment, without a class server. */
import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { openEditor } from './cell-card.ts';
import { jumpToRow } from './class-view.ts';
import { expect, test } from './fixtures.ts';

test('the projector shows one function in large type, and follows the instructor’s edits', async ({
  page: presenter,
}) => {
  test.slow();
  await presenter.goto('class/');
  const projector = await presenter.context().newPage();
  await projector.setViewportSize({ width: 1280, height: 720 });
  await projector.goto(new URL('../projector/', presenter.url()).href);
  const projected = projector.frameLocator('.slide-code').locator('one-pod-cell[data-projected]');
  const lines = projected.locator('code > .line');
  const pageDownTo = async (label: string): Promise<void> => {
    const isNext = () => presenter.getByRole('button', { name: `Next: ${label}` }).isVisible();
    while (!(await isNext())) await presenter.keyboard.press('PageDown');
    await presenter.keyboard.press('PageDown');
  };

  await test.step('each function fits, at 24 px', async () => {
    if (!isSoak) await jumpToRow(presenter, 'The scheduler');
    for (const name of [...(isSoak ? ['run', 'mutate', 'validate'] : []), 'filter', 'score']) {
      await pageDownTo(`The code of ${name}`);
      await expect(lines.filter({ hasText: 'export' })).toHaveText([new RegExp(`function ${name}\\(`)]);
      for (const line of [lines.first(), lines.last()]) await expect(line).toBeInViewport({ ratio: 0.9 });
      await expect(lines.first()).toHaveCSS('font-size', '24px');
    }
  });

  await test.step('the projector follows the cursor and the scrolling, and Escape closes the dialog', async () => {
    await presenter.getByRole('button', { name: 'Edit the code here' }).click();
    const edited = presenter.frameLocator('.slide-code').locator('one-pod-cell[data-projected]');
    await expect(edited.locator('.fold')).toBeVisible();
    // A key that misses the editor mustn't change the projector's slide, or blank it.
    for (const key of ['ArrowLeft', 'b']) await edited.locator('[data-action="run"]').press(key);
    await openEditor(edited);
    await presenter.keyboard.press('ControlOrMeta+End');
    await presenter.keyboard.insertText(`${'\n'.repeat(30)}// far below`);
    await presenter.keyboard.press('End');
    await expect(lines.last()).toHaveText('// far below');
    await expect(lines.last()).toBeInViewport();
    await expect(projector.locator('.projector-blank')).toHaveCount(0);
    await expect(presenter.getByRole('button', { name: 'Next: The code of schedule' })).toBeAttached();
    await edited.locator('.editor').hover();
    await presenter.mouse.wheel(0, -2000);
    await expect(lines.first()).toBeInViewport();
    await presenter.keyboard.press('Escape');
    await expect(presenter.getByRole('dialog')).toBeHidden();
    // The next function is in the same frame, which keeps the edit.
    await pageDownTo('The code of schedule');
    await expect(lines.nth(1)).toContainText('function schedule');
    await expect(projected).toContainText('// far below');
  });

  await test.step('the room sees no buttons or key hints, and only whole lines of the log', async () => {
    const frame = projector.frameLocator('.slide-code');
    await expect(frame.locator('.projector-bar')).toHaveText('The scheduler');
    await expect(projected.locator('.run')).toHaveCSS('opacity', '0');
    const findCutLines = (log: HTMLElement): string[] =>
      [...log.querySelectorAll('pre > *, .write')].flatMap((part) =>
        [...part.getClientRects()].flatMap(({ x, top, bottom }) => {
          const isShown = (y: number): boolean => log.contains(document.elementFromPoint(x + 2, y));
          return isShown(top + 3) === isShown(bottom - 3) ? [] : part.textContent;
        }),
      );
    for (const height of [700, 710, 720]) {
      await projector.setViewportSize({ width: 1280, height });
      await expect.poll(() => frame.locator('.chapter-log').evaluate(findCutLines)).toEqual([]);
    }
  });

  await test.step('an edit survives Next, Back and a reload of both windows, until Reset', async () => {
    await presenter.keyboard.press('PageDown');
    await expect(projector.locator('.slide-code')).toHaveCount(0);
    await presenter.keyboard.press('PageUp');
    await expect(projected).toContainText('// far below');
    await Promise.all([presenter.reload(), projector.reload()]);
    await expect(projected).toContainText('// far below');
    await expect(projected).toContainText('Ran');
    await projected.getByRole('button', { name: 'Reset' }).click();
    await expect(projected.locator('.run')).toHaveCSS('opacity', '1');
    await expect(projected).not.toContainText('// far below');
  });

  await test.step('Next and either window move an experiment’s slider', async () => {
    await jumpToRow(presenter, 'Rush hour');
    await pageDownTo('Move the slider to 2');
    await expect(projector.locator('.slide')).toContainText('After 2 web Pods');
    await projector.getByRole('slider').press('End');
    await expect(projector.locator('.slide')).toContainText('redis is left waiting');
    await expect(presenter.locator('.moment-column > .experiment-slider input')).toHaveValue('10');
    await jumpToRow(presenter, 'The kubelets’ break');
    await pageDownTo('Move the slider to 2');
    await expect(projector.locator('.change-tiles [data-fate="lost"]')).toHaveText('delete docs lost');
  });
});
