/**
 * Tests the scheduling workbench, which compares two schedulers over 30 simulated "busy days": picking a day,
 * and pasting the reader's cluster.
 */

import { readFileSync } from 'node:fs';
import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { cloudExport } from '../engine/workbench/comparison/clusters.ts';
import { clickTool, codeOf, rewrite } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { chooseStarter, openMoreFile, openOptions, openWorkbench } from './workbench.ts';

const dropFile = (card: Locator, yaml: string): Promise<void> =>
  card.getByRole('tablist').evaluate((element, text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'export.yaml'));
    element.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
  }, yaml);

test('the Score workbench keeps the selected day after an edit, and opens Pod details by keyboard', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const { card, closeUp, headline } = await openWorkbench(page, 'score');
  await test.step('on a phone, the headline, the goal and Run stay in view on both tabs', async () => {
    await closeUp.getByRole('button', { name: 'Pack tightly' }).click();
    await expect.poll(() => codeOf(card)).toContain('const share');
    await page.getByRole('button', { name: 'Result' }).click();
    await closeUp.getByText('days meet the goal').scrollIntoViewIfNeeded();
    for (const tab of ['Result', 'Code']) {
      await page.getByRole('button', { name: tab, exact: true }).click();
      await expect(headline).toBeInViewport({ ratio: 0.99 });
      await expect(closeUp.locator('.close-up-goal')).toBeInViewport({ ratio: 0.99 });
      await expect(card.getByRole('button', { name: 'Run', exact: true })).toBeInViewport({ ratio: 0.99 });
    }
    await expect(card.locator('.code')).toBeInViewport();
  });

  await page.setViewportSize({ width: 1280, height: 720 });
  await expect(closeUp).toContainText('Day 4 shows the biggest gain');
  const hint = closeUp.locator('.close-up-goal small');
  await expect(hint).toContainText('meet the goal');
  const figure = closeUp.getByRole('button', { name: 'All metrics' });
  await figure.press('Enter');
  await closeUp.getByText('Pods that don’t fit').click();
  await expect(closeUp.getByText('Insufficient cpu')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(figure).toBeFocused();
  // Force the click, because the slider covers the day marks.
  await closeUp.locator('.day-marks i').nth(5).click({ force: true });
  await page.keyboard.press('ArrowRight');
  await expect(closeUp).toContainText('Day 7:');
  await chooseStarter(page, 'Prefer cheap nodes');
  await expect(closeUp).toContainText('Day 7: it costs');
  await expect(card.locator('.starter-menu [aria-current="true"]')).toContainText('Prefer cheap nodes');
  await test.step('the hint only says how far the goal is if the plugin heads for it', async () => {
    await expect(closeUp).not.toHaveAttribute('aria-busy');
    await expect(hint).toHaveCount(0);
    await closeUp.getByRole('button', { name: 'Next goal' }).click();
    await expect(hint).toContainText('the goal');
  });
  await openOptions(page);
  await closeUp.getByRole('button', { name: 'Draw memory' }).click();
  await expect(closeUp).toContainText('a node’s memory');
  const pod = closeUp.getByRole('button', { name: /^web-1:/ });
  await pod.press('Enter');
  await expect(closeUp.getByRole('button', { name: 'All Pods' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(pod).toBeFocused();
  await expect(closeUp).toContainText('Day 7:');
  await pod.press('Enter');
  await card.getByRole('button', { name: 'Calls and logs' }).click();
  await expect(page.locator('.opened-call h2')).toContainText('for web-1.');

  if (isSoak)
    await test.step('#contest adds up the edited plugin’s bills', async () => {
      await page.goto('workbench/score/#contest');
      await page.reload();
      const bills = page.getByRole('region', { name: 'Your bills' });
      await expect(bills.getByRole('heading')).toHaveText('Your three bills add up to $96.77', {
        timeout: 150_000,
      });
    });
});

// contest.spec.ts waits for the other two bills and the sum.
test('#contest shows the contest’s bills, even outside a class', async ({ page }) => {
  await page.goto('workbench/score/#contest');
  await expect(page.getByRole('region', { name: 'Your bills' }).getByRole('button')).toHaveText([
    'First cluster $42.40',
    /^Memory runs out/,
    /^One cheap zone/,
  ]);
});

test('the Score workbench strips private data from a pasted cluster, limits its size, and can stop its run', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const { card, closeUp } = await openWorkbench(page, 'score');
  await rewrite(card, (text) => text.replace('node.name === favorite', 'node.pods.length > 3'));
  await dropFile(card, cloudExport(201, 0));
  await expect(card).toContainText('up to 200 nodes');
  await openMoreFile(page, 'cluster.yaml');
  await card.locator('.line', { hasText: 'name: node-1' }).click();
  await page.evaluate((text) => navigator.clipboard.writeText(text), cloudExport(60, 900));
  await page.keyboard.press('ControlOrMeta+v');
  await expect(card).toContainText('your 60 nodes and 900 Pods');
  await expect(closeUp.locator('[data-node]')).toHaveCount(120);
  await closeUp.getByRole('button', { name: 'Stop', exact: true }).click();
  await expect(closeUp).not.toHaveAttribute('aria-busy');
  await expect(closeUp.locator('[data-node]')).toHaveCount(120);
  await expect(closeUp.locator('[data-days="30"]')).toHaveCount(0);
  const history = await card.evaluate(({ cell }: CellElement) => JSON.stringify(cell.draft.history.value));
  expect(history).toContain('checkout');
  expect(history).not.toContain('private');
});

test('a pasted Deployment isn’t trimmed, and “Copy link” asks first and can leave it out', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const { card, closeUp } = await openWorkbench(page, 'score');
  await openMoreFile(page, 'cluster.yaml');
  await card.locator('.line', { hasText: 'name: node-1' }).click();
  await expect(card.locator('.cm-content')).toBeFocused();
  await page.keyboard.press('ControlOrMeta+Home');
  const deployment = readFileSync('tests/explain/sharing/deployment-with-env.yaml', 'utf8');
  await page.evaluate((text) => navigator.clipboard.writeText(text), `${deployment}---\n`);
  await page.keyboard.press('ControlOrMeta+v');
  await expect(closeUp).toContainText(/the same (?!20 )\d+ Pods on six nodes/);
  const text = await card.evaluate(({ cell }: CellElement) => cell.text.value);
  expect(text).toContain(`cluster.yaml\n${deployment}`);
  const question = page.getByRole('dialog', { name: 'Put your changes in a link?' });
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await clickTool(card, 'Copy link');
  await expect(question).toContainText(/cluster.yaml\s*74 new lines, with 1 object/);
  await expect(question.getByText('value: CANARY_ENV')).toBeInViewport();
  await page.keyboard.press('Escape');
  await expect(card).toContainText('Nothing was copied');
  expect(await copied()).not.toContain('#v1.');
  await card.getByRole('button', { name: 'Copy link' }).click();
  await question.getByRole('checkbox', { name: 'Leave out cluster.yaml' }).check();
  await question.getByRole('button', { name: 'Copy link' }).click();
  await expect.poll(copied).toContain('#v1.');
  await page.goto(await copied());
  await expect(card).toContainText('It leaves out the sender’s cluster.yaml');
  expect(await card.evaluate(({ cell }: CellElement) => cell.text.value)).not.toContain('CANARY');
});
