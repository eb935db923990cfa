/** Tests how readers interact with the story on the title page. tests/explain/story tests its content. */
import { readFileSync } from 'node:fs';
import { oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page } from '@playwright/test';
import { recordedStory } from '../released/recordings.ts';
import { cell } from './cell-card.ts';
import {
  chapterPages,
  expect,
  findAxeViolations,
  holdBack,
  overflow,
  phone,
  stepPages,
  test,
} from './fixtures.ts';

const laptop = { width: 1440, height: 900 };

test.use({ viewport: laptop });

const scene = (page: Page, id: string): Locator => page.locator(`#scene-${id}`);
const button = (within: Page | Locator, name: string): Locator =>
  within.getByRole('button', { name, exact: true });
const expectAtScene = (page: Page, id: string): Promise<void> =>
  expect(page.locator('one-pod-story')).toHaveAttribute('data-at', id);

/** Whether an element's first and last lines are clear of the picture and the scene navigation bar. */
const isUncovered = (part: Locator): Promise<boolean> =>
  part.evaluate((element) => {
    const { left, top, bottom } = element.getBoundingClientRect();
    return [top + 8, bottom - 8].every((y) => element.contains(document.elementFromPoint(left + 4, y)));
  });

/** Resolves when the page hasn't scrolled for 20 frames. */
const waitForScrollEnd = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    for (let stillFrames = 0; stillFrames < 20;) {
      const before = scrollY;
      await new Promise(requestAnimationFrame);
      stillFrames = scrollY === before ? stillFrames + 1 : 0;
    }
  });

const EXAMPLES = 'Try another command, or your YAML';

const manifest = `apiVersion: v1
kind: Secret
metadata: {name: keys}
stringData: {key: hunter2}
---
apiVersion: v1
kind: Pod
metadata: {name: shop}
spec:
  serviceAccountName: shop
  containers: [{name: shop, image: nginx}]
`;

test('a command that’s submitted before the page’s script has loaded still runs', async ({ page }) => {
  const release = await holdBack(page, /_astro\/.*\.js/);
  await page.goto('', { waitUntil: 'commit' });
  await expect(scene(page, 'poster')).toBeAttached();
  await page.getByRole('textbox').fill('kubectl run early --image nginx');
  await button(page, 'Follow it').click();
  release();
  await expectAtScene(page, 'send');
  await expect(scene(page, 'store')).toContainText('early');
});

test('the story’s navigation, examples and switches work before the engine has loaded', async ({ page }) => {
  // Leave the page's prefetch of the engine pending forever.
  await page.route('**/runtime/**', () => {});
  await page.goto('');
  await page.keyboard.press('Enter');
  await expectAtScene(page, 'send');
  await expect(button(page, 'Next')).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expectAtScene(page, 'check');
  await scene(page, 'check').getByRole('switch').check();
  await expect(scene(page, 'process')).toContainText('Your webhook’s log followed');
  await scene(page, 'schedule').getByRole('switch').check();
  await expect(scene(page, 'bind')).toContainText('The stored Pod names node-3');
  await scene(page, 'sandbox').evaluate((section) => section.scrollIntoView());
  await expectAtScene(page, 'sandbox');
  await expect(scene(page, 'sandbox')).toContainText('The picture: Inside node-3');
  expect(await findAxeViolations(page)).toEqual([]);

  await button(page, EXAMPLES).click();
  await button(page, 'A typo in the tag').click();
  await expect(scene(page, 'image')).toContainText('nginx:latets: not found');
  await expect(scene(page, 'process')).toBeHidden();
  await expect(page.getByRole('listitem').filter({ hasText: /^The kubelet writes back$/ })).toBeVisible();
  await button(page, 'Run it without the typo').click();
  await expect(scene(page, 'process')).toBeVisible();
});

test('an edited webhook can reject the Pod, and the edit survives a reload', async ({ page }) => {
  await page.goto('');
  const check = scene(page, 'check');
  await check.evaluate((section) => section.scrollIntoView());
  await button(check, 'Edit code').click();
  await button(check, 'Run').click();
  await expect(check.getByRole('region', { name: /^Calls/ })).toContainText('nginx → patch');
  await expect(button(check, 'Run')).toBeInViewport({ ratio: 1 });
  const source = readFileSync('content/story/webhook.ts', 'utf8');
  const type = (text: string) => check.getByRole('textbox').fill(text, { force: true });
  await type(source.replace('allowed: true', 'allowed: tru('));
  await expect(check.getByRole('alert').first()).toContainText('Your webhook has an error in line');
  await type(source.replace('allowed: true', 'allowed: false'));
  await expect(check).toContainText('Your webhook said no');
  await expect(scene(page, 'store')).toBeHidden();
  await page.reload();
  await expect(check.getByRole('switch', { name: 'Add the edited webhook' })).not.toBeChecked();
});

