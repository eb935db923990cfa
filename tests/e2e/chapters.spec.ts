/** Tests the five chapters that build one cluster. */
import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page } from '@playwright/test';
import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { clusterChapters } from '../../src/explain/chapters/chapters.ts';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { cell, codeOf, openEditor, run } from './cell-card.ts';
import { expect, findAxeViolations, firstVisit, overflow, phone, test } from './fixtures.ts';
import { toggleMenu } from './runtime-menu.ts';

const cardOf = (page: Page): Locator => cell(page, CHAPTERS_KEY);
const captionOf = (page: Page): Locator => page.locator('#picture .close-up-caption');
const recordOf = (page: Page): Locator => page.getByRole('region', { name: 'The stored Pod' });
const press = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();
const nextChapter = async (page: Page): Promise<void> => {
  const url = page.url();
  await page.getByRole('link', { name: /^Next chapter/ }).click();
  await page.waitForURL(({ href }) => href !== url);
};

/** Types at the end of the line that contains `line`. */
async function typeAfter(page: Page, line: string, text: string): Promise<void> {
  await openEditor(cardOf(page));
  await cardOf(page).locator('.view-line, .cm-line', { hasText: line }).click();
  await page.keyboard.press('End');
  await page.keyboard.insertText(text);
}

test('from chapter 1 on, a reader sends nginx to node-2 with admission and scoring, and it answers', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const [card, caption, log] = [cardOf(page), captionOf(page), page.locator('#log')];
  await page.goto('1-client/');
  await expect(caption).toHaveText('The three nodes are idle.');
  await press(page, 'Add run.ts');
  await expect(page.locator('.quote:not([data-pale])')).toContainText('const pod');
  await expect(log).not.toContainText('pod/nginx created');
  await expect(recordOf(page)).toBeHidden();
  await expect(page.getByRole('button', { name: 'Add run.ts' })).toHaveCSS('pointer-events', 'none');
  await page.getByRole('button', { name: 'Show “The request” in the picture' }).press('Enter');
  await expect(log).toContainText('pod/nginx created');
  await expect(recordOf(page)).toContainText(/nginx written by run\.ts.*Pending written by API server/);
  await page.goto('3-handoff/');

  await test.step('a lucky answer isn’t done, and the card shows the run in which it fails', async () => {
    await typeAfter(page, 'let points', " if (pod.metadata.labels.team === 'data') points = -points;");
    await expect(card.locator('.not-yet')).toContainText('There, db goes to node-2');
    await card.getByRole('button', { name: /^Show the run/ }).click();
    await expect(log).toContainText('kubectl run db');
    await expect(card.locator('[data-action="warm-up"]')).toHaveText('Make this change');
    await card.locator('.view-line, .cm-line', { hasText: 'let points' }).click();
    await page.keyboard.press('ControlOrMeta+Z');
    await expect(log).not.toContainText('kubectl run db');
  });

  await test.step('a typo’s error and a result are on the same screen as the edited line', async () => {
    await typeAfter(page, 'let points', ' pod.metadata.lables.team;');
    await expect(card).toContainText('Did you mean labels?');
    await expect(card.getByRole('alert').filter({ hasText: 'scheduler.ts, line' })).toBeInViewport();
    await page.keyboard.press('ControlOrMeta+Z');
    await typeAfter(
      page,
      'let points',
      " if (node.labels.disk + pod.metadata.labels.team === 'ssddata') points += 50;",
    );
    await expect(caption).toHaveText(
      'node-2 now gets 70 points for redis, instead of 20. So redis goes to node-2.',
    );
    for (const part of [
      caption,
      card.getByText('redis gets the SSD'),
      log.getByRole('button', { name: 'redis → node-2' }),
      recordOf(page).locator('dd', { hasText: 'node-2 instead of node-1' }),
      card.locator('.view-line, .cm-line', { hasText: 'let points' }),
    ])
      await expect(part).toBeInViewport();
  });

  await test.step('a building opens its file, and an earlier file changes what the scheduler does', async () => {
    await page.locator('#picture').getByRole('button', { name: 'scheduler.ts' }).press('Enter');
    await expect(card.getByRole('tab', { name: 'scheduler.ts' })).toBeFocused();
    await card.getByRole('tab', { name: 'admission.ts' }).click();
    await typeAfter(page, 'function mutate', " pod.metadata.labels.team ??= 'data';");
    await expect(card).toContainText('nginx gets the SSD, too!');
    await log.getByRole('button', { name: /events of kubectl run nginx/ }).press('Enter');
    await log.getByRole('button', { name: 'nginx → node-2' }).press('Enter');
    await expect(recordOf(page).locator('[data-new]')).toHaveText('node-2 written by scheduler.ts');
    await expect(caption).toContainText('api.bind(pod, node)');
    expect(await findAxeViolations(page)).toEqual([]);
  });

  await nextChapter(page);
  await expect(caption, 'the run without sync.ts has the earlier edits').toContainText('node-2');
  await nextChapter(page);
  await press(page, 'Send curl nginx');
  const welcome = page.locator('.welcome-page');
  await expect(welcome).toContainText(/node-2.*Welcome to nginx!/);
  await expect(caption).toContainText('nginx answers from node-2.');
  await expect(page.getByRole('button', { name: 'Original', exact: true })).toBeHidden();
  await page.getByLabel('kubectl command').fill('curl nginx');
  await page.keyboard.press('Enter');
  await expect(log.locator('pre', { hasText: 'Welcome to nginx!' })).toHaveCount(3);
  await press(page, 'Original');
  await expect(caption).toHaveText('nginx answers from node-1.');
  await press(page, 'Crash nginx');
  await expect(welcome).toContainText('connection refused');

  await page
    .locator('#the-whole-trip')
    .evaluate((heading) => heading.scrollIntoView({ behavior: 'instant' }));
  await press(page, 'Replay the whole trip');
  await expect(page.locator('.pod-trip [aria-current]')).toContainText('.ts');
  await expect(page.locator('.pod-trip ins')).toHaveText([/team \?\?= 'data'/, /points \+= 50/]);
});

