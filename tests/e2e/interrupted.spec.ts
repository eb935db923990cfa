/** Tests programs that don't end, that print too much, or that lose the network. */

import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator } from '@playwright/test';
import { cell, outputOf, revealCard, rewrite, run, runBy, statusOf } from './cell-card.ts';
import { asReader, expect, firstVisit, missingPartsOf, test, waitForPrefetches } from './fixtures.ts';
import { quietNodes, scorePage } from './run-column.ts';
import { kubectl, lastAnswer, lineOf } from './terminal.ts';

test.use(firstVisit);

const tenMegabytes = [
  ['a table', "Array.from({ length: 100_000 }, (_, row) => ({ row, text: 'x'.repeat(90) }))"],
  [
    'an object',
    "Object.fromEntries(Array.from({ length: 100_000 }, (_, key) => ['key' + key, 'x'.repeat(90)]))",
  ],
] as const;

test('a runaway program can be stopped, and huge output is truncated', async ({ page }) => {
  await page.goto(scorePage);
  const card = cell(page, quietNodes);
  const runButton = card.getByRole('button', { name: 'Run', exact: true });

  await test.step('a long simulation says how far it has got, and can be stopped', async () => {
    await rewrite(card, () => "import { Cluster } from '#engine';\nawait new Cluster().sleep('9999h');\n");
    await runButton.click();
    await expect(card.locator('.simulated')).toHaveText(/^\d+ h simulated$/);
    await expect(card.locator('.simulated')).toBeInViewport({ ratio: 1 });
    await card.getByRole('button', { name: 'Stop', exact: true }).click();
    await expect(statusOf(card)).toHaveText('Stopped');
  });

  await test.step('another card’s run ends an endless loop', async () => {
    await rewrite(card, () => 'for (;;);');
    await runButton.click();
    await expect(statusOf(card)).toHaveText('Running…');
    await run(cell(page, 'steps/score.ts'));
    await expect(statusOf(card)).toHaveText('Stopped because you ran another program');
    await expect(outputOf(cell(page, 'steps/score.ts'))).toContainText('397');
  });

  for (const [what, value] of isSoak ? tenMegabytes : tenMegabytes.slice(0, 1))
    await test.step(`10 MB shown as ${what} is truncated, and the program continues`, async () => {
      await rewrite(
        card,
        () => `import { display } from '#engine';\ndisplay(${value});\nconsole.log('after ${what}');`,
      );
      await run(card);
      await expect(outputOf(card)).toContainText(`after ${what}`);
      expect((await outputOf(card).innerHTML()).length).toBeLessThan(2_000_000);
    });

  await test.step('10 MB of logs is truncated, with a count of the omitted messages', async () => {
    await rewrite(card, () => "for (let i = 0; i < 100; i++) console.log('x'.repeat(100_000));");
    await run(card);
    await expect(outputOf(card)).toContainText('… and 80 more messages');
  });
});

test.describe('as a reader', () => {
  test.use(asReader);

  test('the page keeps working if the network is lost after the first run', async ({
    page,
    context,
    consoleErrors,
  }) => {
    const requestedPaths: string[] = [];
    page.on('request', (request) => {
      const { protocol, pathname } = new URL(request.url());
      if (protocol !== 'blob:') requestedPaths.push(pathname);
    });
    await page.goto(scorePage);
    const card = cell(page, quietNodes);
    // Run by keyboard, because a mouse that passes over code would load the editor.
    const runByKey = (which: Locator) =>
      runBy(which, () => which.locator('[data-action="run"]').press('Enter'));
    await rewrite(card, () =>
      [
        "import { Cluster } from '#engine';",
        'const cluster = new Cluster();',
        "await cluster.kubectl('run nginx --image nginx');",
        "await cluster.kubectl('describe pod nginx');",
        "await cluster.kubectl('drain node-2');",
        'console.log(String(cluster.trace));',
      ].join('\n'),
    );
    await runByKey(card);
    const first = await outputOf(card).textContent();
    expect(
      requestedPaths.some((path) => /runtime\/\w+\/engine-drain-/.test(path)),
      'the part came over the network',
    ).toBe(true);
    await waitForPrefetches(page);
    await context.setOffline(true);

    await test.step('a second run gives the same trace, without fetching any file again', async () => {
      const before = requestedPaths.length;
      await runByKey(card);
      expect(await outputOf(card).textContent()).toBe(first);
      expect(requestedPaths.slice(before).filter((path) => requestedPaths.indexOf(path) < before)).toEqual(
        [],
      );
      expect(first).toContain('kubectl describe pod nginx');
    });

    await test.step('the terminal can use parts of the engine that no program has needed yet', async () => {
      for (const [line, answer] of [
        ['get pod nginx -o yaml', 'apiVersion: v1'],
        ['version', 'v1.36.4'],
        ['drain --help', 'Cordon a node and evict its Pods.'],
        ['get pods -w', 'RESTARTS'],
      ] as const) {
        await kubectl(page, line);
        await expect(lastAnswer(page)).toContainText(answer);
      }
      await lineOf(page).press('Control+c');
      await expect(lastAnswer(page)).toContainText('^C');
      await lineOf(page).press('Escape');
      expect(consoleErrors).toEqual([]);
    });

    await test.step('an editor that can’t be loaded says so, and its exercise still runs', async () => {
      const exercise = cell(page, 'handoff/gather.ts');
      await revealCard(exercise);
      await exercise.locator('.card .code textarea').press('Enter');
      await expect(missingPartsOf(page)).toContainText('the editor');
      await runByKey(exercise);
      await expect(statusOf(exercise)).toHaveText('Not solved yet');
      expect(consoleErrors.splice(0).filter((error) => !error.startsWith('Failed to load resource'))).toEqual(
        [],
      );
    });
  });
});
