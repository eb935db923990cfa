/** The pages of "Your first day". tests/explain/first-day has the other repairs and near misses. */

import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { faults } from '../../src/explain/first-day/faults.ts';
import { FIRST_DAY_KEY, puzzlePath, puzzles } from '../../src/explain/first-day/puzzles.ts';
import { bookTextAfter } from '../../src/explain/first-day/repairs.ts';
import { readCardText } from '../../src/generator/programs/card-files.ts';
import { fileIn, withFile } from '../../src/runtime/card-text.ts';
import { cell, codeOf, editorOf, outputOf, rewrite } from './cell-card.ts';
import { expect, findAxeViolations, firstVisit, overflow, smallest, test } from './fixtures.ts';
import { kubectl, lastAnswer, lineOf, logOf, terminalOf } from './terminal.ts';

const laptop = { width: 1280, height: 720 };

test.use({ ...firstVisit, viewport: laptop });

const cardOf = (page: Page): Locator => cell(page, FIRST_DAY_KEY);
const verdictOf = (page: Page): Locator => page.locator('.verdict');
const pictureOf = (page: Page): Locator => page.locator('.puzzle-picture');
const mainButtonOf = (page: Page): Locator =>
  page.locator(':is(.day-replay, #puzzle > .onward) > .main-button');
const stopsOf = (page: Page): Locator => pictureOf(page).locator('.clock-track > span');
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true }).first();

/** Replaces the first line of a file that has `old`. Each line of `text` gets that line's indentation. */
type Edit = readonly [file: string, old: string, text: string];

function applyEdit(code: string, [file, old, text]: Edit): string {
  const edited = fileIn(code, file)?.replace(new RegExp(`^( *).*${old}.*`, 'm'), (_, indent) =>
    text.replace(/^/gm, indent),
  );
  return withFile(code, file, edited ?? '');
}

/** Makes an edit in the editor. It's one input, because a half-typed line could add a fault to the picture. */
async function retype(page: Page, ...[file, old, text]: Edit): Promise<void> {
  const card = cardOf(page);
  await card.getByRole('tab', { name: file }).click();
  await card.locator('.card :is(.code .line, .cm-line):visible', { hasText: old }).first().click();
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  await page.keyboard.press('End');
  await page.keyboard.press('Shift+Home');
  const line =
    fileIn(await codeOf(card), file)
      ?.split('\n')
      .find((each) => each.includes(old)) ?? '';
  await page.keyboard.insertText(text.replaceAll('\n', `\n${/^ */.exec(line)?.[0]}`));
}

/** Each puzzle's symptom, a repair, and the start of the sentences about the win. */
const day: readonly (readonly [symptom: string, edits: Edit[], win: string])[] = [
  ['unknown authority', [['config.yaml', 'name: company', '- name: old']], 'You’re connected.'],
  [
    'cannot create',
    [['pod.yaml', 'name: intranet', 'name: intranet\nnamespace: web']],
    'You may create Pods',
  ],
  [
    'breaks rule 1',
    [['pod.yaml', 'containers:', 'securityContext: {runAsNonRoot: true}\ncontainers:']],
    'intranet is stored.',
  ],
  [
    'Pending',
    [
      ['pod.yaml', 'pool:', 'pool: shared'],
      ['pod.yaml', 'cpu:', 'cpu: 1'],
    ],
    'intranet has a node.',
  ],
  [
    'ContainerCreating',
    [['webhook.ts', 'company-certs', "share(pod, 'company-certs-v2', 'trust');"]],
    'intranet has its volumes',
  ],
  [
    'ImagePullBackOff',
    [['pod.yaml', 'containers:', 'imagePullSecrets: [{name: company-registry}]\ncontainers:']],
    'The node has the image.',
  ],
  [
    'CreateContainerConfigError',
    [
      [
        'pod.yaml',
        'securityContext:',
        'securityContext: {runAsUser: 101}\nvolumes: [{name: a, emptyDir: {}}, {name: b, emptyDir: {}}]',
      ],
      [
        'pod.yaml',
        'resources:',
        'volumeMounts: [{name: a, mountPath: /var/cache/nginx}, {name: b, mountPath: /run}]\nresources:',
      ],
    ],
    'intranet answers!',
  ],
];