test('an uploaded UTF-16 manifest runs, and its share link omits Secret values and doesn’t run automatically', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('');
  await button(page, EXAMPLES).click();
  await button(page, 'Your own YAML').click();
  await page.getByRole('dialog').getByRole('textbox').fill('name: {{ .Values.name }}\n{{- end }}');
  await button(page, 'Run it').click();
  await expect(page.getByRole('dialog')).toContainText('looks like a Helm template');
  const buffer = Buffer.from(`\ufeff${manifest.replaceAll('\n', '\r\n')}`, 'utf16le');
  await page.getByLabel('Choose files').setInputFiles({ name: 'shop.yaml', mimeType: 'text/yaml', buffer });
  await expectAtScene(page, 'send');
  await expect(scene(page, 'report')).toContainText(/shop +1\/1 +Running/);
  await scene(page, 'bind').evaluate((section) => section.scrollIntoView());
  await expectAtScene(page, 'bind');
  await button(page, 'Copy link').click();
  await button(page.getByRole('dialog', { name: 'Put your changes in a link?' }), 'Copy link').click();
  await expect(page.getByText('without the values of Secrets')).toBeVisible();

  const friend = await context.newPage();
  await friend.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(friend.locator('.offer')).toContainText('kind: Secret');
  await expect(friend.locator('.offer')).not.toContainText('hunter2');
  await expect(scene(friend, 'store')).toContainText('pod/nginx created');
  await button(friend, 'Run this story').click();
  await expectAtScene(friend, 'bind');
  await expect(scene(friend, 'store')).toContainText('pod/shop created');

  await friend.close();

  await test.step('the summary of a pasted manifest links to its lines and the Playground, and can toggle the assumed node size', async () => {
    await button(scene(page, 'title'), 'Edit your YAML').click();
    const spec = '{containers: [{name: app, image: nginx, resources: {requests: {cpu: 4}}}]}';
    const field = page.getByRole('dialog').getByRole('textbox');
    await field.fill(`\`\`\`yaml\napiVersion: v1\nkind: Pod\nmetadata: {name: app}\nspec: ${spec}\n\`\`\``);
    await button(page, 'Run it').click();
    const summary = page.locator('.summary');
    await expect(summary).toContainText('Pod app: Ready.');
    await button(summary, 'Line 3').click();
    await expect
      .poll(() =>
        field.evaluate((each: HTMLTextAreaElement) =>
          each.value.slice(each.selectionStart, each.selectionEnd),
        ),
      )
      .toBe('kind: Pod');
    await button(page, 'Close').click();
    const size = summary.getByRole('checkbox', { name: /4 CPUs/ });
    await size.uncheck();
    await expect(summary).toContainText(/3 nodes don.t have enough CPU/);
    await size.check();
    await expect(summary).toContainText('Pod app: Ready.');
    await page.getByRole('link', { name: /^Open the Playground/ }).click();
    await page.waitForURL(/playground/);
    await expect(page.getByRole('textbox', { name: 'your.yaml' })).toContainText('cpu: 4');
    await expect(page.locator('one-pod-terminal')).toContainText('pod/app created');
  });
});

test('a webhook and a plugin saved by an earlier version (commit 990543a0) still run', async ({ page }) => {
  await page.addInitScript((saved) => {
    if (window === top) Object.assign(localStorage, saved);
  }, recordedStory.localStorage);
  await page.goto('#scene-check');
  await page.getByRole('switch', { name: 'Add the edited webhook' }).check();
  await expect(scene(page, 'process')).toContainText(`Your webhook’s ${recordedStory.pod.containers[1]}`);
  await page.getByRole('switch', { name: 'Add the edited plugin' }).check();
  await expect(scene(page, 'bind')).toContainText(`The stored Pod names ${recordedStory.pod.node}`);
});