test('the text leads the picture, which shows the reader’s own code or says that it doesn’t', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const [card, caption, log] = [cardOf(page), captionOf(page), page.locator('#log')];
  const readAt = (text: string): Promise<void> =>
    page
      .locator('.lesson > p', { hasText: text })
      .evaluate((paragraph) => paragraph.scrollIntoView({ block: 'center', behavior: 'instant' }));
  await page.goto('2-gate/');
  await readAt('At the second gate');
  await expect(caption).toContainText('rejects miner');
  await expect(log).not.toContainText('helper');
  const drawing = page.locator('#picture .chapter-stage');
  const firstBox = await drawing.boundingBox();

  await test.step('a command that only reads answers at the picture’s moment', async () => {
    await page.getByLabel('kubectl command').fill('kubectl get pods');
    await page.keyboard.press('Enter');
    await expect(log.locator('.command').last()).toContainText(/NAME.*nginx/s);
    await expect(log.locator('.command').last()).toBeInViewport({ ratio: 1 });
    await expect(log).not.toContainText('helper');
    await expect(caption).toContainText('rejects miner');
  });

  await test.step('the last passage keeps the picture while it’s high on the screen', async () => {
    await readAt('But helper got in');
    await expect(recordOf(page).getByRole('combobox')).toHaveValue('helper');
    await expect(log).toContainText('no team "nobody"');
    await expect(log.locator('.row'), 'the events are folded').toHaveCount(0);
    await page.locator('#try-it').evaluate(async (heading) => {
      scrollBy({ top: heading.getBoundingClientRect().top - 250, behavior: 'instant' });
      await new Promise(requestAnimationFrame);
    });
    await expect(page.locator('#try-it')).toHaveAttribute('data-pale');
    await page.mouse.wheel(0, 120);
    await expect(page.locator('#try-it')).not.toHaveAttribute('data-pale');
  });

  await test.step('the slider says its event, and marks its line in the card', async () => {
    await card.getByRole('tab', { name: 'admission.ts' }).click();
    const slider = page.getByRole('slider', { name: 'Time' });
    for (const key of ['Home', 'ArrowRight', 'ArrowRight']) await slider.press(key);
    await expect(slider).toHaveAttribute('aria-valuetext', /team=web/);
    await expect(card.locator('.setting')).toContainText("team: 'web'");
  });

  await test.step('the second task says what’s still wrong, until it’s done', async () => {
    await press(page, 'Send the stranger’s Pods');
    await expect(card.locator('.not-yet')).toContainText('miner');
    await expect(card.getByRole('region', { name: 'Your task' })).toBeFocused();
    await typeAfter(
      page,
      'const { team }',
      " if (!/^(nginx|redis)$/.test(pod.spec.containers[0].image)) throw new Status('Forbidden', 'no');",
    );
    await expect(page.locator('.chapter-task')).toHaveAttribute('data-done');
    await page.keyboard.insertText(' return;');
    await expect(card.locator('.not-yet')).toContainText(/You solved this earlier.*guest gets in/);
  });

  await test.step('a guess that comes out differently hides the answer, and saves nothing', async () => {
    const code = await codeOf(card);
    await press(page, 'No');
    await expect(page.locator('.difference')).toContainText('team=nobody');
    await expect(page.locator('.told')).toBeHidden();
    await press(page, 'Show the book’s run');
    await expect(page.locator('.told')).toBeVisible();
    await expect(log.locator('.command').last()).toContainText(/label pod nginx.*Forbidden/s);
    expect(await codeOf(card)).toBe(code);
  });

  await test.step('the reader can open a command’s events', async () => {
    await card.getByRole('tab', { name: 'admission.ts' }).click();
    await log.getByRole('button', { name: /events of kubectl run redis/ }).press('Enter');
    await expect(log.locator('.command', { hasText: 'run redis' }).locator('.row')).toHaveText([
      /sends redis/,
      /stores redis/,
    ]);
    await expect(log.locator('[aria-current]')).toContainText('stores redis');
    await expect(log, 'later commands stay').toContainText('run helper');
  });

  await test.step('the drawing has kept its size, above eight lines of log', async () => {
    expect(await drawing.boundingBox()).toEqual(firstBox);
    expect(firstBox?.height).toBeGreaterThanOrEqual(400);
    const lines = await log
      .getByRole('region', { name: 'Log' })
      .evaluate((box) => box.clientHeight / Number.parseFloat(getComputedStyle(box).lineHeight));
    expect(lines).toBeGreaterThanOrEqual(8);
  });

  await readAt('But helper got in');
  await expect(caption).toContainText('the book’s admission.ts');
  await expect(recordOf(page)).toContainText('miner written by run.ts');
  await recordOf(page).getByRole('combobox').selectOption('redis');
  await expect(recordOf(page)).toContainText('team=data');
});

