/**
 * Tests how the simulated kernel reacts to edits of a container's permissions and files. The
 * engine's tests cover this in Node.js, so these only run in a soak.
 */
import type { Locator, Page } from '@playwright/test';
import { cell, outputOf, pageOf, rewrite, run } from './cell-card.ts';
import { desktop, expect, test } from './fixtures.ts';
import { kubectl } from './terminal.ts';

test.use({ viewport: desktop });

/** Runs a program with one change, and returns its output. */
async function runWithChange(page: Page, file: string, before: string, after: string): Promise<Locator> {
  await page.goto(`${pageOf(file)}#${file}`);
  const card = cell(page, file);
  await rewrite(card, (source) => source.replace(before, after));
  await run(card);
  return outputOf(card);
}

async function answerTo(page: Page, command: string): Promise<Locator> {
  await kubectl(page, command);
  return page.locator('#terminal .answer').last();
}

test('the kernel enforces a security context, and a user namespace maps root to an unprivileged user', {
  tag: '@soak',
}, async ({ page }) => {
  const securityContext = {
    runAsUser: 1000,
    capabilities: { drop: ['ALL'] },
    readOnlyRootFilesystem: true,
    seccompProfile: { type: 'RuntimeDefault' },
  };
  const output = await runWithChange(
    page,
    'first-breath/what-root-can-do.ts',
    '= {}',
    `= ${JSON.stringify(securityContext)}`,
  );
  await expect(output).toContainText('touch: /hello: Read-only file system');
  await expect(output).toContainText('ping: permission denied');
  await expect(output).toContainText('unshare(0x10000000): Operation not permitted');
  await expect(await answerTo(page, 'exec box -- id')).toContainText('uid=1000');
  const processes = await runWithChange(
    page,
    'first-breath/user-namespace.ts',
    'hostUsers: true',
    'hostUsers: false',
  );
  await expect(processes.locator('tr', { hasText: 'sleep 1h' })).toContainText(['root', '65536']);
});

test("a deleted file is still in the image's layer", { tag: '@soak' }, async ({ page }) => {
  const output = await runWithChange(page, 'node/layers.ts', 'touch /hello', 'rm /docker-entrypoint.sh');
  await expect(output).toContainText('/docker-entrypoint.sh (deleted)');
  await expect(output).toContainText(/3 +\/docker-entrypoint\.sh/);
});
