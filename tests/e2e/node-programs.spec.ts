import { findFreePort } from '@one-pod/simulator/internal/tests/free-port.ts';
import type { Locator, Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { serveStandIn, type TestServer } from '../runtime/webcontainer/standin/servers.ts';
import { cell, outputOf, pageOf, rewrite, run, runBy, statusOf } from './cell-card.ts';
import { expect, holdBack, test } from './fixtures.ts';
import { answerOf } from './run-column.ts';

const webhook = 'gate/webhook-server.ts';
const extender = 'handoff/extender.ts';

// The book's Content Security Policy allows frames from StackBlitz, but not from our local stand-in.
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

/** Opens the program's page and the <details> around its card, and returns the card. */
async function open(page: Page, file: string): Promise<Locator> {
  await page.goto(pageOf(file));
  const card = cell(page, file);
  await card.evaluate((element) => element.closest('details')?.setAttribute('open', ''));
  return card;
}

/**
 * Opens the card, and changes its server's port to a free one. The WebContainer stand-in runs programs on
 * this machine, where the original port may be taken.
 */
async function openOnFreePort(page: Page, file: string): Promise<Locator> {
  const card = await open(page, file);
  const port = String(await findFreePort());
  await rewrite(card, (source) => source.replaceAll(/9443|8888/g, port));
  return card;
}

/** Replaces a string in the card's current text, without running it. */
const replaceInCard = (card: Locator, text: string, replacement: string): Promise<void> =>
  card.evaluate(
    async (element, [from, to]) => {
      const { cell } = element as CellElement;
      cell.write(cell.text.value.replace(from, to));
      cell.runs.cancelRerun();
    },
    [text, replacement] as const,
  );

const notice = (card: Locator) => card.locator('[data-part="notices"]');

test('a webhook server runs in a WebContainer, next to a terminal with kubectl and curl', async ({
  page,
}) => {
  const card = await openOnFreePort(page, webhook);
  const prerendered = await outputOf(card).textContent();
  expect(prerendered).toContain('AdmissionReview');
  // The notice goes away once the container has started.
  const release = await holdBack(page, /\/headless\?/);
  await runBy(card, async () => {
    await card.getByRole('button', { name: 'Run', exact: true }).click();
    await expect(notice(card)).toContainText(
      'This program imports node:events, node:http and node:stream/consumers, so it needs Node.js.',
    );
    release();
  });
  await expect(notice(card)).not.toContainText('needs Node.js');
  await expect(statusOf(card)).toHaveText('Ran with your change');
  await expect.poll(() => outputOf(card).textContent()).toBe(prerendered);

  await card.getByRole('button', { name: 'Open a terminal' }).click();
  const screen = card.locator('.xterm-rows');
  await expect(screen).toBeVisible();
  const type = async (line: string) => {
    await card.getByRole('textbox', { name: /^Terminal/ }).focus();
    await page.keyboard.type(line);
    await page.keyboard.press('Enter');
  };
  await type('kubectl run web --image nginx');
  await expect(screen).toContainText('pod/web created');
  await type('curl -s $KUBERNETES_MASTER/api/v1/namespaces/default/pods/web | grep team');
  await expect(screen).toContainText('"team": "web"');

  // The next run needs the ports, so it closes the terminal.
  await replaceInCard(card, "'web'", "'database'");
  await run(card);
  await expect(screen).toHaveCount(0);
  await expect(outputOf(card)).toContainText('team: database');
  await expect(answerOf(page)).toHaveText(
    'With your change, nginx has the label team=database instead of team=web.',
  );
});

test('a scheduler extender decides where the Pod goes', { tag: '@soak' }, async ({ page }) => {
  const card = await openOnFreePort(page, extender);
  await run(card);
  await expect(outputOf(card)).toContainText('node-2 ✓');
  await replaceInCard(card, "'node-2'", "'node-3'");
  await replaceInCard(card, 'weight: 1', 'weight: 4');
  await run(card);
  await expect(outputOf(card)).toContainText('node-3 ✓');
  await expect(answerOf(page)).toHaveText('With your change, nginx goes to node-3 instead of node-2.');
});

test('importing an npm package starts a WebContainer, a missing one is reported, and Stop cancels an install', async ({
  page,
}) => {
  const card = await open(page, 'prologue/first.ts');
  const container = page.locator('iframe[src*="/headless"]');
  await rewrite(card, () => 'console.log(1);');
  await run(card);
  await expect(container).toHaveCount(0);
  await rewrite(card, () => "import greeting from 'greeting';\nconsole.log(greeting.name);");
  await run(card);
  await expect(outputOf(card)).toHaveText('greeting');
  await expect(container).toHaveCount(1);
  await replaceInCard(card, "from 'greeting'", "from 'no-such-package'");
  await card.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(card).toContainText('npm couldn’t install no-such-package: 404 Not Found.');
  await replaceInCard(card, "from 'no-such-package'", "from 'endless-package'");
  await card.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(notice(card)).toContainText('Installing endless-package from npm.');
  await card.getByRole('button', { name: 'Stop', exact: true }).click();
  await expect(statusOf(card)).toHaveText('Stopped');
});

test('without an internet connection, the server is simulated, and the page says why', async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(Navigator.prototype, 'onLine', { value: false }));
  const card = await open(page, webhook);
  const prerendered = await outputOf(card).textContent();
  await run(card);
  await expect(card.locator('.runtime-notice')).toContainText(/server is simulated.*You’re offline/);
  await expect(statusOf(card)).toHaveText('Ran');
  await expect.poll(() => outputOf(card).textContent()).toBe(prerendered);
  await runBy(card, () => card.getByRole('button', { name: 'Make this change' }).click());
  await expect(card.locator('.result .sentence')).toContainText('rejects the Pod');
});
