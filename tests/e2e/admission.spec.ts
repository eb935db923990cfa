/** A pasted policy on the workbench, and a handwritten patch in step 7: the table, an open row, and what the card says. */

import { withFile } from '../../src/runtime/card-text.ts';
import { recordedProgram, releases } from '../released/recordings.ts';
import { cell, codeOf, outputOf, pageOf, rewrite, run } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { openWorkbench } from './workbench.ts';

const POLICY = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: no-node-ports }
spec:
  matchConstraints:
    resourceRules:
    - { apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [services] }
  validations:
  - expression: object.spec.type != 'NodePort'
    message: A NodePort opens a port on <b>every</b> node of the cluster, so use an Ingress instead.
  - expression: '!object.spec.?externalIps.hasValue()'`;

for (const width of [1366, 390])
  test(`${width} px: a pasted policy rejects a Service, and its row says why`, async ({ page }) => {
    await page.setViewportSize({ width, height: 768 });
    const { card, closeUp } = await openWorkbench(page, 'validate');
    await rewrite(card, (text) => withFile(text, 'policy.yaml', POLICY));
    await run(card);
    await expect(card.getByRole('button', { name: 'policy.yaml, line 11' })).toBeVisible();
    if (width === 390) await page.getByRole('button', { name: 'Result' }).click();
    const panel = closeUp.locator('.close-up-panel');
    await expect(panel).toContainText('has no binding, so we assumed one');
    const row = panel.getByRole('button', { name: 'Service shop' });
    await expect(row).toHaveAccessibleDescription(/Denied.*<b>every<\/b>.*Ingress instead/);
    expect(await panel.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
    await row.click();
    await expect(panel).toContainText(/type: NodePortread.*was false:object.spec.type/);
    await expect(panel.getByRole('button', { name: '(update)' })).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(row).toHaveAttribute('aria-expanded', 'false');
    await expect(row).toBeFocused();
    await page.keyboard.press('ArrowDown');
    await expect(panel.locator('.request').nth(1)).toBeFocused();
  });

test('a click sends the request that a policy is about', async ({ page }) => {
  const { card, closeUp } = await openWorkbench(page, 'validate');
  const policy = POLICY.replace('CREATE', 'DELETE').replace(
    /object.spec.type[\s\S]*/,
    "request.userInfo.username == 'jane'",
  );
  await rewrite(card, (text) => withFile(text, 'policy.yaml', policy));
  await run(card);
  const panel = closeUp.locator('.close-up-panel');
  await panel.getByRole('button', { name: 'delete', exact: true }).click();
  const row = panel.getByRole('button', { name: 'Service shop (delete)' });
  await expect(row).toHaveAccessibleDescription(/^Denied/);
  await panel.getByLabel('User').fill('jane');
  await page.keyboard.press('Enter');
  await expect(row).toHaveAccessibleDescription('Allowed');
  expect(await codeOf(card)).toContain("user: 'jane'");
});

test('a hook that keeps Pods from running gets the kubelet’s reason, until it’s changed', async ({
  page,
}) => {
  const { card, closeUp, headline } = await openWorkbench(page, 'mutate');
  await rewrite(card, (text) =>
    text.replace(/metadata.labels = .*/, 'spec.securityContext = { runAsNonRoot: true };'),
  );
  await run(card);
  await expect(headline).toHaveText('With your hook, 7 Pods won’t run.');
  await expect(closeUp.getByText('image will run as root')).toHaveCount(1);
  await rewrite(card, (text) =>
    text.replace(/metadata.labels = .*/, "spec.nodeSelector = { pool: 'apps' };"),
  );
  await run(card);
  await expect(closeUp).toContainText('a node with the label pool=apps');
  await expect(closeUp).not.toContainText('Won’t run');
  await rewrite(card, (text) => text.replace(/metadata.labels = .*/, 'metadata.labels.tier.trim();'));
  await run(card);
  await expect(headline).toHaveText('Your hook fails on 10 of 11 objects.');
  await expect(page.locator('.problems')).toContainText('read the label tier, which no Pod here has');
});

test('the card explains a patch without a parent, and a webhook that uses the cluster', async ({ page }) => {
  await page.goto(pageOf('steps/mutating-admission.ts'));
  const card = cell(page, 'steps/mutating-admission.ts');
  await rewrite(card, (text) =>
    text.replace('true, patch', "$&: [{ op: 'add', path: '/metadata/annotations/a', value: 'b' }]"),
  );
  await run(card);
  await expect(outputOf(card)).toContainText('doesn’t create a missing parent');
  await rewrite(card, () =>
    recordedProgram('steps/mutating-admission.ts', releases[3]).replace(
      '  return {',
      "cluster.pod('other');\n$&",
    ),
  );
  await run(card);
  await expect(outputOf(card)).toContainText('only works in the book');
});
