/** Tests a card's runtime menu (sandbox or WebContainer), and its messages if a WebContainer fails. */
import { resolve } from 'node:path';
import { findFreePort } from '@one-pod/simulator/internal/tests/free-port.ts';
import type { Locator, Page } from '@playwright/test';
import { serve } from '../../src/cli/site/site-server.ts';
import { serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import { cell, outputOf, pageOf, rewrite, run, runBy } from './cell-card.ts';
import { expect, findAxeViolations, holdBack, overflow, smallest, test, whenReady } from './fixtures.ts';
import {
  chooseRuntime,
  closeAfterPage,
  expectChoice,
  menuOf,
  setWebContainerOrigin,
  toggleMenu,
} from './runtime-menu.ts';

test.use({ bypassCSP: true });

const file = 'prologue/first.ts';
const noticeOf = (card: Locator): Locator => card.locator('.notice');

/** Opens a card, and gives it a program that prints which runtime it's in. */
async function open(page: Page, site = ''): Promise<Locator> {
  await page.goto(site + pageOf(file));
  const card = cell(page, file);
  await rewrite(card, () => "console.log(typeof process === 'undefined' ? 'the browser' : 'Node.js');");
  return card;
}

async function clickAndReload(card: Locator, name: string): Promise<void> {
  await Promise.all([card.page().waitForEvent('load'), card.getByRole('button', { name }).click()]);
  await whenReady(card.page());
}

test('the runtime menu works by keyboard and fits a phone, and the card offers a way on if a WebContainer is slow or breaks', async ({
  page,
}) => {
  const standIn = await serveStandIn();
  await setWebContainerOrigin(page, standIn.origin);
  await page.setViewportSize(smallest);
  const card = await open(page);
  await expectChoice(card, 'Automatic');
  await menuOf(card).press('Enter');
  const choices = card.getByRole('group', { name: 'Where programs run' });
  await expect(choices).toContainText('real Node.js, with npm and HTTP servers');
  await expect(choices).toBeInViewport({ ratio: 1 });
  expect(await overflow(page)).toBe(0);
  expect(await findAxeViolations(page, { part: '.tools' })).toEqual([]);
  await page.keyboard.press('Tab');
  await expect(choices.getByRole('button', { pressed: true })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(choices).toBeHidden();
  await expect(menuOf(card)).toBeFocused();

  const allowBoot = await holdBack(page, /\/headless\?/);
  await chooseRuntime(card, 'WebContainer');
  await expect(noticeOf(card)).toContainText('Starting a WebContainer');
  await card.locator('.go').getByRole('button', { name: 'Use a Web Worker' }).click();
  await expect(outputOf(card)).toHaveText('the browser');
  await expect(noticeOf(card)).toBeHidden();
  await expectChoice(card, 'Web Worker');

  allowBoot();
  await chooseRuntime(card, 'WebContainer');
  await expect(outputOf(card)).toHaveText('Node.js');
  await expectChoice(card, 'WebContainer');
  standIn.fail('The kernel is gone');
  await expect(noticeOf(card)).toContainText('StackBlitz says: “The kernel is gone.”');
  await card.getByRole('button', { name: 'Restart the WebContainer' }).click();
  await run(card);
  await expect(outputOf(card)).toHaveText('Node.js');

  await chooseRuntime(card, 'Web Worker');
  await expect(outputOf(card)).toHaveText('the browser');
  await closeAfterPage(page, standIn);
});

test('if StackBlitz can’t be reached, the card says so, and the program still runs', async ({ page }) => {
  await setWebContainerOrigin(page, `http://localhost:${await findFreePort()}`);
  await page.clock.install();
  const card = await open(page);
  const frame = await page.evaluateHandle(() => ({
    loaded: new Promise<void>((resolve) => {
      const onLoad = ({ target }: Event): void => {
        if (target instanceof HTMLIFrameElement && target.src.includes('/headless')) resolve();
      };
      document.addEventListener('load', onLoad, true);
    }),
  }));
  await runBy(card, async () => {
    await chooseRuntime(card, 'WebContainer');
    await frame.evaluate(({ loaded }) => loaded);
    // The page gives up on a frame that stays silent for this long.
    await page.clock.fastForward(8_000);
  });
  await expect(noticeOf(card)).toContainText(
    'StackBlitz didn’t answer, so the WebContainer hasn’t started. Your browser or your network may be blocking StackBlitz.',
  );
  await expect(noticeOf(card)).toContainText('Your program runs in a Web Worker instead.');
  await expect(outputOf(card)).toHaveText('the browser');
  await expectChoice(card, 'Web Worker');
  await expectChoice(await open(page), 'Web Worker');
});

test.describe('on a host that can’t send the cross-origin isolation headers', () => {
  test.use({ serviceWorkers: 'allow' });
  test('a service worker adds the headers before the book is cached, and can be removed again', async ({
    page,
    context,
  }) => {
    const folder = resolve(import.meta.dirname, '../../dist');
    const host = await serve({
      folder,
      port: 0,
      host: 'localhost',
      base: '/book/',
      isolation: false,
      strictPort: false,
    });
    const standIn = await serveStandIn();
    await setWebContainerOrigin(page, standIn.origin);
    // Stall one page, so that the service worker never finishes caching the book.
    await context.route(`${host.url}1-client/`, () => {});
    const stalled = context.waitForEvent('request', (request) => request.url() === `${host.url}1-client/`);
    const card = await open(page, host.url);
    await toggleMenu(card);
    await stalled;
    await expect(card.getByRole('button', { name: /^WebContainer/ })).toBeDisabled();
    await clickAndReload(card, 'Add the headers with a service worker');
    await expectChoice(card, 'WebContainer');
    await expect(card).toContainText('typeof process');
    await run(card);
    await expect(outputOf(card)).toHaveText('Node.js');
    await toggleMenu(card);
    await clickAndReload(card, 'Remove the service worker');
    await expectChoice(card, 'Web Worker');
    expect(await page.evaluate(() => crossOriginIsolated)).toBe(false);
    await closeAfterPage(page, host, standIn);
  });
});
