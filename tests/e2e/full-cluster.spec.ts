/** Tests how a chapter's card gets its answer from the full cluster, and opens that run. */
import type { Page } from '@playwright/test';
import { expect, firstVisit, test } from './fixtures.ts';

test.use({ ...firstVisit, serviceWorkers: 'block' });

async function type(page: Page, line: string): Promise<void> {
  await page.getByLabel('kubectl command').fill(line);
  await page.keyboard.press('Enter');
}

test('a card says what happens on the full cluster, and opens that run', async ({ page, consoleErrors }) => {
  const note = page.locator('.full-cluster-note');
  const card = page.locator('one-pod-cell[data-chapter]');
  const engine = /engine-sent-empty-|\/on-demand\.js/;
  await page.route(engine, (route) => route.abort());
  await page.goto('3-handoff/#try-it');
  await type(page, 'kubectl run web --image nginx');
  await expect(page.locator('#log')).toContainText('pod/web created');
  await expect(note).toBeHidden();

  await test.step('without the download, it says what’s left out', async () => {
    await type(page, 'kubectl run nginx-1.29 --image nginx:1.29');
    await expect(note).toContainText(/can.t tell what Kubernetes would do.*Couldn’t load/);
    await page.unroute(engine);
  });

  await expect(note).toContainText('must not contain dots');
  consoleErrors.length = 0;
  await expect(card.locator('[data-action="run"]')).toBeInViewport();
  await note.getByRole('button', { name: 'Open this run on the full cluster' }).click();
  await expect(page.getByRole('region', { name: 'Result' })).toContainText('nginx-1.29 is rejected');
  await expect(page.locator('#run-map [data-node] [data-pod]')).toHaveCount(3);
  await page.goBack();
  await expect(note).toBeInViewport();

  await test.step('a command that the compact cluster lacks goes along', async () => {
    await type(page, 'kubectl logs web');
    await page.getByRole('button', { name: 'Try it on the full cluster' }).click();
    await expect(page.locator('#terminal textarea')).toHaveValue('kubectl logs web');
    await expect(page.locator('#terminal textarea')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.locator('#terminal')).toContainText('docker-entrypoint');
  });
});
