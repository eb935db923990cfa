/**
 * Tests the two admission workbenches. The text of their results table is tested in
 * tests/browser/pictures/close-ups/admission-*.test.ts.
 */
import { Cluster } from '#engine';
import { fileIn, withFile } from '../../src/runtime/card-text.ts';
import { MEMORY_CAP } from '../engine/workbench/trial/gaps.ts';
import { labelingPolicy } from '../engine/workbench/trial/trial.ts';
import { codeOf, rewrite, run } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { kubectl, lastAnswer } from './terminal.ts';
import { chooseStarter, download, openKubectl, openOptions, openWorkbench } from './workbench.ts';

const laptop = { width: 1366, height: 768 };

test.use({ viewport: laptop });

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

test('the Validate workbench tests a pasted policy, and lets the reader download it', async ({ page }) => {
  const { card, closeUp } = await openWorkbench(page, 'validate');
  const panel = closeUp.locator('.close-up-panel');
  const hiddenPixels = (): Promise<number> =>
    panel.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth);

  await test.step('the policy rejects a Service, and the Service’s row says why', async () => {
    await rewrite(card, (text) => withFile(text, 'policy.yaml', POLICY));
    await run(card);
    await expect(card.getByRole('button', { name: 'policy.yaml, line 11' })).toBeVisible();
    await expect(panel).toContainText('has no binding, so we assumed one');
    const row = panel.getByRole('button', { name: 'Service shop' });
    await expect(row).toHaveAccessibleDescription(/Denied.*<b>every<\/b>.*Ingress instead/);
    await expect.poll(hiddenPixels).toBe(0);
    await row.click();
    await expect(panel).toContainText(/type: NodePortread.*was false:object.spec.type/);
    await expect(panel.getByRole('button', { name: '(update)' })).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(row).toHaveAttribute('aria-expanded', 'false');
    await expect(row).toBeFocused();
    await page.keyboard.press('ArrowDown');
    await expect(panel.locator('.request').nth(1)).toBeFocused();
  });

  await test.step('the table fits a phone', async () => {
    await page.setViewportSize({ width: 390, height: 768 });
    await page.getByRole('button', { name: 'Result' }).click();
    await expect(panel).toBeVisible();
    await expect.poll(hiddenPixels).toBe(0);
    await page.setViewportSize(laptop);
  });

  await test.step('for a DELETE policy, a button sends delete requests, and the user can be changed', async () => {
    const policy = POLICY.replace('CREATE', 'DELETE').replace(
      /object.spec.type[\s\S]*/,
      "request.userInfo.username == 'jane'",
    );
    await rewrite(card, (text) => withFile(text, 'policy.yaml', policy));
    await run(card);
    await panel.getByRole('button', { name: 'delete', exact: true }).click();
    const row = panel.getByRole('button', { name: 'Service shop (delete)' });
    await expect(row).toHaveAccessibleDescription(/^Denied/);
    await panel.getByLabel('User').fill('jane');
    await page.keyboard.press('Enter');
    await expect(row).toHaveAccessibleDescription('Allowed');
    expect(await codeOf(card)).toContain("user: 'jane'");
  });

  await test.step('a memory cap gets a way around it, with its command and its fix', async () => {
    await rewrite(card, (text) => withFile(text, 'policy.yaml', MEMORY_CAP));
    await run(card);
    await expect(closeUp).toContainText('A Pod can get around it with a resize.', { timeout: 60_000 });
    await closeUp.getByText('Get around rule with a resize').click();
    await expect(closeUp.locator('.request-gap .request-code')).toHaveText([
      /^kubectl patch pod .* --subresource resize/,
      /pods\/resize/,
    ]);
  });

  await test.step('the downloaded policy works on another cluster, and the webhook is downloaded too', async () => {
    await chooseStarter(page, 'Trust two registries');
    await expect(card).toContainText('TRUSTED');
    const started = await codeOf(card);
    await rewrite(card, (book) =>
      withFile(started, 'policy.yaml', fileIn(book, 'policy.yaml') ?? '').replace(
        'No privileged containers.',
        'Not here.',
      ),
    );
    const [policy = '', webhook] = await download(page, 'policy.yaml', 'webhook.ts');
    expect(webhook).toBe(fileIn(started, 'webhook.ts'));
    expect(policy).toContain('# Reading a missing field');
    const cluster = new Cluster();
    await cluster.kubectl('apply -f policy.yaml', { files: { 'policy.yaml': policy } });
    expect((await cluster.kubectl('run risky --image nginx --privileged')).stderr).toMatch(
      /^Warning: .*Not here/,
    );
  });
});

test('the mutating workbench says what a policy or a hook did', async ({ page }) => {
  const { card, closeUp, headline } = await openWorkbench(page, 'mutate');

  await test.step('pasting a policy turns off the sample webhook, and kubectl uses that run’s cluster', async () => {
    await card.getByRole('tab', { name: 'policy.yaml' }).click();
    await card.locator('.line', { hasText: 'Paste a' }).click();
    await expect(card.locator('.cm-content')).toBeFocused();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText(
      JSON.stringify(labelingPolicy("'a'", { matchConditions: [{ name: 'never', expression: 'false' }] })),
    );
    await expect(card).toContainText('We switched off our sample webhook');
    await expect(card.getByRole('tab', { name: 'mutate.ts' })).toHaveCount(0);
    await openOptions(page);
    await expect(closeUp.getByRole('switch', { name: 'webhook', exact: true })).not.toBeChecked();
    await expect(headline).toHaveText('Your policy ran on none of the objects.');
    await openKubectl(page);
    await kubectl(page, 'get pods');
    await expect(lastAnswer(page)).toContainText('has-sidecar');
    await page.keyboard.press('Escape');
  });

  await test.step('if a hook keeps Pods from running, the kubelet’s reason is shown', async () => {
    await rewrite(card, (text) =>
      text.replace(/metadata.labels = .*/, 'spec.securityContext = { runAsNonRoot: true };'),
    );
    await run(card);
    await expect(headline).toHaveText('With your hook, 7 Pods won’t run.');
    await expect(closeUp.getByText('image will run as root')).toHaveCount(1);
  });
});