test('in rush hour, edits and commands go to the cluster on the screen, and all three tasks stay done', async ({
  page,
  consoleErrors,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const [card, caption, log] = [cardOf(page), captionOf(page), page.locator('#log')];
  await page.goto('3-handoff/');
  await page.getByRole('slider', { name: 'Web Pods that arrive first' }).press('End');
  await expect(caption).toContainText('After 10 web Pods, redis is left waiting');
  await expect(page.locator('body > [aria-live]', { hasText: 'After 10 web Pods' })).toBeAttached();
  await press(page, 'get pods');
  await expect(log.locator('.command').last()).toContainText(/redis .*<none>.*web-10 .*node-3/s);
  expect(await codeOf(card)).not.toContain('get pods');
  expect(await findAxeViolations(page, { part: '#picture, #log' })).toEqual([]);

  await press(page, 'Make this change');
  await expect(card.locator('[data-action="warm-up"]')).toHaveText('✓ Done');
  await press(page, 'Edit the scheduler, with nine web Pods');
  await expect(card.locator('.not-yet')).toContainText('web-6 and web-9 got to the SSD first');
  await typeAfter(
    page,
    'that still fit',
    "\nif (pod.metadata.labels.team + node.labels.disk === 'webssd') return node.room > 1;",
  );
  await expect(card.locator('.outcome')).toContainText('All ten Pods have a node');
  for (const part of [
    card.getByText('Save a place for redis'),
    card.getByRole('slider'),
    card.getByRole('tab', { name: 'scheduler.ts' }),
    card.locator('[data-action="run"]'),
  ])
    await expect(part).toBeInViewport({ ratio: 1 });
  await test.step('an agenda’s link to the card leaves the experiment', async () => {
    await page.goto('3-handoff/#try-it');
    await expect(caption).toContainText('So redis goes to node-2.');
    await press(page, 'get pods');
    await expect(log.locator('.command').last()).toContainText(/get pods.*redis .*node-2/s);
    await expect(log.locator('.command').last()).toBeInViewport({ ratio: 1 });
    await expect(caption, 'a command that only reads').toContainText('So redis goes to node-2.');
    await expect(recordOf(page), 'a table gets the whole width').toBeHidden();
  });

  await card.getByRole('tab', { name: 'admission.ts' }).click();
  await typeAfter(page, 'function mutate', " pod.metadata.labels.team ??= 'data';");
  await expect(card.locator('.outcome')).toContainText('nginx gets the SSD, too!');
  await test.step('an edit that only Kubernetes refuses gets the full cluster’s result', async () => {
    await page.keyboard.insertText(" pod.spec.restartPolicy = 'No';");
    await expect(caption).toContainText('nginx is rejected');
    await expect(log).toContainText('Unsupported value: "No"');
  });

  await test.step('on a site without WebContainers, only Tools mentions the runtime', async () => {
    await run(card);
    await expect(page.getByRole('main')).not.toContainText(/Web Worker|WebContainer|Runs in/, {
      useInnerText: true,
    });
    await toggleMenu(card);
    await expect(card.getByRole('group', { name: 'Where programs run' })).toContainText(
      'Uses a Web Worker here',
    );
  });

  await test.step('without a network, nothing blames the files, and all of it recovers by itself', async () => {
    await page.route(/\/runtime\/|_astro\/(open-draft|explain-edits)\./, (route) => route.abort());
    await page.reload({ waitUntil: 'load' });
    await page.getByRole('slider', { name: 'Web Pods that arrive first' }).first().press('End');
    await expect(caption).toContainText('Couldn’t load');
    await expect(page.locator('#picture').getByRole('button', { name: 'Try again' })).toBeVisible();
    await page.unrouteAll();
    await expect(caption).toContainText('After 10 web Pods');
    await expect(card).not.toContainText(/Couldn.t load/);
    consoleErrors.length = 0;
  });
  await expect(page.locator('.chapter-task[data-done]')).toHaveCount(2);
  await expect(card.locator('[data-action="warm-up"]')).toHaveText('✓ Done');
});

test('on a phone, a reader does the chapters’ warm-ups, and they’re saved as one program', async ({
  page,
}) => {
  await page.setViewportSize(phone);
  await page.emulateMedia({ colorScheme: 'dark' });
  const changed = cardOf(page).locator('[title="Changed"]');
  const warmUp = async (changedTabs: number): Promise<void> => {
    await press(page, 'Make this change');
    await expect(cardOf(page).locator('.outcome')).toBeInViewport();
    await expect(captionOf(page)).toBeInViewport();
    await expect(cardOf(page).locator('.line.own').last()).toBeInViewport();
    await expect(changed).toHaveCount(changedTabs);
    expect(await overflow(page), page.url()).toBeLessThanOrEqual(0);
  };
  // card-view.test.ts runs each chapter's warm-up in Node.js.
  const earlier = clusterChapters.slice(0, isSoak ? 3 : 0);
  for (const { slug, number } of earlier) {
    await page.goto(`${slug}/`);
    await warmUp(number === 1 ? 0 : number);
  }
  await page.goto('4-node/');
  await test.step('the text stays in place when the experiment takes over the log', async () => {
    const log = page.locator('#log');
    const bottomOfLog = () => log.evaluate((box) => Math.round(box.getBoundingClientRect().bottom));
    for (const [bottom, suggestions] of [
      [560, 3],
      [480, 1],
    ] as const) {
      const top = (await bottomOfLog()) - bottom;
      await page.evaluate((top) => scrollBy({ top, behavior: 'instant' }), top);
      await expect(log.locator('fieldset button')).toHaveCount(suggestions);
    }
    expect(await bottomOfLog()).toBe(480);
  });
  await warmUp(earlier.length + 1);
  await page.getByText('Answer', { exact: true }).click();
  await press(page, 'Use this answer');
  await expect(cardOf(page).getByText('Your kubelet catches up')).toBeInViewport();
  await page.goto('5-first-breath/');
  await warmUp(earlier.length + 2);
  await expect(page.locator('#log .command').last()).toContainText('Welcome to nginx!');
  await test.step('the picture stays while the reader edits', async () => {
    await typeAfter(page, 'This only writes', ' Edited.');
    await expect(page.locator('#picture .chapter-world > svg')).toBeInViewport({ ratio: 0.9 });
    await expect(page.locator('html')).toHaveAttribute('data-picture', 'pinned');
  });
  await page.goto('your-work/');
  await expect(page.locator('one-pod-work li code')).toHaveText([CHAPTERS_KEY]);
});

test.describe(() => {
  test.use(firstVisit);

  test('neither a second tab, Reset nor a link loses an edit of the chapters', async ({ page, context }) => {
    const other = await context.newPage();
    await page.goto('3-handoff/');
    await other.goto('2-gate/');
    const card = cardOf(page);
    const original = await codeOf(card);
    for (const each of [page, other]) {
      await press(each, 'Make this change');
      await expect(cardOf(each).locator('.outcome')).toBeVisible();
    }
    const changed = card.locator('[title="Changed"]');
    await expect(changed).toHaveText(['admission.ts', 'scheduler.ts']);
    const own = await codeOf(card);
    await press(page, 'Reset tab');
    await expect(changed).toHaveText(['admission.ts']);
    await press(page, 'Undo reset');
    await expect.poll(() => codeOf(card)).toBe(own);

    await test.step('a link waits for Run, and a command at its prompt leaves the draft alone', async () => {
      await page.goto(
        `4-node/${await encodeLink({ cell: CHAPTERS_KEY, code: original.replace('10 *', '-10 *') })}`,
      );
      await expect(captionOf(page)).toHaveText('This code hasn’t run yet.');
      await press(page, 'Start the cluster');
      await expect(card.locator('[data-action="run"]')).toBeFocused();
      await expect(card).toContainText('Ran');
      await press(page, 'curl nginx');
      await expect(page.getByRole('button', { name: 'Remove curl nginx' })).toBeVisible();
      await page.goto('5-first-breath/');
      expect(await codeOf(card)).toBe(own);
    });
  });
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('a chapter shows its code, its output and a still picture', async ({ page }) => {
    await page.goto('5-first-breath/', { waitUntil: 'load' });
    await expect(cardOf(page).getByText('export function keepRunning')).toBeVisible();
    await expect(page.getByRole('region', { name: 'Log' }).locator('pre').last()).toHaveText(
      /Welcome to nginx!/,
      { useInnerText: true },
    );
    for (const text of ['They disagree. nginx answers', 'Answered by nginx on node-1'])
      await expect(page.getByText(text)).toBeVisible();
    await expect(page.getByRole('figure').locator('svg').first()).toBeVisible();
    await page.goto('4-node/', { waitUntil: 'load' });
    await expect(page.locator('figure:has(.places-pod) figcaption')).toHaveText(
      /redis and docs are left behind/,
      {
        useInnerText: true,
      },
    );
    await expect(page.getByRole('slider')).toHaveCount(0);
  });
});
