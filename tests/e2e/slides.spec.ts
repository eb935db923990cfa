/**
 * Tests the projector's slides: their pictures' controls, the code frame, and the sandbox's isolation under
 * this page's looser Content Security Policy.
 */

import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Page } from '@playwright/test';
import { SHOW_ITEM } from '../../src/browser/state/saved-work/agendas.ts';
import { buildPolicy } from '../../src/generator/html/content-security-policy.ts';
import { FIRST_RUN } from '../../src/runtime/assets.ts';
import { inlineScript } from '../../src/runtime/sandbox/frame-document.ts';
import { createInitialState } from '../../src/workshop/presenter/show-state.ts';
import { serveListener } from '../runtime/webcontainer/standin/servers.ts';
import { cell, codeOf, outputOf, pageOf, pasteProgram, run } from './cell-card.ts';
import { setControl } from './close-up-controls.ts';
import { expect, test } from './fixtures.ts';
import { expectHarmless, prepareAttackTargets } from './hostile/attack.ts';
import { createAttacks } from './hostile/attacks.ts';
import { startRuntimeSite } from './runtime-site.ts';

const SCORE = 'steps/score.ts';

/**
 * Matches the attacks that a page's permission to frame the site could help: those on the site, on the page,
 * on frames and with markup. hostile.spec.ts runs all attacks under the sandbox's own policy.
 */
const ABOUT_FRAMES = /site|page|frame|navigation|HTML|^fetch$/;

test.use({ viewport: { width: 1280, height: 720 } });

async function advanceToSlide(page: Page, title: string): Promise<void> {
  await expect(page.locator('.slide')).toBeVisible();
  const heading = page.getByRole('heading', { name: title });
  for (let count = 0; count < 100 && !(await heading.isVisible()); count++)
    await page.keyboard.press('PageDown');
  await expect(heading).toBeVisible();
}

test('using a slide’s controls and editor doesn’t change the instructor’s saved program', async ({
  page,
}) => {
  await page.goto(pageOf(SCORE));
  await pasteProgram(cell(page, SCORE), "console.log('my own');\n");
  await run(cell(page, SCORE));
  const atStep = JSON.stringify({ ...createInitialState('hands-on'), row: 'step score' });
  await page.evaluate(([key, state]) => localStorage.setItem(key, state), [SHOW_ITEM, atStep] as const);
  await page.goto('projector/');
  await expect(page.getByRole('heading', { name: 'Why does your favorite node lose?' })).toBeVisible();
  const caption = page.locator('.slide-caption');

  await test.step('moving the pointer reveals the controls, and the next slide has the original run again', async () => {
    const control = page.getByRole('group', { name: 'Favorite' });
    await expect(control).toBeAttached();
    await expect(control).not.toBeInViewport();
    await page.mouse.move(600, 300);
    await expect(control).toBeInViewport();
    await setControl(page.locator('.slide .close-up'), 'favorite', 'node-2', 'mouse');
    await expect(caption).toContainText('node-2');
    await expect(page.getByRole('button', { name: 'Reset' })).toBeVisible();
    await advanceToSlide(page, 'What if');
    await expect(caption).toContainText('Before: node-1 wins');
  });

  await test.step('the code runs in a frame, which forwards the navigation keys to the slides', async () => {
    await page.keyboard.press('c');
    const card = page.frameLocator('.slide-code').locator('one-pod-cell[data-projected]');
    await expect(card).toContainText('Not run yet');
    await expect(card).toContainText('favorite');
    await pasteProgram(card, "console.log('on the slide');\n");
    await run(card);
    await expect(outputOf(card)).toContainText('on the slide');
    await page.keyboard.press('Escape');
    await expect(caption).toContainText('Before: node-1 wins');
    await page.keyboard.press('c');
    await expect(card.getByRole('button', { name: 'Run', exact: true })).toBeFocused();
    await page.keyboard.press('PageDown');
    await expect(page.locator('.slide-code')).toHaveCount(0);
    await page.keyboard.press('PageDown');
    await expect(caption.filter({ hasText: 'Before:' })).toHaveCount(0);
  });

  await page.goto(pageOf(SCORE));
  await expect.poll(() => codeOf(cell(page, SCORE))).toContain('my own');
});

test('only the projector and the presenter may frame the book, and the projector’s sandbox still blocks attacks', async ({
  page,
  request,
  baseURL,
  consoleErrors,
}) => {
  for (const path of ['projector/', 'class/', pageOf(SCORE)])
    expect(/frame-src 'self'/.test(await (await request.get(path)).text()), path).toBe(
      path !== pageOf(SCORE),
    );

  const [site, listener] = await Promise.all([startRuntimeSite('small'), serveListener()]);
  try {
    const { origin } = new URL(baseURL ?? '');
    // Allow the hash of the fake engine's frame script. The rest of the page's policy is unchanged.
    const { 'frame.js': frame } = await (await request.get(`${site.plain}/${FIRST_RUN}`)).json();
    const [hash] = /'sha256-.*?'/.exec(buildPolicy([inlineScript(frame)])) ?? [];
    await page.route('**/projector/', async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replace('script-src ', `$&${hash} `) });
    });
    // Go to a slide without a picture, because `expectHarmless` also measures the page's response time.
    await page.goto('projector/#90-minutes');
    await page.keyboard.press('PageDown');
    await expect(page.locator('.slide')).toContainText('What happens next?');
    // Serve the test page's script and the fake engine, which aren't part of the built book.
    await page.route(
      (url) => url.origin === origin && /^\/[^/]+\.js(?:on)?$/.test(url.pathname),
      async (route) =>
        route.fulfill({ response: await request.get(site.plain + new URL(route.request().url()).pathname) }),
    );
    await page.addScriptTag({ url: '/page.js', type: 'module' });
    await prepareAttackTargets(page);
    for (const attack of createAttacks(listener.origin, origin).filter(({ endless }) => !endless))
      if (isSoak || ABOUT_FRAMES.test(attack.name)) await expectHarmless(page, attack, listener.hits);
    // The browser logs each request that it blocks.
    consoleErrors.length = 0;
  } finally {
    await Promise.all([site.close(), listener.close()]);
  }
});
