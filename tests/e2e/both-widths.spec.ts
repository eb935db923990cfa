/** Tests suggested changes and the terminal, which readers try first, at desktop and phone widths. */
import { oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { cell, revealCard, rewrite, run } from './cell-card.ts';
import { desktop, expect, findClippedTexts, phone, test } from './fixtures.ts';
import { answerOf, kubectl, openKubectl, quietNodes, resultOf, scorePage } from './run-column.ts';
import { lastAnswer, lineOf, terminalOf } from './terminal.ts';

const withScore = (source: string, points: number): string =>
  source.replace(/score: \(pod, node\) =>[^,]*,[^\n]*/, `score: () => ${points},`);

const widths = [
  ['desktop', { viewport: desktop }],
  ['phone', { viewport: phone, hasTouch: true, isMobile: true }],
] as const;

for (const [[name, options], details] of oneThenSoak(widths, 1))
  test.describe(name, details, () => {
    test.use(options);

    test('a card’s result describes the effect of an edit', async ({ page }) => {
      await page.goto(scorePage);
      const card = cell(page, quietNodes);
      await revealCard(card);

      await test.step('the suggested change takes one click', async () => {
        await expect(
          card.getByRole('button', { name: /^\d+ more lines: .*run nginx, and show the scores$/ }),
        ).toBeVisible();
        await card.getByRole('button', { name: 'Make this change' }).click();
        await expect(answerOf(page)).toHaveText('With your change, nginx goes to node-3 instead of node-1.');
        expect(await findClippedTexts(card.locator('[data-part="code"]'))).toEqual([]);
        await expect(answerOf(page)).toBeInViewport({ ratio: 1 });
      });

      await test.step('the result reports a program without output, and the line of an invalid score', async () => {
        await rewrite(card, () => 'const answer = 42;\n');
        await run(card);
        await expect(resultOf(page)).toContainText('This program has no output.');
        await rewrite(card, (source) => withScore(source, 500));
        await run(card);
        // On a phone, the details of a failed call don't open automatically, since they'd hide the code.
        if (name === 'phone')
          await card
            .getByRole('button', { name: /→ (?:failed|500)/ })
            .first()
            .click();
        await card.locator('.opened-call').getByRole('button', { name: 'Line 5', exact: true }).click();
        const marked = card.locator('.editor .wrong', { hasText: '500' });
        await expect(marked).toHaveCount(1);
        await rewrite(card, (source) => withScore(source, 50));
        await expect(marked).toHaveCount(0);
      });
    });

    test('the terminal’s cluster survives a reload', async ({ page }) => {
      await page.goto(scorePage);
      await openKubectl(page);
      // A step's terminal has no dropdowns. Those are only in the Playground.
      await expect(terminalOf(page).locator('select')).toHaveCount(0);
      await kubectl(page, 'run web --image nginx');
      await expect(lastAnswer(page)).toHaveText('pod/web created');
      const readSavedCluster = () =>
        page.evaluate(() => sessionStorage.getItem(`one-pod.cluster:${location.pathname}`) ?? '');
      await expect.poll(readSavedCluster).toContain('run web');
      await page.reload();

      await openKubectl(page);
      const line = lineOf(page);
      await line.fill('get pod w');
      await line.press('Tab');
      await expect(line).toHaveValue('get pod web ');
      await line.press('Enter');
      await expect(lastAnswer(page)).toContainText(/web +1\/1 +Running/);
      // Wait until the commands from both visits are saved, because the next reload needs them.
      await expect.poll(readSavedCluster).toMatch(/run web.*get pod web/);

      // Break the saved program, as if an older version of the book had saved it.
      await page.addInitScript(() => {
        if (location.protocol === 'about:' || origin === 'null') return; // The sandbox's frame.
        const key = `one-pod.cluster:${location.pathname}`;
        const saved = sessionStorage.getItem(key) ?? '';
        sessionStorage.setItem(key, saved.replaceAll('new Cluster(', 'new OldCluster('));
      });
      await page.reload();
      await openKubectl(page);
      await kubectl(page, 'get pods');
      await expect(terminalOf(page)).toContainText(
        "This is a new cluster. The one you left couldn't be brought back.",
      );
      await expect(lastAnswer(page)).not.toContainText('web');
    });
  });