const reasons = [
  ['Wrong CA'],
  ['In default'],
  ['Rule 1'],
  ['Selector', 'CPU'],
  ['Volume'],
  ['No login'],
  ['Root', '/var/cache'],
];

/** Repairs the puzzle that's open, and checks its page before and after. */
async function repair(page: Page, index: number): Promise<void> {
  const [symptom = '', edits = [], win = ''] = day[index] ?? [];
  await expect(verdictOf(page)).toContainText(new RegExp(`^Not solved yet.*${symptom}`));
  await expect(verdictOf(page)).toBeInViewport({ ratio: 1 });
  await expect(cardOf(page).getByRole('tab')).toHaveCount(index < 4 ? 3 : 4);
  await expect(terminalOf(page)).toContainText(symptom);
  await expect(cardOf(page).locator('.code .line').nth(11)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('link', { name: ': stuck' })).toHaveCount(index < 3 ? 1 : 0);
  for (const edit of edits) {
    await retype(page, ...edit);
    await cardOf(page).evaluate(({ cell }: CellElement) => cell.runs.settled());
  }
  await expect(verdictOf(page)).toContainText(win);
  await expect(stopsOf(page)).toHaveText([...(reasons[index] ?? []), 'Your repair']);
  await expect(pictureOf(page)).toContainText('This is your own run.');
  for (const part of [page.locator('.goal'), verdictOf(page), pictureOf(page)])
    await expect(part).toBeInViewport();
  await expect(page.getByRole('link', { name: ': passed' })).toHaveCount(index + 1);
  await (index < 6 ? page.keyboard.press('Alt+K') : button(page, 'Back to the terminal').click());
  await expect(lineOf(page)).toBeFocused();
  await expect(pictureOf(page)).toBeHidden();
  for (const part of [page.locator('#run-map'), terminalOf(page)]) await expect(part).toBeVisible();
  await expect(mainButtonOf(page)).toHaveText(index < 6 ? /^Next/ : /^Replay/);
}

