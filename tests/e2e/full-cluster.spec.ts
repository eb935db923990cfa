/** Tests how a chapter's card gets its result from the full cluster. */
import type { Page } from '@playwright/test';
import { rewrite } from './cell-card.ts';
import { expect, test } from './fixtures.ts';

const SELECT_DISK = "if (pod.metadata.name === 'redis') pod.spec.nodeSelector = { disk: 'hdd' };";

async function type(page: Page, line: string): Promise<void> {
  await page.getByLabel('kubectl command').fill(line);
  await page.keyboard.press('Enter');
}

test('the full cluster’s run is the result if it differs', async ({ page }) => {
  const [picture, log] = [page.locator('#picture'), page.locator('#log')];
  const card = page.locator('one-pod-cell[data-chapter]');
  const caption = picture.locator('.close-up-caption');
  await page.goto('3-handoff/#try-it');
  await card.getByRole('tab', { name: 'admission.ts' }).click();
  await rewrite(card, (code) => code.replace(/function mutate.*/, `$& ${SELECT_DISK}`));
  await card.locator('[data-action="run"]').click();
  await expect(caption).toContainText(/redis.*node-3/);
  await expect(picture.locator('[data-node="node-3"] [data-pod="default/redis"]')).toBeVisible();
  await expect(log.getByText('binds redis to node-3')).toBeInViewport();
  await expect(picture.getByRole('button', { name: 'On the full cluster', pressed: true })).toBeVisible();
  await picture.getByRole('button', { name: 'Compact' }).click();
  await expect(caption).toContainText('isn’t what Kubernetes does');
  await expect(picture.getByRole('button', { name: 'Compact' })).toBeFocused();
  await card.getByRole('button', { name: 'Reset tab' }).click();
  await expect(picture.locator('.world')).toBeHidden();

  await test.step('a command that the compact cluster lacks goes along', async () => {
    await type(page, 'kubectl run web --image nginx');
    await expect(log).toContainText('pod/web created');
    await type(page, 'kubectl logs web');
    await page.getByRole('button', { name: 'Try it on the full cluster' }).click();
    await expect(page.locator('#terminal textarea')).toHaveValue('kubectl logs web');
    await expect(page.locator('#terminal textarea')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.locator('#terminal')).toContainText('docker-entrypoint');
  });
});
