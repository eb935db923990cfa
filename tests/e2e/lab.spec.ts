/**
 * Tests the Lab's prerequisites: cross-origin isolation headers, a WebContainer, and the reader's consent.
 */
import { join, resolve } from 'node:path';
import { writeWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { type RunningServer, serve } from '../../src/cli/site/site-server.ts';
import { type StandIn, serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import { cell, pageOf, run, statusOf } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { LabPage, oneNodeProgram } from './lab-page.ts';
import { closeAfterPage, setWebContainerOrigin } from './runtime-menu.ts';

let standIn: StandIn;
test.beforeAll(async () => {
  standIn = await serveStandIn();
});
test.afterAll(() => standIn?.close());
test.beforeEach(({ page }) => setWebContainerOrigin(page, standIn.origin));

test.describe('with programs from a work file', () => {
  test.use({ bypassCSP: true });
  test('imported programs stay out of the WebContainer until the reader allows them, even after an edit or undo', async ({
    page,
  }) => {
    const revisions = ['cluster.ts', 'add-team.ts'].map(
      (file) =>
        ({ cell: `Lab: ${file}`, began: 1, at: 1, tab: '', reason: 'typed', text: oneNodeProgram }) as const,
    );
    const buffer = Buffer.from(writeWorkFile({ revisions, solved: [], read: [] }));
    await page.goto('your-work/');
    await page.getByLabel('Open a file').setInputFiles({ name: 'work.json', mimeType: 'text/json', buffer });
    await expect(page.getByText('Added 2 versions')).toBeVisible();
    const lab = new LabPage(page);
    const editor = page.getByRole('textbox', { name: 'Editor for cluster.ts' });
    const allow = page.getByRole('button', { name: 'Allow and run' });
    const startAndWait = async (): Promise<void> => {
      await page.goto('lab/');
      await page.getByRole('button', { name: 'Start the Lab' }).click();
      await expect(lab.status).toContainText('cluster.ts didn’t run.');
      await expect(lab.keyboard).toBeFocused();
    };
    await startAndWait();
    await editor.press('Space');
    await startAndWait();

    await page.getByRole('button', { name: 'Reset', exact: true }).click();
    await expect(allow).toBeHidden();
    await editor.press('ControlOrMeta+Z');
    await expect(allow).toBeVisible();
    await editor.press('ControlOrMeta+Enter');
    await lab.type('echo "found [$(grep -l alone *.ts)]"');
    await expect(lab.terminal).toContainText('found []');

    await allow.click();
    await lab.waitForApiServer('cluster.ts');
    await lab.type('kubectl get nodes -o name; echo "found [$(grep -l alone *.ts)]"');
    await expect(lab.terminal).toContainText('node/alone');
    await expect(lab.terminal).toContainText('found [cluster.ts]');
    await startAndWait();
  });
});

test.describe('not started', () => {
  test.describe(() => {
    test.use({ bypassCSP: true });
    test('the Lab reports a WebContainer that doesn’t respond', async ({ page, consoleErrors }) => {
      const silent = await serve({
        folder: join(import.meta.dirname, '../runtime/webcontainer/standin'),
        port: 0,
        host: 'localhost',
        base: '/',
        isolation: true,
        strictPort: false,
      });
      await setWebContainerOrigin(page, silent.url.replace(/\/$/, ''));
      await page.clock.install();
      await page.goto('lab/');
      const asked = page.waitForRequest((request) => request.url().startsWith(silent.url));
      await page.getByRole('button', { name: 'Start the Lab' }).click();
      await asked;
      await page.clock.fastForward(60_000);
      const { status } = new LabPage(page);
      await expect(status).toContainText(/StackBlitz didn’t answer|start within 60 s/);
      await expect(status).toContainText('for the programs in the steps.');
      await closeAfterPage(page, silent);
      consoleErrors.length = 0; // The frame's 404.
    });
  });

  test.describe('without JavaScript', () => {
    test.use({ javaScriptEnabled: false });
    test('the page asks for JavaScript, and hides the Lab', async ({ page }) => {
      await page.goto('lab/');
      await expect(page.getByText('To use the Lab, turn on JavaScript.')).toBeVisible();
      await expect(page.locator('one-pod-lab')).toBeHidden();
    });
  });
});

test.describe('on a host that cannot set headers', () => {
  let host: RunningServer;
  test.beforeAll(async () => {
    const folder = resolve(import.meta.dirname, '../../dist');
    host = await serve({
      folder,
      port: 0,
      host: 'localhost',
      base: '/book/',
      isolation: false,
      strictPort: false,
    });
  });
  test.afterAll(() => host?.close());

  test.describe(() => {
    test.use({ serviceWorkers: 'allow' });
    test('the Lab explains the missing headers, and a removable service worker adds them', async ({
      page,
    }) => {
      const lab = new LabPage(page);
      await page.goto(`${host.url}lab/`);
      await expect(lab.status).toContainText('two headers that this server doesn’t send');
      await expect(page.getByRole('button', { name: 'Start the Lab' })).toBeHidden();
      await page.getByRole('button', { name: 'Add the headers with a service worker' }).click();
      await expect(page.getByRole('button', { name: 'Start the Lab' })).toBeVisible();
      expect(await page.evaluate(() => crossOriginIsolated)).toBe(true);
      await page.getByRole('button', { name: 'Remove the service worker' }).click();
      await expect(lab.status).toContainText('two headers that this server doesn’t send');
      expect(await page.evaluate(() => crossOriginIsolated)).toBe(false);
    });
  });

  // choose-runtime.spec.ts starts a WebContainer with the same service worker.
  test.describe('with the service worker', { tag: '@soak' }, () => {
    // The pages' Content Security Policy allows the real WebContainer service, but not our stand-in.
    test.use({ bypassCSP: true, editor: 'device', serviceWorkers: 'allow' });
    test('the Lab and its editor work', async ({ page }) => {
      const lab = new LabPage(page);
      await page.goto(`${host.url}lab/`);
      await page.getByRole('button', { name: 'Add the headers with a service worker' }).click();
      await page.getByRole('button', { name: 'Start the Lab' }).click();
      await lab.waitForApiServer('cluster.ts');
      await expect(page.locator('one-pod-lab .monaco-editor')).toContainText('Cluster');
    });
  });

  test('a linked program that asks for a WebContainer explains the missing headers, and still runs', async ({
    page,
  }) => {
    const file = 'steps/score.ts';
    await page.goto(`${host.url}${pageOf(file)}${await encodeLink({ cell: file, runtime: 'webcontainer' })}`);
    const card = cell(page, file);
    await card.getByRole('button', { name: 'Use a WebContainer' }).click();
    await run(card);
    await expect(card.locator('[data-notice="runtime"]')).toContainText(
      'You can add them in Tools, under “Runs in”.',
    );
    await expect(statusOf(card)).toHaveText('Ran');
  });

  test('in an insecure context, the Lab says that it needs HTTPS or localhost', async ({ page }) => {
    await page.addInitScript(() => Object.defineProperty(globalThis, 'isSecureContext', { value: false }));
    await page.goto(`${host.url}lab/`);
    await expect(new LabPage(page).status).toContainText('only allows this on HTTPS and on localhost');
    await expect(page.getByRole('button', { name: 'Add the headers with a service worker' })).toBeHidden();
  });
});
