/**
 * Checks that a chapter's or a step's program gives the same result in a WebContainer as in the sandbox, whether the page
 * switches automatically or the reader chooses it.
 */

import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { devices, type Locator, type Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { type RunningServer, serve } from '../../src/cli/site/site-server.ts';
import { unpackParts } from '../../src/cli/site/unpack-parts.ts';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { startHeaders } from '../../src/runtime/site-marks.ts';
import { serveSilence, serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import { cell, codeOf, openEditor, outputOf, pageOf, rewrite, run, runBy, statusOf } from './cell-card.ts';
import { closeUpOf } from './close-up-controls.ts';
import { expect, holdBack, readThrough, test, waitForPrefetches } from './fixtures.ts';
import { openPage } from './own-pages.ts';
import {
  chooseRuntime,
  closeAfterPage,
  expectChoice,
  setWebContainerOrigin,
  toggleMenu,
} from './runtime-menu.ts';
import { kubectl, lastAnswer } from './terminal.ts';
import { unpackForServer } from './unpacked-workshop.ts';

test.use({ bypassCSP: true });

const SCORE = 'steps/score.ts';
const favorNode2 = (text: string): string => text.replace("'none'", "'node-2'");

const serveAsNpmStart = (folder = process.env.SITE_FOLDER ?? 'dist'): Promise<RunningServer> =>
  serve({
    folder,
    port: 0,
    host: 'localhost',
    base: '/',
    isolation: true,
    strictPort: false,
    pageHeaders: startHeaders,
  });

let site: RunningServer;
test.beforeAll(async () => {
  site = await serveAsNpmStart();
});
test.afterAll(() => site.close());

async function open(page: Page, file = SCORE, url = site.url): Promise<Locator> {
  await page.goto(url + pageOf(file));
  // Wait for the picture, because it would rerun the program if it loaded after an edit.
  await closeUpOf(page);
  return cell(page, file);
}

async function expectMenuText(card: Locator, text: string): Promise<void> {
  await toggleMenu(card);
  await expect(card.getByRole('group', { name: 'Where programs run' })).toContainText(text);
  await toggleMenu(card);
}

/** Checks where the last run happened. The card only mentions a WebContainer. */
async function expectRanIn(card: Locator, place: 'Web Worker' | 'WebContainer'): Promise<void> {
  const isContainer = place === 'WebContainer';
  await expect(card.locator('.ran-in')).toHaveText(isContainer ? ['Ran in a WebContainer'] : []);
  expect(await card.evaluate(({ cell }: CellElement) => cell.state.resultRun.value?.ranIn)).toBe(
    isContainer ? 'webcontainer' : 'sandbox',
  );
}

async function expectRunIn(card: Locator, place: 'Web Worker' | 'WebContainer'): Promise<void> {
  await run(card);
  await expectRanIn(card, place);
  await expect(statusOf(card)).toHaveText(/^Ran(?: with your change)?$/);
  await expect(card.locator('.notice:not([data-notice="link"]), .error')).toHaveCount(0);
}

const answerOf = (card: Locator): Promise<unknown> =>
  Promise.all(
    [card.page().locator('.close-up-stage'), card.locator('.result .sentence'), outputOf(card)].map((part) =>
      part.textContent(),
    ),
  );

/** Starts recording the messages of `announce`, and returns a function that gets them. */
async function recordAnnouncements(page: Page): Promise<() => Promise<string[]>> {
  const announcements = await page.evaluateHandle(() => {
    const texts: string[] = [];
    new MutationObserver((changes) => {
      for (const { target } of changes) {
        const region = (target instanceof Element ? target : target.parentElement)?.closest(
          'body > [aria-live]',
        );
        if (region) texts.push(region.textContent.trim());
      }
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    return texts;
  });
  return () => announcements.jsonValue();
}

async function expectSameResultInContainer(card: Locator, allowBoot: () => void): Promise<void> {
  const announced = await recordAnnouncements(card.page());
  await expectRunIn(card, 'Web Worker');
  allowBoot();
  await expectMenuText(card, 'has passed the test');
  await expect(card).not.toContainText('Comparing with');
  const row = card.page().locator('#picture .step-row:not([data-stale])');
  await expect(row).toBeVisible();
  const sentence = (await card.locator('.result .sentence').textContent()) ?? '';
  const results = async (): Promise<string[]> =>
    (await announced()).filter((text) => text.startsWith(sentence));
  await expect.poll(results).toHaveLength(1);
  const inSandbox = await answerOf(card);
  await expectRunIn(card, 'WebContainer');
  await expect.poll(() => answerOf(card)).toEqual(inSandbox);
  await expect.poll(results).toHaveLength(2);
  await expect(row).toBeVisible();
}

test('step 14: Run switches to the WebContainer, but typing, linked code and a crash use the sandbox', async ({
  page,
}) => {
  const standIn = await serveStandIn();
  await setWebContainerOrigin(page, standIn.origin);
  const card = await open(page);
  const allowBoot = await holdBack(page, /\/headless\?/);
  await rewrite(card, favorNode2);
  await expectMenuText(card, 'is starting in the background');
  await expectSameResultInContainer(card, allowBoot);

  const fromContainer = await card.evaluate(({ cell: { store } }: CellElement) =>
    store.realmOf(store.run.peek()?.id)?.ask({ from: 0, to: 0, call: { index: 1 } }),
  );
  expect(fromContainer?.call).toMatchObject({ details: { returned: { root: '100' } } });

  const inThePast = await card.evaluate(({ cell: { store } }: CellElement) => {
    const position = store.run.peek()?.events.findIndex(({ step }) => step === 14) ?? 0;
    store.moment.value = { position, time: 'step 14', words: '' };
    return store.command({ kind: 'kubectl', line: 'cordon node-1' });
  });
  expect(inThePast.stdout).toBe('node/node-1 cordoned\n');
  await card.evaluate(({ cell }: CellElement) => cell.run({ purpose: 'typing' }));
  await expectRanIn(card, 'Web Worker');

  await rewrite(
    card,
    () => 'for (const call of [fetch, setTimeout]) try { call(); } catch (e) { console.log(e.message); }',
  );
  await expectRunIn(card, 'WebContainer');
  await expect(outputOf(card)).toContainText(/programs have no network.*waits in real time/s);
  await rewrite(card, () => 'console.log(typeof process, typeof globalThis.Buffer);');
  await expectRunIn(card, 'Web Worker');
  await expect(outputOf(card)).toContainText('undefined undefined');
  await expectMenuText(card, 'has passed the test');

  await page.goto(page.url() + (await encodeLink({ cell: SCORE, code: 'console.log(1);' })));
  expect(await codeOf(card)).toContain('console.log(1);');
  await expectRunIn(card, 'Web Worker');
  await expectMenuText(card, 'has code from a link');
  await card.evaluate(({ cell }: CellElement) => cell.replace('reset', cell.source.original));

  await test.step('the terminal’s cluster survives the WebContainer’s crash', async () => {
    await rewrite(card, favorNode2);
    await expectRunIn(card, 'WebContainer');
    await kubectl(page, 'label pod nginx shift=late');
    await expect(lastAnswer(page)).toContainText('labeled');
    standIn.fail('The kernel is gone');
    await page.waitForFunction(() => document.store?.runtimes.automatic.peek() === 'failed');
    await kubectl(page, 'get pods --show-labels');
    await expect(lastAnswer(page)).toContainText('shift=late');
  });
  await closeAfterPage(page, standIn);
});

test('chapter 3: after the README’s edit, a WebContainer runs all that the reader asks for, and a failed boot can be retried', async ({
  page,
}) => {
  const standIn = await serveStandIn();
  await setWebContainerOrigin(page, standIn.origin);
  await page.goto(`${site.url}3-handoff/`);
  const [card, log] = [cell(page, CHAPTERS_KEY), page.locator('#log')];
  const status = log.locator('.runtime-status');
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  const runPod = async (name: string): Promise<void> => {
    await log.locator('input').fill(`kubectl run ${name} --image nginx`);
    await page.keyboard.press('Enter');
    await expect(log).toContainText(`pod/${name} created`);
  };
  const readOutputs = (): Promise<string> =>
    card.evaluate(({ cell }: CellElement) => JSON.stringify(cell.store.latest.peek()?.outputs));

  await runPod('shop');
  await expect(status, 'a command starts no WebContainer').toHaveText('Ran in a Web Worker.');

  await test.step('a blocked boot gives its reason, and Try again works once it’s unblocked', async () => {
    const allowBoot = await holdBack(page, /\/headless\?/);
    await page.route(/\/headless\?/, (route) => route.abort('blockedbyclient'), { times: 1 });
    const announced = await recordAnnouncements(page);
    const aboutContainer = async () => (await announced()).filter((text) => text.includes('WebContainer'));
    const failure = expect.stringContaining('The WebContainer didn’t work');
    await press('Make this change');
    await expect(log).toContainText(/redis +Pending.*node-2/);
    await run(card);
    await expect(status).toHaveText('Ran in a Web Worker. Why?');
    await press('Why?');
    await expect(status).toContainText('may be blocking StackBlitz');
    await expect.poll(aboutContainer).toEqual([failure]);
    await press('Try again');
    await expect(status).toHaveText('Ran in a Web Worker. A WebContainer is starting…');
    allowBoot();
    await expect(status).toContainText('A WebContainer is ready');
    await expect.poll(aboutContainer).toEqual([failure, expect.stringContaining('A WebContainer is ready')]);
  });

  await runPod('blog');
  await expect(status).toHaveText('Ran in a WebContainer.');
  const inContainer = await readOutputs();
  await log.getByRole('button', { name: /events of kubectl run redis/ }).click();
  await log.getByRole('button', { name: 'redis → node-2' }).click();
  await expect(page.locator('#picture')).toContainText('api.bind(pod, node)');

  await test.step('typing stays in the worker, which gives the same log and the same lines', async () => {
    await openEditor(card);
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.insertText(' // Edited.');
    await expect(status).toContainText('Ran in a Web Worker.');
    expect(await readOutputs()).toBe(inContainer);
  });

  await test.step('Run, “Make this change” and a guess use the WebContainer', async () => {
    await run(card);
    await expect(status).toHaveText('Ran in a WebContainer.');
    // The warm-up stays done until its file is the book's again.
    await press('Reset tab');
    for (const ask of [
      () => press('Make this change'),
      () => page.locator('.what-if button').first().click(),
    ]) {
      await rewrite(card, (text) => text.replace('10 *', '11 *'));
      await card.evaluate(({ cell }: CellElement) => cell.run({ purpose: 'typing' }));
      await expect(status).toContainText('Ran in a Web Worker.');
      await ask();
      await expect(status).toHaveText('Ran in a WebContainer.');
    }
  });
  await closeAfterPage(page, standIn);
});

test('programs stay in the sandbox if the WebContainer gives a different trace', async ({ page }) => {
  const different = await serveStandIn({ lacks: 'the same trace' });
  await setWebContainerOrigin(page, different.origin);
  const card = await open(page);
  const reason = page.waitForEvent('console', (message) => message.text().includes('stay in a Web Worker'));
  await expectRunIn(card, 'Web Worker');
  expect((await reason).text()).toMatch(/Event \d+ is/);
  await expectRunIn(card, 'Web Worker');
  await page.reload();
  await expectMenuText(card, 'didn’t work in this browser');
  await closeAfterPage(page, different);
});

test('no other origin is contacted while reading, or by Run where WebContainers are off, such as in the pack', async ({
  page,
  browser,
}) => {
  const silent = await serveSilence();
  const elsewhere: string[] = [];
  const watch = async (each: Page): Promise<Page> => {
    await setWebContainerOrigin(each, silent.origin);
    each.on('request', (request) => {
      const { origin, protocol } = new URL(request.url());
      const opensPage = request.isNavigationRequest() && request.frame() === each.mainFrame();
      if (protocol.startsWith('http') && !opensPage && !each.url().startsWith(origin)) elsewhere.push(origin);
    });
    return each;
  };
  const expectNoExternalRequests = async (card: Locator): Promise<void> => {
    await expectRunIn(card, 'Web Worker');
    await waitForPrefetches(card.page());
    await expectMenuText(card, 'Uses a Web Worker here');
    expect(elsewhere).toEqual([]);
  };
  const card = await open(await watch(page));
  await readThrough(page);
  await expectMenuText(card, 'Run starts a WebContainer');
  // Another server on localhost, for which the browser still has the cookie that `npm start` set.
  await expectNoExternalRequests(await open(page, SCORE, ''));
  // chosen-runtime.test.ts covers phones and tablets in Node.js.
  if (isSoak) {
    const { defaultBrowserType, ...pixel } = devices['Pixel 7'];
    const phone = await watch(await openPage(browser, pixel));
    await expectNoExternalRequests(await open(phone));
    await phone.context().close();
  }
  // The headers of `npm start` enable WebContainers, as does the API key that a pack may contain.
  const workshop = unpackForServer();
  unpackParts(`${workshop.folder}/book/runtime`);
  const pack = await serveAsNpmStart(`${workshop.folder}/book`);
  await expectNoExternalRequests(await open(page, SCORE, pack.url));
  await closeAfterPage(page, silent, pack);
  workshop.remove();
});

// In CI, service-check.spec.ts runs the steps' YAML without worker threads.
test('a manually chosen WebContainer without worker threads runs a step’s YAML', { tag: '@soak' }, async ({
  page,
}) => {
  const standIn = await serveStandIn({ lacks: 'threads' });
  await setWebContainerOrigin(page, standIn.origin);
  const card = await open(page, 'steps/runc.ts');
  await rewrite(card, (text) => text.replace('image: nginx', 'image: redis'));
  await runBy(card, () => chooseRuntime(card, 'WebContainer'));
  await expectChoice(card, 'WebContainer');
  await expect(page.locator('.close-up-stage')).toContainText('redis');
  await expect(card).toContainText('Your Pod runs redis');
  const inNode = await answerOf(card);
  await kubectl(page, 'get -f pod.yaml -o jsonpath={.spec.containers[0].image}');
  await expect(page.locator('#terminal')).toContainText('redis');
  expect(standIn.spawned).toContain('node engine/one-program.js');

  await page.keyboard.press('Escape');
  await runBy(card, () => chooseRuntime(card, 'Web Worker'));
  await expect.poll(() => answerOf(card)).toEqual(inNode);
  await closeAfterPage(page, standIn);
});