test('a reader goes from a step to the puzzles, repairs them, watches the replay, and finds them in Your work', async ({
  page,
}) => {
  test.slow();
  // Outside a soak run, the reader only visits the first puzzle and the last.
  const later = isSoak ? [1, 2, 3, 4, 5, 6] : [6];
  const name = 'Puzzle 1: Why won’t kubectl connect?';
  await test.step('a step and Your work lead to the first puzzle, under the same name', async () => {
    await page.goto('1-client/tcp-and-tls/');
    await page.locator('.step-ending').scrollIntoViewIfNeeded();
    // The step only saves the reader's progress once they've begun to read.
    await page.waitForFunction(() => localStorage.getItem('one-pod.kept'));
    await page
      .locator('.step-ending')
      .getByRole('link', { name: `Next: ${name}` })
      .click();
    await expect(page).toHaveTitle(`${name} · One Pod`);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(name);
    await expect(page.locator('.contents-menu > summary')).toContainText(name);
    await page.waitForFunction(() => localStorage.getItem('one-pod.kept')?.includes('openedPuzzles'));
    await page.goto('1-client/post/');
    await expect(page.locator('[data-after-puzzle="connect"]')).toBeVisible();
    await page.goto('your-work/');
    await page.getByRole('main').getByRole('link', { name }).click();
    await page.waitForURL(/first-day\/connect/);
  });
  await repair(page, 0);
  if (!isSoak) {
    const edits = day.slice(0, -1).flatMap(([, each]) => each);
    await rewrite(cardOf(page), (original) => edits.reduce(applyEdit, original));
  }
  await test.step('/first-day/ lists the puzzles, and marks the solved one', async () => {
    await page.locator('.contents-menu > summary').click();
    await expect(page.getByRole('banner').getByRole('link', { name })).toHaveAttribute(
      'aria-current',
      'page',
    );
    await page.getByRole('link', { name: '7 puzzles' }).click();
    await page.waitForURL('first-day/');
    const list = page.getByRole('main').getByRole('list');
    await expect(list.getByRole('link', { name: /^Puzzle \d: / })).toHaveCount(7);
    await expect(list.getByRole('link', { name: /solved$/ })).toHaveText([name]);
    await page.setViewportSize(smallest);
    expect(await overflow(page)).toBeLessThanOrEqual(0);
    expect(await findAxeViolations(page)).toEqual([]);
    await page.setViewportSize(laptop);
  });
  for (const index of later)
    await test.step(`puzzle ${index + 1}`, async () => {
      await page.goto(puzzlePath(puzzles[index] ?? { id: '' }));
      await repair(page, index);
    });
  await test.step('under reduced motion, the keyboard steps through the replay', async () => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await mainButtonOf(page).click();
    const replay = page.getByRole('dialog');
    await expect(replay.locator('.replay-time')).toHaveText('0 ms');
    for (const { memory } of faults) {
      await page.keyboard.press('Enter');
      await expect(replay).toContainText(memory.replaceAll('`', ''));
    }
    await expect(replay.locator('.close-up-caption')).toContainText('as user 101');
    expect(await findAxeViolations(page)).toEqual([]);
    await page.keyboard.press('Enter');
    await expect(replay).toContainText(/Priya.*Welcome to nginx!/s);
    await replay.getByRole('link', { name: 'See your day in one table' }).click();
    await expect(page.getByRole('heading', { name: 'Your day in one table' })).toBeInViewport();
    await expect(terminalOf(page)).toBeVisible();
  });
  await test.step('only the reader’s lines are marked, although the book’s repairs differ', async () => {
    await page.reload();
    await expect(pictureOf(page)).toContainText('This is the book’s run');
    await cardOf(page).getByRole('tab', { name: 'pod.yaml' }).click();
    await expect(cardOf(page).locator('.line.own', { hasText: 'pool: shared' })).toBeAttached();
    await expect(cardOf(page).locator('.line.own', { hasText: 'nodeSelector:' })).toHaveCount(0);
  });
  await page.goto('your-work/');
  // The list has the card's draft, the first puzzle and the later ones.
  await expect(page.locator('[data-part="list"] a[href*="first-day/"]')).toHaveCount(2 + later.length);
  await test.step('the night starts with a copy of the reader’s pod.yaml', async () => {
    await page.goto('7-life/night/');
    await expect(page.locator('one-pod-cell .code')).toContainText(/pool: shared.*Service.*namespace: web/s);
  });
});

