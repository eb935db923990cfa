/**
 * Tests the running Lab. Only the WebContainer service is replaced by a stand-in: its client library, the
 * page and the project are real.
 */

import { oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { type StandIn, serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import { holdBackCompiler } from './editors.ts';
import { collectErrors, desktop, expect, findAxeViolations, overflow, phone } from './fixtures.ts';
import { LabPage, oneNodeProgram } from './lab-page.ts';
import { test } from './own-pages.ts';
import { setWebContainerOrigin } from './runtime-menu.ts';

// The tests share one page, because starting the Lab takes longer than most of them.
test.describe.configure({ mode: 'default' });
let standIn: StandIn;
let lab: LabPage;
let errors: string[];
test.beforeAll(async ({ browser }) => {
  standIn = await serveStandIn();
  // The pages' Content Security Policy allows the real WebContainer service, but not the stand-in.
  const context = await browser.newContext({ bypassCSP: true, reducedMotion: 'reduce' });
  const page = await context.newPage();
  errors = collectErrors(page);
  await setWebContainerOrigin(page, standIn.origin);
  await holdBackCompiler(page);
  lab = new LabPage(page);
  await lab.start('lab/');
});
test.beforeEach(async () => {
  await lab.page.setViewportSize(desktop);
  await lab.clear();
});
test.afterAll(async () => {
  await lab?.page.context().close();
  await standIn?.close();
  expect(errors).toEqual([]);
});

test('the terminal has kubectl: its errors and exit codes reach the shell', async () => {
  await expect(lab.log).toContainText('the API server listens on http://127.0.0.1:');
  await lab.type('kubectl get pod absent; echo ended with $?');
  await expect(lab.terminal).toContainText('Error from server (NotFound): pods "absent" not found');
  await expect(lab.terminal).toContainText('ended with 1');
});

test('the Lab’s terminal shows stdout and stderr in the order they were written', async () => {
  await lab.type('for n in 1 2 3 4; do printf o$n; printf e$n >&2; done');
  await expect(lab.terminal).toContainText('o1e1o2e2o3e3o4e4❯');
});

test('Tab goes to the shell unless it follows Escape, and Ctrl-C stops a command', async () => {
  const { page } = lab;
  await lab.type('(echo asleep; exec sleep 60)');
  await expect(lab.line('asleep')).toBeVisible();
  await page.keyboard.press('Control+C');
  await expect(lab.line('❯')).toBeVisible();
  await page.keyboard.type('echo back\n');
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

for (const [[name, viewport, colorScheme], details] of oneThenSoak([
  ['phone, dark', phone, 'dark'],
  ['desktop, light', desktop, 'light'],
] as const)) {
  test(`the Lab has no axe violations and no horizontal overflow: ${name}`, details, async () => {
    const { page } = lab;
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    await expect(page.locator('one-pod-lab .monaco-editor')).toBeVisible();
    expect(await findAxeViolations(page)).toEqual([]);
    await expect.poll(() => overflow(page)).toBeLessThanOrEqual(0);
    // axe's contrast check misses the backgrounds of these layers, so they must be transparent.
    const backgrounds = await page
      .locator('.xterm-viewport, .xterm-scrollable-element, .xterm-screen')
      .evaluateAll((all) => all.map((element) => getComputedStyle(element).backgroundColor));
    expect(new Set(backgrounds)).toEqual(new Set(['rgba(0, 0, 0, 0)']));
  });
}

test('running another program serves its cluster, with its admission hook', async () => {
  await lab.page.getByRole('button', { name: 'add-team.ts', exact: true }).click();
  await lab.run('add-team.ts');
  await lab.waitForApiServer('add-team.ts');
  await expect(lab.log).toContainText('add-team.example.com');
  await lab.type('kubectl run shop --image nginx -o yaml | grep team');
  await expect(lab.terminal).toContainText('team: web');
});

// These steps are one test, because only the last one leaves the original cluster running for the other tests.
test('the Lab runs edited programs, and recovers from errors', async () => {
  await test.step('a program with an error reports its position, and serves no cluster', async () => {
    await lab.rewrite('cluster.ts', "import { Clutser } from '#engine';\n");
    await lab.run('cluster.ts');
    await expect(lab.status).toContainText('cluster.ts exited with code 1. Its output says why.');
    await expect(lab.log).toContainText("cluster.ts:1:10: ImportError: '#engine' doesn't export `Clutser`.");
    await lab.type('kubectl get nodes');
    await expect(lab.terminal).toContainText('was refused - did you specify the right host or port?');
  });

  await test.step('a program can import a package from npm install', async () => {
    await lab.clear();
    await lab.type('mkdir names && echo \'export const name = "from-a-package";\' > names/index.js');
    await lab.type(
      'echo \'{ "name": "names", "version": "1.0.0", "type": "module", "exports": "./index.js" }\' > names/package.json',
    );
    await lab.type('npm install --offline --no-audit --no-fund ./names && echo installed');
    await expect(lab.line('installed')).toBeVisible();
    await lab.rewrite(
      'cluster.ts',
      "import { Cluster } from '#engine';\nimport { name } from 'names';\nnew Cluster({ nodes: [{ name }] });\n",
    );
    await lab.run('cluster.ts');
    await lab.waitForApiServer('cluster.ts');
    await lab.type('kubectl get nodes -o name');
    await expect(lab.terminal).toContainText('node/from-a-package');
  });

  await test.step('an edited program runs after a reload, and Reset restores the original', async () => {
    await lab.clear();
    await lab.rewrite('cluster.ts', oneNodeProgram);
    // Clicking the name of the open file must keep its editor, and with it the undo history.
    const editor = await lab.page.locator('one-pod-lab .monaco-editor').elementHandle();
    await lab.page.getByRole('button', { name: 'cluster.ts', exact: true }).click();
    expect(await editor?.evaluate((element) => element.isConnected)).toBe(true);
    await lab.type('until grep -q alone cluster.ts; do sleep 0.1; done; echo written');
    await expect(lab.line('written')).toBeVisible();

    await lab.start('lab/');
    await expect(lab.keyboard).toBeFocused();
    await lab.type('kubectl get nodes -o name');
    await expect(lab.terminal).toContainText('node/alone');
    // If the next line were typed before the prompt, its output would share a line with that prompt.
    await expect(lab.line('❯')).toBeVisible();
    await lab.page.getByRole('button', { name: 'Reset', exact: true }).click();
    await lab.type('while grep -q alone cluster.ts; do sleep 0.1; done; echo restored');
    await expect(lab.line('restored')).toBeVisible();
    await expect(lab.page.getByRole('button', { name: 'Reset', exact: true })).toBeHidden();
  });

  await test.step('after an internal error of the container, a restart brings back the programs and the terminal', async () => {
    await lab.clear();
    standIn.fail('The kernel is gone');
    await expect(lab.status).toContainText('The WebContainer has a problem.');
    let startShell = (): void => {};
    const typed = new Promise<void>((resolve) => (startShell = resolve));
    await lab.page.route(/\/bridge\/run/, async (route, request) => {
      if (request.postDataJSON().spec.command === 'jsh') await typed;
      await route.continue();
    });
    await lab.page.getByRole('button', { name: 'Restart the Lab' }).click();
    await lab.waitForApiServer('cluster.ts');
    await expect(lab.keyboard).toBeFocused();
    await lab.type('echo early-$((6 * 7))');
    startShell();
    await expect(lab.terminal, 'keys from before the shell started').toContainText('early-42');
  });
});

test('a WebSocket that fails leaves the cluster running', async () => {
  await lab.type(
    'touch no-websockets; kubectl run web --image nginx; kubectl wait --for=condition=Ready pod/web',
  );
  await expect(lab.terminal).toContainText('pod/web condition met');
  await lab.type('kubectl exec web -- true; kubectl get nodes -o name');
  await expect(lab.terminal).toContainText('node/node-1');
  await expect(lab.terminal).toContainText('WebSockets');
});
