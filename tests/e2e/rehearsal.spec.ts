import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { WITHOUT_MANIFEST } from '../../src/browser/state/saved-work/rehearsed-manifest.ts';
import { app, object, overlays } from '../extras/rehearsal/core/manifests.ts';
import { expect, findAxeViolations, test } from './fixtures.ts';

test('the rehearsal page shows its example’s stuck rollout, and reports a manifest that uses a removed API', async ({
  page,
}) => {
  await page.goto('rehearsal/');
  const rollout = page.locator('[data-event="rollout"]');
  await expect(rollout).toContainText('The rollout never finishes.');
  await expect(rollout).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByRole('button', { name: 'Try this fix' })).toBeVisible();
  expect(await findAxeViolations(page)).toEqual([]);

  await page.getByRole('button', { name: 'Your own YAML' }).click();
  await page.getByRole('textbox').fill(app() + object('extensions/v1beta1', 'Ingress', {}));
  await page.getByRole('button', { name: 'Rehearse it' }).click();
  await expect(page.getByText(/apply the Ingress/)).toBeVisible();
});

test('on a phone, a Kustomize overlay is rehearsed, and applying a fix scrolls to the result', async ({
  page,
}, info) => {
  for (const [name, text] of Object.entries(overlays)) {
    mkdirSync(dirname(info.outputPath('shop', name)), { recursive: true });
    // A fix is only suggested for a PodDisruptionBudget that covers more than one Pod.
    writeFileSync(info.outputPath('shop', name), text.replace(/(replicas|minAvailable): 1/, '$1: 2'));
  }
  await page.setViewportSize({ width: 390, height: 664 });
  // With this address, the page starts with a message instead of an example.
  await page.goto(`rehearsal/${WITHOUT_MANIFEST}`);
  const message = page.getByText('didn’t keep your manifest');
  await expect(message).toBeVisible();
  await page.getByRole('button', { name: 'Your own YAML' }).click();
  await page.getByLabel('Choose a folder').setInputFiles(info.outputPath('shop'));
  await page.getByRole('button', { name: 'shop/prod' }).click();
  await expect(page.getByRole('textbox')).toHaveValue(/name: prod-web/);
  await page.getByRole('button', { name: 'Rehearse it' }).click();
  await expect(page.locator('.workload')).toContainText('prod-web');
  await expect(message).toBeHidden();
  const drain = page.locator('[data-event="drain"]');
  await expect(drain).toHaveAttribute('data-ending', 'blocked');
  await page.getByRole('button', { name: 'Try this fix' }).click();
  await expect(drain).toHaveAttribute('data-ending', 'ok');
  await expect(drain).toBeInViewport({ ratio: 0.9 });
  await expect(drain).toBeFocused();

  await test.step('the fix survives a reload', async () => {
    await page.reload({ waitUntil: 'load' });
    await page.getByRole('button', { name: 'Your own YAML' }).click();
    await expect(page.getByRole('textbox')).toHaveValue(/maxUnavailable: 1/);
  });
});