test('“Stop the scheduler” leaves the Pod pending, can be shared or shown as code, and is undone by Next', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('#scene-watch');
  await button(page, 'Stop the scheduler').press('Enter');
  await expect(scene(page, 'watch')).toContainText('Your new Pod just waits');
  await expect(button(page, 'Start the scheduler')).toBeFocused();
  expect(await findAxeViolations(page, { part: '#scene-watch, [data-part="stage"]' })).toEqual([]);
  await button(page, 'Copy link').click();
  await expect(page.getByText('Link copied.')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await button(page, 'Show as code').click();
  await expect(page.getByRole('dialog')).toContainText("await cluster.stop('kube-scheduler');");
  await button(page.getByRole('dialog'), 'Run').click();
  await expect(page.getByRole('dialog')).toContainText(/nginx\s*0\/1\s*Pending/);
  await button(page, 'Close').click();
  await button(page, 'Next').click();
  await button(page, 'Cordon node-1').click();
  await expect(scene(page, 'schedule')).toContainText('The scheduler picks node-2');
  await expect(scene(page, 'sandbox')).toContainText('The picture: Inside node-2');

  await test.step('a sentence about a result is dimmed until the picture shows that result', async () => {
    const sentence = page.getByText('The scheduler picks node-2.');
    await expect(sentence).toHaveCSS('opacity', '1');
    await page.getByRole('slider', { name: 'Time' }).press('Home');
    await expect(sentence).toHaveCSS('opacity', '0.75');
  });

  await test.step('the link brings back the stopped scheduler', async () => {
    await page.goto(link);
    await button(page, 'Start the scheduler').click();
    await expect(scene(page, 'watch')).toContainText('lists the Pods, and finds yours');
  });
});

test('on a phone, Next pages through a scene’s text before it leaves the scene', async ({ page }) => {
  await page.setViewportSize({ ...phone, height: 660 });
  await page.goto('');
  await expect(button(page, 'Follow it')).toBeInViewport({ ratio: 1 });
  await button(page, 'Follow it').click();
  for (const id of ['send', 'check', 'store']) {
    await expectAtScene(page, id);
    await scene(page, id).getByRole('heading').click({ trial: true });
    expect(await overflow(page)).toBe(0);
    await button(page, 'More').click();
    await expect(button(page, 'Next')).toBeVisible();
    await expectAtScene(page, id);
    const text = await scene(page, id).locator('[data-part="run"]').boundingBox();
    const ruler = await page.getByRole('navigation', { name: 'Scenes' }).boundingBox();
    expect((text?.y ?? 0) + (text?.height ?? Number.NaN)).toBeLessThanOrEqual(ruler?.y ?? 0);
    await button(page, 'Next').click();
  }
});

test('on a phone, changing a scene and undoing the change keep the right text in view', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 760 });
  await page.goto('#scene-send');

  await test.step('scrolling to the next scene undoes the change, and that scene’s heading stays visible', async () => {
    await button(page, 'Stop the API server').click({ scroll: 'none' });
    await expect(scene(page, 'send')).toContainText('was refused');
    await scene(page, 'check').evaluate((section) => section.scrollIntoView());
    await expect(scene(page, 'send')).not.toContainText('was refused');
    await expect.poll(() => isUncovered(scene(page, 'check').getByRole('heading'))).toBe(true);
  });

  await test.step('the change’s result and heading are visible, and the focus stays in the current scene', async () => {
    await scene(page, 'watch').evaluate((section) => section.scrollIntoView());
    await expectAtScene(page, 'watch');
    const watch = scene(page, 'watch');
    await button(watch, 'Stop the scheduler.').click();
    await expect(watch).toContainText('The older Pod keeps serving');
    for (const part of [watch.getByRole('heading'), watch.locator('.invitation').locator('[aria-live]')])
      await expect.poll(() => isUncovered(part)).toBe(true);
    await button(watch, 'Undo').press('Enter');
    await expect(button(watch, 'Stop the scheduler.')).toBeFocused();
    await page.keyboard.press('ArrowLeft');
    await expectAtScene(page, 'store');
    await expect(scene(page, 'store').getByRole('heading')).toBeFocused();
  });

  await test.step('Next undoes the change, and still scrolls to the next heading', async () => {
    for (const id of ['check', 'send']) {
      await page.keyboard.press('ArrowLeft');
      await expectAtScene(page, id);
    }
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    // While the picture pans, Playwright would try to scroll the button into view. The picture is sticky, so
    // that would only scroll the page to another scene.
    await button(page, 'Stop the API server').click({ scroll: 'none' });
    await expect(scene(page, 'send')).toContainText('was refused');
    await button(page, 'Next').click();
    await expect(scene(page, 'send')).not.toContainText('was refused');
    await expectAtScene(page, 'check');
    // Wait for scrolling to end, because the heading is briefly visible even if the page overshoots.
    await waitForScrollEnd(page);
    expect(await isUncovered(scene(page, 'check').getByRole('heading'))).toBe(true);
  });
});

