/** The map on a page. tests/browser/widgets/player has its rules, and the world has tests of its own. */
import { cell, rewrite, run } from './cell-card.ts';
import { desktop, expect, layoutShift, phone, test, violations } from './fixtures.ts';
import {
  answerOf,
  button,
  goToEvent,
  kubectl,
  openMap,
  playerOf,
  podsOf,
  quietNodes,
  resultOf,
  runWithNode3,
  score,
  scrubberOf,
  wantNode3,
  wordsOf,
} from './run-column.ts';
import { lastAnswer } from './terminal.ts';

for (const size of [desktop, phone])
  test(`${size.width} px: the step’s place opens the map, which steps and plays without moving the page`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await page.goto(score);
    const where = page.getByRole('button', { name: 'Full map In the cluster: the scheduler' });
    await where.click();
    await expect(wordsOf(page)).toHaveText('The scheduler places a Pod');
    const [map, bar] = await Promise.all([
      playerOf(page).boundingBox(),
      page.locator('#terminal').boundingBox(),
    ]);
    if (size === phone) expect(map && map.y + map.height).toBeLessThanOrEqual(bar?.y ?? 0);
    await scrubberOf(page).press('End');
    await expect(wordsOf(page)).toHaveText('The kubelet reports a Pod as ready');
    const opened = await layoutShift(page);
    await scrubberOf(page).press('Home');
    await expect(podsOf(page)).toHaveCount(0);
    await scrubberOf(page).press('ArrowRight');
    await expect(wordsOf(page)).toHaveText('kubectl creates a Pod');
    await button(page, 'Play').click();
    await expect(wordsOf(page)).toHaveText('The scheduler places a Pod');
    await button(page, 'Pause').click();
    await expect(page.locator('#terminal .moment')).toContainText('a new run starts from here');
    expect((await layoutShift(page)) - opened).toBeLessThan(0.01);
    await button(page, 'Close').click();
    await expect(playerOf(page)).toHaveCount(0);
    await expect(where).toBeFocused();
  });

test('with and without the change: the map, the result, and kubectl switch together', async ({ page }) => {
  await page.goto(score);
  await runWithNode3(page);
  await openMap(page);
  await expect(podsOf(page, 'node-3')).toHaveCount(1);
  await button(page, 'Without it').click();
  await expect(podsOf(page, 'node-1')).toHaveCount(1);
  await expect(answerOf(page)).toHaveText('Without your change, nginx goes to node-1 instead of node-3.');
  await expect(await kubectl(page, 'get pods -o wide')).toContainText(/Running.*node-1/);
  await expect(await kubectl(page, 'delete pod nginx')).toContainText('only for comparing');
  await button(page, 'Close').click();
  await expect(answerOf(page)).toContainText('node-3 instead of node-1');
});

test('a program that never ran leaves the last run on the map, and one whose Pod is stuck is shown', async ({
  page,
}) => {
  await page.goto(score);
  const card = await runWithNode3(page);
  await openMap(page);
  await rewrite(card, (source) => source.replace('new Cluster(', 'new Clusterr('));
  await run(card);
  await expect(resultOf(page)).toContainText('Clusterr');
  await expect(podsOf(page, 'node-3')).toHaveCount(1);
  await rewrite(cell(page, quietNodes), (source) => wantNode3(source).replace('? 100 : 0', '? 500 : 0'));
  await run(card);
  await expect(playerOf(page)).toContainText('1 without a node');
});

test('the epilogue’s map shows the whole run, and commands go to its moment', async ({ page }) => {
  await page.goto('6-epilogue/');
  await scrubberOf(page).press('Home');
  await expect(page.locator('#terminal .moment')).toContainText('Nothing has happened yet');
  await kubectl(page, 'get pods');
  await expect(lastAnswer(page)).toHaveText('No resources found in default namespace.');
  await page.getByRole('button', { name: 'Back to now' }).click();
  await expect(podsOf(page, 'node-1')).toHaveCount(1);
});

test('with two etcd members stopped from the terminal, a read fails', async ({ page }) => {
  await page.goto('2-gate/etcd-and-raft/');
  await run(cell(page, 'steps/etcd-and-raft.ts'));
  await kubectl(page, 'ssh etcd-3 systemctl stop etcd\nssh etcd-2 systemctl stop etcd\nkubectl get pods');
  await expect(lastAnswer(page)).toContainText('Timeout');
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the epilogue has a picture of the cluster', async ({ page }) => {
    await page.goto('6-epilogue/');
    await expect(page.getByRole('img', { name: /^The cluster.* Ready: 1/ })).toBeVisible();
  });
});

for (const [colorScheme, size] of [
  ['light', desktop],
  ['dark', phone],
] as const)
  test(`axe finds nothing on the map: ${colorScheme}, ${size.width} px`, async ({ page }) => {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await page.setViewportSize(size);
    await page.goto(score);
    await runWithNode3(page);
    await openMap(page);
    await goToEvent(page, 'node.selected');
    expect(await violations(page, { part: 'one-pod-column' })).toEqual([]);
  });
