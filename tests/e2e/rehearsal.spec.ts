import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { app, object, overlays } from '../explain/rehearsal/manifests.ts';
import { expect, test, violations } from './fixtures.ts';

test('the first example shows its stuck rollout, and a fix that finishes it', async ({ page }) => {
  test.slow();
  await page.goto('rehearsal/');
  const rollout = page.locator('[data-event="rollout"]');
  await expect(rollout).toContainText('The rollout never finishes.', { timeout: 60_000 });
  await expect(rollout).toHaveAttribute('aria-pressed', 'true');
  await page.getByRole('button', { name: 'Try this fix' }).click({ timeout: 90_000 });
  await expect(rollout).toHaveAttribute('data-ending', 'loses-requests', { timeout: 60_000 });
  expect(await violations(page)).toEqual([]);
  await page.reload();
  await page.getByRole('button', { name: 'Your own YAML' }).click();
  await expect(page.getByRole('textbox')).toHaveValue(/maxSurge: 0.*# Never two on one node/s);
});

test('on a phone, an overlay is built, and its fix brings the verdict into view', async ({ page }, info) => {
  test.slow();
  for (const [name, text] of Object.entries(overlays)) {
    mkdirSync(dirname(info.outputPath('shop', name)), { recursive: true });
    // A budget only gets a fix if it covers more than one Pod.
    writeFileSync(info.outputPath('shop', name), text.replace(/(replicas|minAvailable): 1/, '$1: 2'));
  }
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('rehearsal/');
  await page.getByRole('button', { name: 'Your own YAML' }).click();
  await page.getByLabel('Choose a folder').setInputFiles(info.outputPath('shop'));
  await page.getByRole('button', { name: 'shop/prod' }).click({ timeout: 60_000 });
  await expect(page.getByRole('textbox')).toHaveValue(/name: prod-web/, { timeout: 60_000 });
  await page.getByRole('button', { name: 'Rehearse it' }).click();
  await expect(page.locator('.workload')).toContainText('prod-web', { timeout: 60_000 });
  const drain = page.locator('[data-event="drain"]');
  await expect(drain).toHaveAttribute('data-ending', 'blocked', { timeout: 60_000 });
  await page.getByRole('button', { name: 'Try this fix' }).click({ timeout: 90_000 });
  await expect(drain).toHaveAttribute('data-ending', 'ok', { timeout: 60_000 });
  await expect(drain).toBeInViewport({ ratio: 0.9 });
  await expect(drain).toBeFocused();
});

test('a removed API fails, and placeholders don’t', async ({ page }) => {
  test.slow();
  const manifest = app({ spec: { replicas: '$REPLICAS' }, container: { image: 'shop:$TAG' } });
  await page.goto('rehearsal/');
  await page.getByRole('button', { name: 'Your own YAML' }).click();
  await page.getByRole('textbox').fill(manifest + object('extensions/v1beta1', 'Ingress', {}));
  await page.getByRole('button', { name: 'Rehearse it' }).click();
  await expect(page.getByText(/apply the Ingress/)).toBeVisible({ timeout: 60_000 });
  await page.getByRole('button', { name: 'Your own YAML' }).click();
  await page.getByRole('textbox').fill(manifest);
  await page.getByRole('button', { name: 'Rehearse it' }).click();
  await expect(page.locator('[data-event="start"]')).toContainText('Both Pods are ready', {
    timeout: 60_000,
  });
});
