/**
 * Tests the map that replays a run on the whole cluster. Its unit tests are in tests/browser/widgets/player.
 */
import type { Page } from '@playwright/test';
import { rewrite, run } from './cell-card.ts';
import { desktop, expect, findAxeViolations, layoutShift, phone, test } from './fixtures.ts';
import {
  answerOf,
  goToEvent,
  kubectl,
  mapButton,
  mapCaptionOf,
  openMap,
  playerOf,
  podsOf,
  preferNode3,
  runWithNode3,
  scorePage,
  scrubberOf,
} from './run-column.ts';
import { lastAnswer, logOf, statusOf } from './terminal.ts';

const hasMapLoaded = (page: Page): Promise<boolean> =>
  page.evaluate(() =>
    performance.getEntriesByType('resource').some(({ name }) => /\/show-player\.[\w-]+\.js/.test(name)),
  );

async function expectMapToPlay(page: Page): Promise<void> {
  const fullMapButton = page.getByRole('button', { name: 'Full map In the cluster: the scheduler' });
  await fullMapButton.click();
  await expect(mapCaptionOf(page)).toHaveText('The scheduler places a Pod');
  await scrubberOf(page).press('End');
  await expect(mapCaptionOf(page)).toHaveText('The kubelet reports a Pod as ready');
  const opened = await layoutShift(page);
  await scrubberOf(page).press('Home');
  await expect(podsOf(page)).toHaveCount(0);
  await scrubberOf(page).press('ArrowRight');
  await expect(mapCaptionOf(page)).toHaveText('kubectl creates a Pod');
  await mapButton(page, 'Play').click();
  // This caption only stays for two seconds, so check in every frame.
  await page.waitForFunction(() => {
    const caption = document.querySelector('one-pod-column .player .player-words')?.textContent;
    return caption?.replaceAll(/\s+/g, ' ').trim() === 'The scheduler places a Pod';
  });
  await mapButton(page, 'Pause').click();
  await expect(page.locator('#terminal .moment')).toContainText('a new run starts from here');
  expect((await layoutShift(page)) - opened).toBeLessThan(0.01);
  await mapButton(page, 'Close').click();
  await expect(playerOf(page)).toHaveCount(0);
  await expect(fullMapButton).toBeFocused();
}

test('on a phone, the map steps and plays without moving the page', { tag: '@soak' }, async ({ page }) => {
  await page.setViewportSize(phone);
  await page.goto(scorePage);
  await expectMapToPlay(page);
});

test('the map replays a step’s run, and commands run at the map’s moment', async ({ page }) => {
  await page.setViewportSize(desktop);
  await page.goto(scorePage);
  await test.step('“Full map” opens the map, which steps and plays without moving the page', () =>
    expectMapToPlay(page));

  const scrubber = scrubberOf(page);
  const banner = page.locator('#terminal .moment');
  await openMap(page);

  await test.step('a read-only command sees the cluster as it was at the map’s moment', async () => {
    await scrubber.press('Home');
    await expect(banner).toContainText('a new run starts from here');
    await kubectl(page, 'get pods');
    await expect(lastAnswer(page)).toHaveText('No resources found in default namespace.');
    await banner.getByRole('button', { name: 'Back to now' }).click();
    await expect(banner).toBeHidden();
  });

  await test.step('a command that changes the cluster forks the run, even in the middle of the program', async () => {
    await goToEvent(page, 'request.sent');
    await kubectl(page, 'run first --image nginx');
    await expect(lastAnswer(page)).toHaveText('pod/first created');
    await expect(logOf(page)).toContainText(/On the cluster of .+, changed at .+:/);
    await page.getByRole('button', { name: 'Turn this into a program' }).click();
    await expect(statusOf(page)).toContainText('You went back to a moment while a command was running');
    await mapButton(page, 'Details').click();
  });

  await test.step('a fork keeps the commands before the moment, and drops those after it', async () => {
    await kubectl(page, 'sleep 60s\nrun late --image nginx');
    await expect(lastAnswer(page)).toHaveText('pod/late created');

    // The map's timeline starts just before the last command, when the Pod `late` doesn't exist yet.
    await scrubber.press('Home');
    await expect(banner).toContainText('The cluster before your command');
    await kubectl(page, 'run other --image nginx');
    await expect(lastAnswer(page)).toHaveText('pod/other created');
    await expect(banner).toBeHidden();
    await kubectl(page, 'sleep 5s\nget pods');
    await expect(lastAnswer(page)).toContainText(/other +1\/1 +Running/);
    await expect(lastAnswer(page)).toContainText(/first +1\/1 +Running/);
    await expect(lastAnswer(page)).not.toContainText('late');
    await expect(page.locator('.player [data-pod="default/other"]')).toBeVisible();
  });
});

test('the cluster map shows the run of a reader’s edited program', async ({ page }) => {
  await page.setViewportSize(desktop);
  await page.goto(scorePage);
  const card = await runWithNode3(page);

  await test.step('the map’s script only loads when the map is opened', async () => {
    await expect(playerOf(page)).toBeHidden();
    expect(await hasMapLoaded(page)).toBe(false);
    await openMap(page);
    expect(await hasMapLoaded(page)).toBe(true);
    await expect(scrubberOf(page)).toBeInViewport({ ratio: 1 });
  });

  await test.step('“Original” switches the map, the result and kubectl together', async () => {
    await expect(podsOf(page, 'node-3')).toHaveCount(1);
    await mapButton(page, 'Original').click();
    await expect(podsOf(page, 'node-1')).toHaveCount(1);
    await expect(answerOf(page)).toHaveText('Without your change, nginx goes to node-1 instead of node-3.');
    await expect(await kubectl(page, 'get pods -o wide')).toContainText(/Running.*node-1/);
    await mapButton(page, 'Close').click();
    await expect(answerOf(page)).toContainText('node-3 instead of node-1');
    await expect(page.getByRole('button', { name: 'Picture menu' })).toBeFocused();
  });

  await test.step('the map has no axe violations', async () => {
    await openMap(page);
    await goToEvent(page, 'node.selected');
    expect(await findAxeViolations(page, { part: 'one-pod-column' })).toEqual([]);
    await mapButton(page, 'Details').click();
    await scrubberOf(page).press('End');
  });

  await test.step('the map shows a run whose Pod is stuck', async () => {
    await rewrite(card, (source) => preferNode3(source).replace('? 100 : 0', '? 500 : 0'));
    await run(card);
    await expect(playerOf(page)).toContainText('1 without a node');
  });
});

test('the epilogue’s map shows the whole run, and commands run at the selected moment', async ({ page }) => {
  await page.goto('6-epilogue/');
  await scrubberOf(page).press('Home');
  await expect(page.locator('#terminal .moment')).toContainText('Nothing has happened yet');
  await kubectl(page, 'get pods');
  await expect(lastAnswer(page)).toHaveText('No resources found in default namespace.');
  await page.getByRole('button', { name: 'Back to now' }).click();
  await expect(podsOf(page, 'node-1')).toHaveCount(1);
});

test('the map has no axe violations on a phone in dark mode', { tag: '@soak' }, async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize(phone);
  await page.goto(scorePage);
  await runWithNode3(page);
  await openMap(page);
  await goToEvent(page, 'node.selected');
  expect(await findAxeViolations(page, { part: 'one-pod-column' })).toEqual([]);
});