test('a puzzle’s page catches up, resets, makes a link wait, and reads without JavaScript', async ({
  page,
  browser,
}) => {
  test.slow();
  const card = cardOf(page);
  await page.goto('first-day/pending/');
  await test.step('the book’s repairs keep other edits, and can be undone', async () => {
    await expect(verdictOf(page)).toContainText('stuck before this puzzle');
    await retype(page, 'pod.yaml', 'memory:', 'memory: 300Mi');
    const before = await codeOf(card);
    await button(page, 'Apply the book’s earlier repairs').click();
    await expect(verdictOf(page)).toHaveText('Not solved yet: Pending');
    await expect(lastAnswer(page), 'the terminal’s preview follows the card').toContainText('Pending');
    expect(await codeOf(card)).toContain('300Mi');
    await button(page, 'Undo repairs').click();
    await expect.poll(() => codeOf(card)).toBe(before);
    await button(page, 'Apply the book’s earlier repairs').click();
    await expect(verdictOf(page)).toHaveText('Not solved yet: Pending');
  });
  await test.step('the first hint draws the stuck run', async () => {
    await page.getByText('Hint 1 of 2').click();
    await button(page, 'Show intranet in step 13’s picture').click();
    await expect(pictureOf(page)).toContainText('No node is left for intranet.');
    await button(page, 'Back to the terminal').click();
    await expect(lineOf(page)).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(button(page, 'Show intranet in step 13’s picture')).toBeFocused();
  });
  await test.step('Reset keeps the earlier repairs', async () => {
    const start = await codeOf(card);
    await retype(page, 'pod.yaml', 'containers:', 'tolerations: [{operator: Exists}]\ncontainers:');
    await expect(verdictOf(page)).toContainText('Not quite.');
    expect(await findAxeViolations(page)).toEqual([]);
    await button(page, 'Reset').click();
    await expect(verdictOf(page)).toHaveText('Not solved yet: Pending');
    expect(await codeOf(card)).toBe(start);
  });
  await test.step('a wide table scrolls with the keyboard, and only `describe` opens at its end', async () => {
    const lines = lastAnswer(page).locator('.line');
    const command = logOf(page).locator('.command').last();

    await kubectl(page, 'kubectl get rolebindings -A -o wide');
    const lastTitle = lastAnswer(page).getByText('SERVICEACCOUNTS');
    await expect(lastTitle).toBeAttached();
    await expect(lastTitle).not.toBeInViewport();
    const heights = await lines.evaluateAll((all) => all.map(({ clientHeight }) => clientHeight));
    expect(Math.max(...heights), 'each row is one line').toBeLessThan(25);
    await logOf(page).focus();
    await expect(async () => {
      for (let presses = 0; presses < 10; presses++) await page.keyboard.press('ArrowRight');
      await expect(lastTitle).toBeInViewport({ timeout: 500 });
    }).toPass();

    await kubectl(page, 'kubectl get pod intranet -n web -o yaml');
    await expect(lines.first()).toHaveText('apiVersion: v1');
    await expect(command.getByText('-o', { exact: true })).toBeInViewport();
    await expect(lines.last()).not.toBeInViewport();

    await kubectl(page, 'kubectl describe pod intranet -n web');
    await expect(lastAnswer(page)).toContainText('Events:');
    await expect(lines.last().locator('.cell').last()).toBeInViewport({ ratio: 1 });
    await expect(command).not.toBeInViewport();
    await button(page, 'Wide').click();
    await expect.poll(async () => (await terminalOf(page).boundingBox())?.width).toBe(laptop.width);
  });
  await test.step('a link’s code waits for Run, even for the terminal, and earns no mark', async () => {
    const code = bookTextAfter(readCardText(FIRST_DAY_KEY), 4);
    const hash = await encodeLink({ cell: FIRST_DAY_KEY, code });
    await page.goto('about/');
    await page.goto(`first-day/pending/${hash}`);
    await kubectl(page, 'kubectl get pods -n web');
    await expect(lastAnswer(page)).toContainText('Pending');
    await button(page, 'Run').click();
    await expect(verdictOf(page)).toContainText('intranet has a node.');
    expect(await page.evaluate(() => localStorage.getItem('one-pod.kept'))).not.toContain('goals/');
    await page.setViewportSize(smallest);
    expect(await overflow(page)).toBeLessThanOrEqual(0);
  });
  await test.step('without JavaScript, the page has its own symptom', async () => {
    const context = await browser.newContext({ javaScriptEnabled: false });
    const plain = await context.newPage();
    await plain.goto('first-day/image/', { waitUntil: 'load' });
    await expect(outputOf(cardOf(plain))).toContainText('ImagePullBackOff');
    await expect(plain.locator('#puzzle [rel="next"]')).toBeVisible();
    await plain.goto('first-day/crash/', { waitUntil: 'load' });
    // Playwright's search for text skips <noscript>.
    const words = await plain.locator('#replay + p').innerText();
    expect(words).toContain('this is the run with the book’s repairs');
    await expect(plain.locator('.close-up.still')).toHaveCount(puzzles.length);
    await context.close();
  });
});

test('the projector view has room for a puzzle’s tabs, its whole file and its result', async ({ page }) => {
  await page.goto('first-day/connect/#projector');
  await expect(verdictOf(page)).toContainText('unknown authority');
  const tab = cardOf(page).getByRole('tab').first();
  const bar = await page.locator('.projector-bar').boundingBox();
  expect((await tab.boundingBox())?.y).toBeGreaterThanOrEqual(bar?.height ?? Number.NaN);
  for (const last of [
    cardOf(page).locator('.code .line').last(),
    outputOf(cardOf(page)).locator('pre').last(),
  ])
    await expect(last).toBeInViewport({ ratio: 1 });
});
