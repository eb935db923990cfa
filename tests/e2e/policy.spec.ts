/** Tests the pages' own Content Security Policy, and the error shown if the server sends a stricter one. */

import { soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Page } from '@playwright/test';
import { pageOf } from './cell-card.ts';
import { expect, firstVisit, test } from './fixtures.ts';

test.use(firstVisit);

const stepPath = pageOf('steps/score.ts');

const scores = (page: Page) => page.locator('one-pod-cell[data-file="steps/score.ts"]');

/** Serves the step's page with `policy` in a Content-Security-Policy header. */
async function serveWithPolicy(page: Page, policy: string): Promise<void> {
  await page.route(`**/${stepPath}`, async (route) => {
    const response = await route.fetch();
    await route.fulfill({
      response,
      headers: { ...response.headers(), 'content-security-policy': policy },
    });
  });
}

test('the page’s Content Security Policy blocks an injected inline script', async ({
  page,
  consoleErrors,
}) => {
  await page.goto(stepPath);
  expect(consoleErrors).toEqual([]);

  const refused = await page.evaluate(
    () =>
      new Promise<string>((resolve) => {
        document.addEventListener('securitypolicyviolation', (event) => resolve(event.effectiveDirective));
        const script = document.createElement('script');
        script.textContent = 'globalThis.pwned = 1';
        document.head.append(script);
        if ('pwned' in globalThis) resolve('nothing');
      }),
  );
  expect(refused).toBe('script-src-elem');
  expect(await page.evaluate(() => 'pwned' in globalThis)).toBe(false);
  consoleErrors.length = 0;
});

for (const [policy, directive] of [
  ["script-src 'self'", "script-src 'self'"],
  ["default-src 'self'; style-src 'self' 'unsafe-inline'", "default-src 'self'"],
  ["worker-src 'none'", "worker-src 'none'"],
  ["connect-src 'none'", "connect-src 'none'"],
] as const) {
  // The policy with `default-src` blocks the same script.
  const details = soakUnless(!policy.startsWith('script-src'));
  test(
    `if the server sends ${policy}, a cell names the directive that blocks it`,
    details,
    async ({ page, consoleErrors }) => {
      await serveWithPolicy(page, policy);
      await page.goto(stepPath);
      const card = scores(page);
      await card.getByRole('button', { name: 'Run', exact: true }).click();
      const output = card.locator('[data-part="output"]');
      await expect(output).toContainText(
        "Programs can't run here. The server sends a Content-Security-Policy",
      );
      await expect(output).toContainText(directive);
      await page.unrouteAll({ behavior: 'ignoreErrors' });
      // Close the page first. Once idle, it loads more files, which the policy may block too.
      await page.close();
      consoleErrors.length = 0;
    },
  );
}
