import type { Locator, Page } from '@playwright/test';
import { freePort } from '../../scripts/free-port.ts';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { serveStandIn, type TestServer } from '../runtime/webcontainer/standin/servers.ts';
import { cell, outputOf, pageOf, rewrite, run, runBy, statusOf } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { answerOf } from './run-column.ts';

const webhook = 'gate/webhook-server.ts';
const extender = 'handoff/extender.ts';

// The book's policy only lets it frame StackBlitz.
test.use({ bypassCSP: true });
let standIn: TestServer;

test.beforeAll(async () => {
  standIn = await serveStandIn();
});
test.afterAll(() => standIn?.close());
test.beforeEach(({ page }) =>
  page.addInitScript((url) => {
    Object.assign(globalThis, { WEBCONTAINER_API_IFRAME_URL: url });
  }, standIn.origin),
);

/** Opens the program's page, and the item under More that has it. */
async function open(page: Page, file: string): Promise<Locator> {
  await page.goto(pageOf(file));
  const card = cell(page, file);
  await card.evaluate((element) => element.closest('details')?.setAttribute('open', ''));
  return card;
}

/** The same, with another port: the stand-in's programs share this machine's with everything else. */
async function openOnFreePort(page: Page, file: string): Promise<Locator> {
  const card = await open(page, file);
  const port = String(await freePort());
  await rewrite(card, (source) => source.replaceAll(/9443|8888/g, port));
  return card;
}

/** Changes the text that's there. */
const change = (card: Locator, text: string, replacement: string): Promise<void> =>
  card.evaluate(
    async (element, [from, to]) => {
      const { cell } = element as CellElement;
      await cell.write(cell.text.value.replace(from, to), 'typed');
      cell.runs.cancelRerun();
    },
    [text, replacement] as const,
  );

const notice = (card: Locator) => card.locator('[data-part="notices"]');

test('a webhook server runs in a WebContainer, and the page says why', async ({ page }) => {
  const card = await openOnFreePort(page, webhook);
  const prerendered = await outputOf(card).textContent();
  expect(prerendered).toContain('AdmissionReview');
  await runBy(card, async () => {
    await card.getByRole('button', { name: 'Run', exact: true }).click();
    await expect(notice(card)).toContainText(
      'This program imports node:events, node:http and node:stream/consumers, so it needs Node.js.',
    );
  });
  await expect(notice(card)).not.toContainText('needs Node.js');
  await expect(statusOf(card)).toHaveText('Ran with your change');
  expect(await outputOf(card).textContent()).toBe(prerendered);
  // Its port is free again.
  await change(card, "'web'", "'database'");
  await run(card);
  await expect(outputOf(card)).toContainText('team: database');
  await expect(answerOf(page)).toHaveText(
    'With your change, nginx has the label team=database instead of team=web.',
    { timeout: 20_000 },
  );
});

test('a scheduler extender decides where the Pod goes', async ({ page }) => {
  const card = await openOnFreePort(page, extender);
  await run(card);
  await expect(outputOf(card)).toContainText('node-2 ✓');
  await change(card, "'node-2'", "'node-3'");
  await change(card, 'weight: 1', 'weight: 4');
  await run(card);
  await expect(outputOf(card)).toContainText('node-3 ✓');
  await expect(answerOf(page)).toHaveText('With your change, nginx goes to node-3 instead of node-2.', {
    timeout: 20_000,
  });
});

test('a program that starts to import a Node module runs there, and the others stay in the sandbox', async ({
  page,
}) => {
  await page.goto(pageOf('gate/add-team.ts'));
  const card = cell(page, 'gate/add-team.ts');
  await run(card);
  await expect(page.locator('iframe[src*="/headless"]')).toHaveCount(0);
  await rewrite(
    card,
    (source) => `import { platform } from 'node:os';\n${source}\nconsole.log(typeof platform());`,
  );
  await run(card);
  await expect(outputOf(card)).toContainText('string');
  await expect(page.locator('iframe[src*="/headless"]')).toHaveCount(1);
});

test('npm packages are installed first, the page says why if they can’t be, and Stop ends the wait', async ({
  page,
}) => {
  await page.goto(pageOf('gate/add-team.ts'));
  const card = cell(page, 'gate/add-team.ts');
  await rewrite(card, (source) => `import greeting from 'greeting';\n${source}\nconsole.log(greeting.name);`);
  await run(card);
  await expect(outputOf(card)).toContainText('greeting');
  await change(card, "from 'greeting'", "from 'no-such-package'");
  await card.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(card).toContainText('npm couldn’t install no-such-package: 404 Not Found.');
  await change(card, "from 'no-such-package'", "from 'endless-package'");
  await card.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(notice(card)).toContainText('Installing endless-package from npm.');
  await card.getByRole('button', { name: 'Stop', exact: true }).click();
  await expect(statusOf(card)).toHaveText('Stopped');
});

test('a terminal next to the program has kubectl and curl', async ({ page }) => {
  const card = await openOnFreePort(page, webhook);
  await run(card);
  await card.getByRole('button', { name: 'Open a terminal' }).click();
  const screen = card.locator('.xterm-rows');
  await expect(screen).toBeVisible({ timeout: 60_000 });
  const type = async (line: string) => {
    await card.getByRole('textbox', { name: /^Terminal/ }).focus();
    await page.keyboard.type(line);
    await page.keyboard.press('Enter');
  };
  await type('kubectl run web --image nginx');
  await expect(screen).toContainText('pod/web created');
  await type('kubectl get pod web --show-labels');
  await expect(screen).toContainText('team=web');
  await type('curl -s $KUBERNETES_MASTER/api/v1/namespaces/default/pods/web | head -c 60');
  await expect(screen).toContainText('"kind": "Pod"');
  // The next run needs the ports.
  await run(card);
  await expect(screen).toHaveCount(0);
  await expect(statusOf(card)).toHaveText('Ran with your change');
});

const missing: Record<string, [() => void, string]> = {
  'a browser that supports it': [
    () => Object.defineProperty(globalThis, 'crossOriginIsolated', { value: false }),
    'This browser doesn’t support WebContainers.',
  ],
  'an internet connection': [
    () => Object.defineProperty(Navigator.prototype, 'onLine', { value: false }),
    'You’re offline',
  ],
};

for (const [what, [take, words]] of Object.entries(missing)) {
  test(`without ${what}, the server is simulated, and the page says what's missing`, async ({ page }) => {
    await page.addInitScript(take);
    const card = await open(page, webhook);
    const prerendered = await outputOf(card).textContent();
    await run(card);
    await expect(card.locator('.runtime-notice')).toContainText(new RegExp(`server is simulated.*${words}`));
    await expect(statusOf(card)).toHaveText('Ran');
    expect(await outputOf(card).textContent()).toBe(prerendered);
  });
}
