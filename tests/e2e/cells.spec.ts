/** Tests the output and errors that a card shows after a run. runtime-contract.ts covers more errors. */
import { cell, outputOf, pageOf, retype, rewrite, run, runBy, statusOf } from './cell-card.ts';
import { closeUpOf, liveCloseUp } from './close-up-controls.ts';
import { expect, firstVisit, layoutShift, setRunLimit, test } from './fixtures.ts';
import { answerOf, goToEvent, mapButton, openMap, quietNodes, resultOf, scorePage } from './run-column.ts';
import { kubectl } from './terminal.ts';

test.use(firstVisit);

test('a card shows its program’s output or its error, and stops an endless loop', async ({ page }) => {
  const scripts: string[] = [];
  page.on('response', (response) => {
    if (response.url().endsWith('.js')) scripts.push(response.url());
  });
  await page.goto(scorePage);
  const card = cell(page, 'steps/score.ts');
  const prerendered = await outputOf(card).textContent();
  expect(prerendered).toContain('397');

  await test.step('the cards load without moving the text', async () => {
    await card.scrollIntoViewIfNeeded();
    await page.keyboard.press('Shift');
    // Not 'networkidle': once the page has this frame, Playwright sometimes waits for that forever.
    await expect(page.locator('iframe[title="Where programs run"]')).toBeAttached();
    await liveCloseUp(page);
    expect(await layoutShift(page)).toBeLessThan(0.01);
  });

  await test.step('Run gives the prerendered output, without moving the button or loading an editor', async () => {
    const button = card.getByRole('button', { name: 'Run', exact: true });
    const placeInText = () => button.evaluate((element) => element.getBoundingClientRect().top + scrollY);
    const before = await placeInText();
    await run(card);
    await expect(outputOf(card)).toBeVisible();
    expect(await outputOf(card).textContent()).toBe(prerendered);
    await expect(statusOf(card)).toHaveText('Ran');
    await expect(card.locator('.calls')).toBeHidden();
    expect(scripts.filter((url) => /monaco|codemirror/i.test(url))).toEqual([]);
    expect(await placeInText()).toBe(before);
  });

  const edited = cell(page, quietNodes);
  for (const [name, body, message, line] of [
    ['a syntax error', '1 +* 2', /SyntaxError/, 6],
    ['a promise that never settles', 'new Promise(() => {})', /PreferQuietNodes: .*never settles/s, 5],
  ] as const)
    await test.step(`the error for ${name} links to its line`, async () => {
      await rewrite(edited, (source) => source.replace(/Math\.max\(.*\)/, body));
      await run(edited);
      await expect(outputOf(edited)).toContainText(message);
      await expect(edited.getByRole('button', { name: `Line ${line}`, exact: true }).first()).toBeVisible();
    });

  const closeUp = await closeUpOf(page);

  await test.step('an endless loop is stopped after five seconds, and the card names the plugin', async () => {
    await setRunLimit(page, 'readers');
    await retype(card, (source) => source.replace('return node', 'for (;;); return node'));
    await expect(statusOf(card)).toHaveText('Took too long');
    await expect(outputOf(card)).toContainText('Stopped after 5 s: Yours');
    await expect(closeUp).toContainText('Your program took too long.');
  });

  await test.step('“Give it 30 s” extends the time limit, and the editor still works during the run', async () => {
    // With a 1 ms limit, a program can only finish if the button really extends the time.
    await setRunLimit(page, 1);
    await closeUp.getByRole('button', { name: 'Give it 30 s' }).click();
    await expect(statusOf(card)).toHaveText('Running…');
    await retype(card, (source) => source.replace('100 : 0', '100 : 3 + 4'));
    await expect(card.locator('.calls')).toContainText('node-2 → 7');
    await expect(closeUp).not.toContainText('too long');
  });
});

test('a card shows the errors and effects of an edited admission hook', async ({ page }) => {
  await page.goto(pageOf('gate/add-team.ts'));
  const card = cell(page, 'gate/add-team.ts');

  await test.step('a hook that throws is shown at its line, with the API server’s answer', async () => {
    await rewrite(card, (source) =>
      source
        .replace("'web';", "'web'; throw new Error('not on a Friday');")
        .replace(/(await cluster\.kubectl\(.*\));[\s\S]*/, 'display(($1).stderr);'),
    );
    await run(card);
    await expect(outputOf(card)).toContainText('not on a Friday');
    await expect(outputOf(card)).toContainText('failed calling webhook "add-team.example.com"');
    await expect(page.getByRole('button', { name: /^Line \d+$/ }).first()).toBeVisible();
    await expect(page.getByRole('region', { name: 'Opened call' })).toBeVisible();
  });

  await test.step('the next run has no error, and separates the reader’s change from those of built-in plugins', async () => {
    await rewrite(card, (source) => source.replace("'web'", "'data'"));
    await run(card);
    await expect(page.getByRole('region', { name: 'Opened call' })).toBeHidden();
    await expect(statusOf(card)).toHaveText('Ran with your change');
    await expect(answerOf(page)).toHaveText(
      'With your change, nginx has the label team=data instead of team=web.',
    );
    await expect(outputOf(card)).toContainText('metadata.labels.team: data');
    await expect(resultOf(page).getByText('7 changes by built-in plugins')).toBeVisible();
  });

  await test.step('“Run your change from here” applies the edit only after the selected event of the original run', async () => {
    await openMap(page);
    for (const side of ['Original', 'Edited', 'Original']) {
      await mapButton(page, side).click();
      await expect(mapButton(page, side)).toHaveAttribute('aria-pressed', 'true');
    }
    // At this event the webhook has already run, so the edit should have no effect.
    await goToEvent(page, 'etcd.put');
    await runBy(card, () => mapButton(page, 'Run your change from here').click());
    await expect(statusOf(card)).toContainText('Ran with your change from event');
    await expect(outputOf(card)).toContainText('team: web');
  });
});

test('the picture, the terminal and a failed run recover by themselves once the network is back', async ({
  page,
  consoleErrors,
}) => {
  await page.route(/\/runtime\/|_astro\/(connect-close-up|terminal-view)\./, (route) => route.abort());
  await page.goto('2-gate/mutating-admission/');
  const card = cell(page, 'steps/mutating-admission.ts');
  await card.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(outputOf(card).getByRole('button', { name: 'Try again' })).toBeVisible();
  await expect(page.locator('.lesson')).toHaveAttribute('data-failed');
  await page.unrouteAll();
  await expect(outputOf(card)).toContainText('pod/nginx created');
  await expect(page.locator('one-pod-close-up')).toHaveAttribute('data-ready');
  await expect(await kubectl(page, 'get nodes')).toContainText('node-1');
  consoleErrors.length = 0;
});