test('the title page offers examples, links into the book, and a poster', async ({ page }) => {
  await page.goto('');

  await test.step('the first screen has two buttons and three links, and the examples open by keyboard', async () => {
    const title = scene(page, 'title');
    await expect(title.getByText('a free book')).toBeInViewport();
    await expect(title.getByRole('button')).toHaveText(['Follow it', EXAMPLES]);
    await expect(title.getByRole('link')).toHaveText(['Start chapter 1', /scoring/, /admission hook/]);
    await button(page, EXAMPLES).press('Enter');
    await expect(title.getByRole('group').getByRole('button')).toHaveCount(6);
    await page.keyboard.press('Tab');
    await expect(button(page, 'A plain Pod')).toBeFocused();
  });

  await test.step('the story only leads to the chapters, and #contents opens with them', async () => {
    const chapters = [/^\s*1 kubectl/, /^\s*2 /, /^\s*3 /, /^\s*4 /, /^\s*5 /];
    await expect(scene(page, 'onward').getByRole('link')).toHaveText(['Start chapter 1', ...chapters]);
    await expect(page.locator('#contents')).toBeHidden();
    await page.goto('#contents');
    await expect(page.locator('#contents .chapter-cards')).toBeInViewport();
    await expect(page.locator('#contents').getByRole('link')).toContainText([
      ...chapters,
      'Part 2: The full cluster',
      'Authentication',
      'Part 3: The rest of its life',
    ]);
  });

  // built-pages.spec.ts and journey-reader.spec.ts check the Next links from step 1 on.
  await test.step('each page’s main button leads through the five chapters to step 1, without scripts', async () => {
    const paths = [...chapterPages, '0-prologue/', stepPages[0]].map((path) => `/${path}`);
    for (const link of [page.locator('.to-book a').first(), scene(page, 'onward').locator('.main-button')])
      await expect(link).toHaveJSProperty('pathname', paths[0]);
    const findTarget = async (path: string): Promise<string> => {
      const html = new DOMParser().parseFromString(await (await fetch(path)).text(), 'text/html');
      const href = html.querySelector('main a.main-button')?.getAttribute('href') ?? '';
      return new URL(href, location.origin + path).pathname;
    };
    const targets = await Promise.all(paths.slice(0, -1).map((path) => page.evaluate(findTarget, path)));
    expect(targets).toEqual(paths.slice(1));
  });

  await test.step('the poster can be saved, and printed by itself', async () => {
    await page.evaluate(() => Object.assign(window, { print() {} }));
    const download = page.waitForEvent('download');
    await button(page, 'Save the poster').click();
    expect((await download).suggestedFilename()).toMatch(/^one-pod-poster.*\.png$/);
    await button(page, 'Print').click();
    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('.printed-poster')).toBeVisible();
    await expect(page.locator('.printed-poster')).toContainText('Saiyam Pathak');
    await expect(page.locator('one-pod-story')).toBeHidden();
  });
});

for (const [[where, viewport], details] of oneThenSoak([
  ['phone', phone],
  ['laptop', laptop],
] as const))
  test(`on a ${where}, a link on the first screen opens chapter 2’s card`, details, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.goto('');
    await scene(page, 'title').getByRole('link', { name: 'Write an admission hook' }).press('Enter');
    const card = cell(page, 'cluster/run.ts');
    await expect(card.getByText('admission.ts', { exact: true }).filter({ visible: true })).toBeInViewport();
    await expect(card.locator('[data-part="code"] .line').first()).toBeInViewport();
  });

test('at 200% zoom, a scene’s text is next to the picture, and a tablet’s picture has the full width', async ({
  page,
}) => {
  await page.setViewportSize({ width: 683, height: 384 });
  await page.goto('');
  await button(page, 'Follow it').click();
  await expectAtScene(page, 'send');
  const send = scene(page, 'send');
  for (const part of [send.getByRole('heading'), send.locator('p:has(> .claim)').last()])
    await expect.poll(() => isUncovered(part)).toBe(true);
  await page.setViewportSize({ width: 820, height: 1180 });
  await expect(page.locator('one-pod-story .picture')).toHaveCSS('width', '820px');
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the story is an article with a picture for each scene, and a link opens a chapter’s card', async ({
    page,
  }) => {
    await page.goto('');
    await expect(page.locator('.scene:visible .world-still')).toHaveCount(10);
    await expect(scene(page, 'schedule')).toContainText('node-1 beat node-2 by 3 points');
    await expect(page.locator('one-pod-story').getByRole('button')).toHaveCount(0);
    await scene(page, 'title').getByRole('link', { name: 'Change the scheduler’s scoring' }).press('Enter');
    await expect(cell(page, 'cluster/run.ts').getByText('export function score')).toBeInViewport();
  });
});
