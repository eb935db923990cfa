/** What a reader does with a cell: run, edit, rerun, reset; and what they see when they get it wrong. */
import {
  cell,
  openEditor,
  outputOf,
  pageOf,
  retype,
  rewrite,
  run,
  runBy,
  show,
  statusOf,
  unfold,
  wantNode2,
} from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { expect, layoutShift, test } from './fixtures.ts';
import { byKeyboard } from './hands.ts';
import { openMap, resultOf } from './run-column.ts';
import { lastAnswer, openKubectl } from './terminal.ts';

test.use({ editor: 'device' });

const handoff = pageOf('steps/score.ts');
const gate = pageOf('gate/add-team.ts');

test('a cell prints what it printed when the book was built, and Run fetches no editor', async ({ page }) => {
  const scripts: string[] = [];
  page.on('response', (response) => {
    if (response.url().endsWith('.js')) scripts.push(response.url());
  });
  await page.goto(handoff);
  const card = cell(page, 'steps/score.ts');
  const prerendered = await outputOf(card).textContent();
  expect(prerendered).toContain('397');
  await run(card);
  await expect(outputOf(card)).toBeVisible();
  expect(await outputOf(card).textContent()).toBe(prerendered);
  await expect(statusOf(card)).toHaveText('Ran');
  expect(scripts.filter((url) => /monaco|codemirror/i.test(url))).toEqual([]);
});

test('a changed hook changes the stored object, and Reset can be undone', async ({ page, context }) => {
  await chooseEditor(context, 'codemirror');
  await page.goto(gate);
  const card = cell(page, 'gate/add-team.ts');
  await expect(outputOf(card)).toContainText('team: web');
  await rewrite(card, (source) => source.replace("= 'web'", "= 'database'"));
  await run(card);
  await expect(outputOf(card)).toContainText('team: database');
  await card.getByRole('button', { name: 'Reset', exact: true }).click();
  await expect(card.getByRole('button', { name: 'Undo reset' })).toBeVisible();
  await run(card);
  await expect(outputOf(card)).toContainText('team: web');
  await card.getByRole('button', { name: 'Undo reset' }).click();
  await run(card);
  await expect(outputOf(card)).toContainText('team: database');
});

