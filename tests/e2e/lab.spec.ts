/** The Lab, on the stand-in for WebContainer's server: its client, its page and the project in it are the real ones. */
import { join, resolve } from 'node:path';
import { writeWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { type RunningServer, serve } from '../../src/cli/workshop/site-server.ts';
import { type StandIn, serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import { cell, pageOf, run, statusOf } from './cell-card.ts';
import { desktop, errorsOf, expect, overflow, phone, test, violations } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { containersAt } from './runtime-menu.ts';

test.use({ editor: 'device' });

let standIn: StandIn;
test.beforeAll(async () => {
  standIn = await serveStandIn();
});
test.afterAll(() => standIn?.close());
test.beforeEach(({ page }) => containersAt(page, standIn.origin));

const oneNode = `import { Cluster } from '#engine';
new Cluster({ nodes: [{ name: 'alone' }] });
`;

test.describe('started', () => {
  // To start it takes longer than most of what is tried in it, so the tests share one page.
  test.describe.configure({ mode: 'default', timeout: 90_000 });
  let lab: LabPage;
  let errors: string[];
  test.beforeAll(async ({ browser }) => {
    // The policy of the pages knows the real one's address, not the stand-in's.
    const context = await browser.newContext({ bypassCSP: true });
    const page = await context.newPage();
    errors = errorsOf(page);
    await containersAt(page, standIn.origin);
    lab = new LabPage(page);
    await lab.start('lab/');
  });
  test.beforeEach(async () => {
    await lab.page.setViewportSize(desktop);
    await lab.clear();
  });
  test.afterAll(async () => {
    await lab?.page.context().close();
    expect(errors).toEqual([]);
  });

  test('the terminal has kubectl: a Pod is run, listed, watched and deleted', async () => {
    await expect(lab.log).toContainText('the API server listens on http://127.0.0.1:');
    await lab.type('kubectl run nginx --image nginx');
    await expect(lab.terminal).toContainText('pod/nginx created');
    await lab.type('kubectl wait --for=condition=Ready pod/nginx');
    await expect(lab.terminal).toContainText('pod/nginx condition met');
    await lab.type('kubectl get pods');
    await expect(lab.terminal).toContainText(/nginx +1\/1 +Running/);
    await lab.type('kubectl get pod absent; echo ended with $?');
    await expect(lab.terminal).toContainText('Error from server (NotFound): pods "absent" not found');
    await expect(lab.terminal).toContainText('ended with 1');
  });

  test('output and errors keep their order', async () => {
    await lab.type('for n in 1 2 3 4; do printf o$n; printf e$n >&2; done');
    await expect(lab.terminal).toContainText('o1e1o2e2o3e3o4e4❯');
  });

  test('Tab belongs to the shell, and after Escape to the page; Ctrl-C stops a command', async () => {
    const { page } = lab;
    await lab.type('(echo asleep; exec sleep 60)');
    await expect(lab.line('asleep')).toBeVisible();
    await page.keyboard.press('Control+C');
    await expect(lab.line('❯')).toBeVisible();
    await lab.type('echo back');
    await expect(lab.line('back')).toBeVisible();
    await page.keyboard.press('Tab');
    await expect(lab.keyboard).toBeFocused();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Backspace');
    await page.keyboard.press('Tab');
    await expect(lab.keyboard).toBeFocused();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Shift+Tab');
    await expect(lab.keyboard).not.toBeFocused();
    await expect(lab.log).toBeFocused();
  });

  for (const [name, viewport, colorScheme] of [
    ['desktop, light', desktop, 'light'],
    ['phone, dark', phone, 'dark'],
  ] as const) {
    test(`axe finds nothing, and nothing is wider than the page: ${name}`, async () => {
      const { page } = lab;
      await page.setViewportSize(viewport);
      await page.emulateMedia({ colorScheme });
      await lab.type('kubectl get nodes');
      await expect(lab.terminal).toContainText('node-1');
      await expect(page.locator('one-pod-lab .monaco-editor')).toBeVisible();
      expect(await violations(page)).toEqual([]);
      expect(await overflow(page)).toBeLessThanOrEqual(0);
      // axe does not see through to what is painted: nothing in the terminal may have a ground of its own.
      const grounds = await page
        .locator('.xterm-viewport, .xterm-scrollable-element, .xterm-screen')
        .evaluateAll((all) => all.map((element) => getComputedStyle(element).backgroundColor));
      expect(new Set(grounds)).toEqual(new Set(['rgba(0, 0, 0, 0)']));
    });
  }

  test('another program is served, with its hook', async () => {
    await lab.page.getByRole('button', { name: 'add-team.ts', exact: true }).click();
    await lab.run('add-team.ts');
    await lab.listens('add-team.ts');
    await expect(lab.log).toContainText('add-team.example.com');
    await lab.type('kubectl run web --image nginx');
    await lab.type('kubectl get pods -L team --no-headers');
    await expect(lab.terminal).toContainText(/web .* web/);
  });

  test('a program that is wrong says where, and the next run works', async () => {
    await lab.rewrite('cluster.ts', "import { Clutser } from '#engine';\n");
    await lab.run('cluster.ts');
    await expect(lab.status).toContainText('cluster.ts exited with code 1. Its output says why.');
    await expect(lab.log).toContainText("cluster.ts:1:10: ImportError: '#engine' doesn't export `Clutser`.");
    await lab.type('kubectl get nodes');
    await expect(lab.terminal).toContainText('was refused - did you specify the right host or port?');
    await lab.rewrite('cluster.ts', oneNode);
    await lab.run('cluster.ts');
    await lab.listens('cluster.ts');
  });

  test('npm install brings a package that a program imports', async () => {
    await lab.type('mkdir names && echo \'export const name = "from-a-package";\' > names/index.js');
    await lab.type(
      'echo \'{ "name": "names", "version": "1.0.0", "type": "module", "exports": "./index.js" }\' > names/package.json',
    );
    await lab.type('npm install --offline --no-audit --no-fund ./names && echo installed');
    await expect(lab.line('installed')).toBeVisible({ timeout: 60_000 });
    await lab.rewrite(
      'cluster.ts',
      "import { Cluster } from '#engine';\nimport { name } from 'names';\nnew Cluster({ nodes: [{ name }] });\n",
    );
    await lab.run('cluster.ts');
    await lab.listens('cluster.ts');
    await lab.type('kubectl get nodes -o name');
    await expect(lab.terminal).toContainText('node/from-a-package');
  });

  test('a program is edited and run again, and is still there after a reload', async () => {
    await lab.rewrite('cluster.ts', oneNode);
    // Who presses the name of the program that is open keeps its editor, and so what it can undo.
    const editor = await lab.page.locator('one-pod-lab .monaco-editor').elementHandle();
    await lab.page.getByRole('button', { name: 'cluster.ts', exact: true }).click();
    expect(await editor?.evaluate((element) => element.isConnected)).toBe(true);
    await lab.run('cluster.ts');
    await lab.listens('cluster.ts');
    await lab.type('kubectl get nodes -o name');
    await expect(lab.terminal).toContainText('node/alone');
    await expect(lab.terminal).not.toContainText('node/node-1');

    await lab.start('lab/');
    await expect(lab.keyboard).toBeFocused();
    await lab.type('kubectl get nodes -o name');
    await expect(lab.terminal).toContainText('node/alone');
    await lab.page.getByRole('button', { name: 'Reset', exact: true }).click();
    await lab.run('cluster.ts');
    await lab.listens('cluster.ts');
    await lab.type('kubectl get nodes -o name');
    await expect(lab.terminal).toContainText('node/node-2');
    await expect(lab.page.getByRole('button', { name: 'Reset', exact: true })).toBeHidden();
  });

  test('after an internal error of the container, a restart brings back the programs and the terminal', async () => {
    standIn.fail('The kernel is gone');
    await expect(lab.status).toContainText('The WebContainer has a problem.');
    await lab.page.getByRole('button', { name: 'Restart the Lab' }).click();
    await lab.listens('cluster.ts');
    await expect(lab.keyboard).toBeFocused();
    await lab.type('kubectl get nodes -o name');
    await expect(lab.terminal).toContainText('node/node-1');
  });
});

test.describe('with programs from a work file', () => {
  test.use({ bypassCSP: true, editor: 'codemirror' });
  test('they stay out of the WebContainer until the reader allows them, also after an edit or an undo', async ({
    page,
  }) => {
    const revisions = ['cluster.ts', 'add-team.ts'].map(
      (file) => ({ cell: `Lab: ${file}`, began: 1, at: 1, tab: '', reason: 'typed', text: oneNode }) as const,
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
    await lab.listens('cluster.ts');
    await lab.type('kubectl get nodes -o name; echo "found [$(grep -l alone *.ts)]"');
    await expect(lab.terminal).toContainText('node/alone');
    await expect(lab.terminal).toContainText('found [cluster.ts]');
    await startAndWait();
  });
});

test.describe('not started', () => {
  test.describe(() => {
    test.use({ bypassCSP: true });
    test('a WebContainer that does not answer is told in words', async ({ page, consoleErrors }) => {
      const silent = await serve({
        folder: join(import.meta.dirname, '../runtime/webcontainer/standin'),
        port: 0,
        host: 'localhost',
        base: '/',
        isolation: true,
        strictPort: false,
      });
      await containersAt(page, silent.url.replace(/\/$/, ''));
      await page.clock.install();
      await page.goto('lab/');
      const asked = page.waitForRequest((request) => request.url().startsWith(silent.url));
      await page.getByRole('button', { name: 'Start the Lab' }).click();
      await asked;
      await page.clock.fastForward(60_000);
      const { status } = new LabPage(page);
      await expect(status).toContainText(/StackBlitz didn’t answer|start within 60 s/, { timeout: 30_000 });
      await expect(status).toContainText('for the programs in the steps.');
      await silent.close();
      consoleErrors.length = 0; // The frame's 404.
    });
  });

  test.describe('without JavaScript', () => {
    test.use({ javaScriptEnabled: false });
    test('the page says so, and offers nothing', async ({ page }) => {
      await page.goto('lab/');
      await expect(page.getByText('To use the Lab, turn on JavaScript.')).toBeVisible();
      await expect(page.locator('one-pod-lab')).toBeHidden();
    });
  });

  test('the Playground leads there', async ({ page }) => {
    await page.goto('playground/');
    await page.getByRole('link', { name: 'the Lab', exact: true }).click();
    await expect(page.getByRole('heading', { level: 1, name: 'The Lab' })).toBeVisible();
  });
});

test.describe('on a host that cannot set headers', () => {
  test.use({ serviceWorkers: 'allow' });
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

  test('the page explains it, and a service worker that the reader asks for makes it work, until it is taken away', async ({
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

  test.describe('with the service worker', () => {
    test.use({ bypassCSP: true }); // The policy of the pages knows the real one's address, not the stand-in's.
    test('the Lab works, its editor too', async ({ page }) => {
      test.slow();
      const lab = new LabPage(page);
      await page.goto(`${host.url}lab/`);
      await page.getByRole('button', { name: 'Add the headers with a service worker' }).click();
      await expect(page.getByRole('button', { name: 'Start the Lab' })).toBeVisible();
      await lab.start(`${host.url}lab/`);
      await lab.rewrite('cluster.ts', oneNode);
      await lab.run('cluster.ts');
      await lab.listens('cluster.ts');
      await lab.type('kubectl get nodes -o name');
      await expect(lab.terminal).toContainText('node/alone');
    });
  });

  test('a link that asks for a WebContainer explains that at its program, which runs', async ({ page }) => {
    const file = 'steps/score.ts';
    await page.goto(
      `${host.url}${pageOf(file)}${await encodeLink({ cell: file, defaults: 3, runtime: 'webcontainer' })}`,
    );
    const card = cell(page, file);
    await card.getByRole('button', { name: 'Use a WebContainer' }).click();
    await run(card);
    await expect(card.locator('[data-notice="runtime"]')).toContainText(
      'You can add them in the “Runs in” menu.',
    );
    await expect(statusOf(card)).toHaveText('Ran');
  });

  test('an address that no browser isolates is told so', async ({ page }) => {
    await page.addInitScript(() => Object.defineProperty(globalThis, 'isSecureContext', { value: false }));
    await page.goto(`${host.url}lab/`);
    await expect(new LabPage(page).status).toContainText('only allows this on HTTPS and on localhost');
    await expect(page.getByRole('button', { name: 'Add the headers with a service worker' })).toBeHidden();
  });
});

test.describe('in a WebContainer with faults', () => {
  test.use({ bypassCSP: true }); // The policy of the pages knows the real one's address, not the stand-in's.
  test('keys that come before the shell has started aren’t lost', async ({ page }) => {
    let release = (): void => {};
    const typed = new Promise<void>((resolve) => (release = resolve));
    await page.route(/\/bridge\/run/, async (route, request) => {
      if (request.postDataJSON().spec.command === 'jsh') await typed;
      await route.continue();
    });
    const lab = new LabPage(page);
    await lab.start('lab/');
    await lab.type('echo early-$((6 * 7))');
    release();
    await expect(lab.terminal).toContainText('early-42');
  });

  test('a WebSocket that fails leaves the cluster running', async ({ page }) => {
    const lab = new LabPage(page);
    await lab.start('lab/');
    await lab.type(
      'touch no-websockets; kubectl run web --image nginx; kubectl wait --for=condition=Ready pod/web',
    );
    await lab.type('kubectl exec web -- true; kubectl get nodes -o name');
    await expect(lab.terminal).toContainText('node/node-1', { timeout: 60_000 });
    await expect(lab.terminal).toContainText('WebSockets');
  });
});