test('the editor helps, and looks like the page in both schemes', async ({ page }) => {
  test.slow();
  await page.emulateMedia({ colorScheme: 'light' });
  await page.goto(handoff);
  const card = cell(page, 'handoff/prefer-quiet-nodes.ts');
  await unfold(card);
  const printed = await card.locator('[data-part="code"] pre').boundingBox();
  await openEditor(card);
  const editor = card.locator('.monaco-editor').first();
  await expect(editor.locator('.view-line').first()).toBeVisible({ timeout: 20_000 });
  const written = await editor.boundingBox();
  expect(Math.abs((written?.height ?? 0) - (printed?.height ?? 0))).toBeLessThan(3);
  await card
    .locator('.view-line', { hasText: 'const PreferQuietNodes' })
    .getByText(/^\s*ScorePlugin\s*$/)
    .hover();
  // The compiler is a megabyte that has just begun to load.
  await expect(page.locator('.monaco-hover:visible')).toContainText('interface ScorePlugin', {
    timeout: 15_000,
  });
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type('\ncluster.');
  await expect(page.locator('.suggest-widget.visible')).toContainText('kubectl');
  await page.keyboard.press('Escape');
  for (const [colorScheme, theme] of [
    ['light', /\bvs\b/],
    ['dark', /\bvs-dark\b/],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    await expect(editor).toHaveClass(theme);
  }
  await retype(card, (source) => source.replace('node.pods.length', 'node.pods.size'));
  await expect(card.locator('.squiggly-error').first()).toBeVisible({ timeout: 10_000 });

  await test.step('a changed ScorePlugin moves the Pod, in the table and in the sentence', async () => {
    await retype(card, wantNode2);
    await run(card);
    await expect(outputOf(card)).toContainText('node-2 ✓');
    await expect(statusOf(card)).toHaveText('Ran with your change');
    await expect(resultOf(page)).toContainText('nginx goes to node-2 instead of node-1');
  });
});

test('errors point at the line, and the next run is as if there had been none', async ({ page }) => {
  test.slow();
  await page.goto(handoff);
  const card = cell(page, 'handoff/prefer-quiet-nodes.ts');
  const change = (source: string, body: string): string =>
    source.replace(/score: \(pod, node\) =>[^,]*,[^\n]*/, `score: (pod, node) => ${body},`);

  const errors = [
    ['a syntax error', (source: string) => `${source}\nconst x: = 3;`, /Unexpected token/, 17],
    [
      'a thrown error',
      (source: string) => change(source, "{ throw new Error('not on a Friday'); }"),
      /not on a Friday/,
      5,
    ],
    [
      'a NaN score',
      (source: string) => change(source, 'Number.NaN'),
      /PreferQuietNodes: score returned NaN/,
      5,
    ],
    [
      'a score that is no integer',
      (source: string) => change(source, '33.3'),
      /whole number.*Math\.round/,
      5,
    ],
    ['a score out of range', (source: string) => change(source, '200'), /\[0, 100\]/, 5],
    [
      'an unknown import',
      (source: string) => `import lodash from './lodash.ts';\n${source}`,
      /lodash.*#engine/s,
      1,
    ],
    [
      'a type imported without `type`',
      (source: string) => source.replace('type ScorePlugin', 'ScorePlugin'),
      /type ScorePlugin/,
      1,
    ],
    [
      'a plugin that answers with a promise that never settles',
      (source: string) => change(source, 'new Promise(() => {})'),
      /PreferQuietNodes: .*a promise that never settles/s,
      5,
    ],
    ['setTimeout', (source: string) => `${source}\nsetTimeout(() => {}, 5);`, /cluster\.sleep\('2s'\)/, 17],
  ] as const;
  for (const [name, edit, words, line] of errors) {
    await test.step(name, async () => {
      await rewrite(card, edit);
      await run(card);
      await expect(outputOf(card)).toContainText(words);
      const place = page.getByRole('button', { name: `Line ${line}`, exact: true });
      await expect(place.first()).toBeVisible();
      await run(cell(page, 'steps/score.ts'));
      await expect(outputOf(cell(page, 'steps/score.ts'))).toContainText('397');
    });
  }
});

test('a program waits for its cluster', async ({ page }) => {
  await page.goto(handoff);
  const card = cell(page, 'handoff/prefer-quiet-nodes.ts');

  await test.step('a Filter that refuses every node: until says what the Pod waits for, and whose line it is', async () => {
    await rewrite(card, () =>
      [
        "import { Cluster, type FilterPlugin, Status } from '#engine';",
        '',
        'const Nobody: FilterPlugin = {',
        "  name: 'Nobody',",
        "  filter: () => Status.unschedulable('node(s) were too quiet'),",
        '};',
        '',
        'const cluster = new Cluster({ scheduler: { plugins: [{ plugin: Nobody }] } });',
        "await cluster.kubectl('run nginx --image nginx');",
        "await cluster.until({ pod: 'nginx', phase: 'Running' });",
      ].join('\n'),
    );
    await run(card);
    const output = outputOf(card);
    await expect(output).toContainText('nginx is still Pending: 0/4 nodes are available:');
    await expect(output).toContainText('node(s) were too quiet');
    await expect(output).toContainText('Nobody');
    await expect(page.getByRole('button', { name: 'Line 5', exact: true })).toBeVisible();
  });

  await test.step('two commands in a Promise.all are two processes, in the order written', async () => {
    await rewrite(card, () =>
      [
        "import { Cluster, display } from '#engine';",
        'const cluster = new Cluster();',
        "await Promise.all([cluster.kubectl('run one --image nginx'), cluster.kubectl('run two --image nginx')]);",
        "display((await cluster.kubectl('get pods -o name')).stdout);",
      ].join('\n'),
    );
    await run(card);
    await expect(outputOf(card)).toContainText(/pod\/one\s+pod\/two/);
  });

  await test.step('a forgotten await is named', async () => {
    await rewrite(
      card,
      () =>
        "import { Cluster } from '#engine';\nconst cluster = new Cluster();\ncluster.kubectl('run nginx --image nginx');",
    );
    await run(card);
    await expect(outputOf(card)).toContainText("cluster.kubectl('run nginx --image nginx')");
    await expect(page.getByRole('button', { name: 'Line 3' })).toBeVisible();
  });
});

test('a hook that fails is shown at its line, and the API server answers as the real one does', async ({
  page,
}) => {
  await page.goto(gate);
  const card = cell(page, 'gate/add-team.ts');
  const change = (source: string, body: string): string => {
    const start = source.indexOf('  review:');
    return `${source.slice(0, start)}  review: ${body},\n${source.slice(source.indexOf('\n};', start) + 1)}`;
  };
  for (const [name, body, words] of [
    ['throws', "() => { throw new Error('not on a Friday'); }", 'not on a Friday'],
    ['never settles', '() => new Promise(() => {})', 'a promise that never settles'],
    ['answers nonsense', "() => 'yes' as never", 'add-team.example.com'],
  ] as const) {
    await test.step(name, async () => {
      await rewrite(card, (source) =>
        change(source, body).replace(
          /await cluster\.kubectl\('run nginx --image nginx'\);[\s\S]*/,
          "display((await cluster.kubectl('run nginx --image nginx')).stderr);",
        ),
      );
      await run(card);
      await expect(outputOf(card)).toContainText(words);
      await expect(outputOf(card)).toContainText('failed calling webhook "add-team.example.com"');
      await expect(page.getByRole('button', { name: /^Line \d+$/ }).first()).toBeVisible();
    });
  }
});

test('output that needs a part of the page that cannot be loaded says so', async ({
  page,
  consoleErrors,
}) => {
  await page.route('**/_astro/result.*.js', (route) => route.abort());
  await page.goto('2-gate/mutating-admission/');
  const card = cell(page, 'gate/add-team.ts');
  await show(card);
  await card.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(card).toContainText("Couldn't load the output.");
  consoleErrors.length = 0;
});

test('cells load without moving the text', async ({ page }) => {
  await page.goto(handoff);
  const card = cell(page, 'steps/score.ts');
  await card.scrollIntoViewIfNeeded();
  await page.keyboard.press('Shift');
  // Not 'networkidle': once the page has this frame, Playwright sometimes waits for that forever.
  await expect(page.locator('iframe[title="Where programs run"]')).toBeAttached();
  await expect(card.locator('.calls')).toBeVisible();
  expect(await layoutShift(page)).toBeLessThan(0.01);

  // The result goes below the button, so the button stays under the pointer.
  const button = card.getByRole('button', { name: 'Run', exact: true });
  const placeInText = () => button.evaluate((element) => element.getBoundingClientRect().top + scrollY);
  const before = await placeInText();
  await run(card);
  await expect(resultOf(page)).toBeVisible();
  expect(await placeInText()).toBe(before);
});

test('a cell is run, edited and left by the keyboard alone', async ({ page }) => {
  await page.goto(handoff);
  const card = cell(page, 'steps/score.ts');
  await card.getByRole('textbox', { name: 'Edit plugin.ts' }).focus();
  await page.keyboard.press('Enter');
  await expect(card.locator('.monaco-editor')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type("\nconsole.log('by keyboard');");
  await runBy(card, () => page.keyboard.press('Shift+Enter'));
  await expect(outputOf(card)).toContainText('by keyboard');
  await byKeyboard(card.getByRole('button', { name: 'Run', exact: true }));
});

test('an exercise: the starter fails, the solution passes', async ({ page, context }) => {
  await chooseEditor(context, 'codemirror');
  await page.goto(handoff);
  const card = cell(page, 'handoff/gather.ts');
  await run(card);
  await expect(statusOf(card)).toHaveText('Not solved yet');
  await card.getByText('Solution', { exact: true }).click();
  await card.getByRole('button', { name: 'Use this solution' }).click();
  await expect(statusOf(card)).toHaveText('Solved');
});

test('the prompt runs kubectl against the cluster of the last run, with history', async ({ page }) => {
  await page.goto('0-prologue/');
  await openKubectl(page);
  const input = page.getByRole('textbox', { name: 'kubectl command' });
  await input.fill('run web --image nginx');
  await input.press('Enter');
  await expect(lastAnswer(page)).toHaveText('pod/web created');
  await input.fill('get pods');
  await input.press('Enter');
  await expect(lastAnswer(page)).toContainText('web');
  await input.press('ArrowUp');
  await input.press('ArrowUp');
  await expect(input).toHaveValue('run web --image nginx');
  await openMap(page);
  await expect(page.locator('.player [data-pod="default/web"]')).toHaveCount(1);
});
