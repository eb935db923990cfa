/** Programs that don't end, that print too much, or that lose the network. */
import { oneThenSoak } from '../soak.ts';
import { cell, outputOf, pageOf, retype, rewrite, run, statusOf } from './cell-card.ts';
import { asReader, everythingFetched, expect, holdBack, test } from './fixtures.ts';
import { kubectl } from './terminal.ts';

test.use(asReader);

const handoff = pageOf('steps/score.ts');

test('a program that runs away is ended', async ({ page }) => {
  await page.goto(handoff);
  const card = cell(page, 'handoff/prefer-quiet-nodes.ts');

  await test.step('an endless loop is stopped after 5 s, and the page stays alive', async () => {
    await rewrite(card, (source) =>
      source.replace(/score: \(pod, node\) =>[^,]*,[^\n]*/, 'score: () => { for (;;); },'),
    );
    await card.getByRole('button', { name: 'Run', exact: true }).click();
    await expect(statusOf(card)).toHaveText('Running…');
    await page.getByRole('link', { name: 'Skip to the text' }).focus();
    await expect(outputOf(card)).toContainText('Stopped after 5 s', { timeout: 12_000 });
    await expect(outputOf(card)).toContainText('PreferQuietNodes');
    await expect(page.getByRole('button', { name: 'Line 5', exact: true })).toBeVisible();
    await run(cell(page, 'steps/score.ts'));
    await expect(outputOf(cell(page, 'steps/score.ts'))).toContainText('397');
  });

  await test.step('a running cell can be stopped', async () => {
    await rewrite(card, () => 'for (;;);');
    await card.getByRole('button', { name: 'Run', exact: true }).click();
    await card.getByRole('button', { name: 'Stop' }).click();
    await expect(statusOf(card)).toHaveText('Stopped');
  });

  await test.step('a cell that is run ends the one that runs', async () => {
    await card.getByRole('button', { name: 'Run', exact: true }).click();
    await expect(statusOf(card)).toHaveText('Running…');
    await run(cell(page, 'steps/score.ts'));
    await expect(statusOf(card)).toHaveText('Stopped because you ran another program');
    await expect(outputOf(cell(page, 'steps/score.ts'))).toContainText('397');
  });

  await test.step('10 MB of output is cut, and said so', async () => {
    await rewrite(card, () => "for (let i = 0; i < 100; i++) console.log('x'.repeat(100_000));");
    await run(card);
    await expect(outputOf(card)).toContainText('… and 80 more messages');
  });
});

test('an editor that cannot be loaded says so, and the cell still runs', async ({
  page,
  context,
  consoleErrors,
}) => {
  await page.goto(handoff);
  const card = cell(page, 'steps/score.ts');
  await run(card);
  await everythingFetched(page);
  await context.setOffline(true);
  await card.locator('.code').click();
  await expect(card.locator('[data-notice="load"]')).toContainText("Couldn't load the editor.");
  consoleErrors.length = 0;
  await run(card);
  await expect(outputOf(card)).toContainText('397');
});

test('an editor whose workers haven’t loaded when the network is cut goes on, and checks types once it’s back', async ({
  page,
  context,
  consoleErrors,
}) => {
  const thrown: Error[] = [];
  page.on('pageerror', (error) => thrown.push(error));
  const release = await holdBack(page, /\.worker-/);
  const asked = page.waitForRequest(/ts\.worker-/);
  await page.goto(handoff);
  const card = cell(page, 'steps/score.ts');
  await retype(card, () => "const count: number = 'three';\n");
  await asked;
  await context.setOffline(true);
  const failed = page.waitForEvent('requestfailed', (request) => request.url().includes('ts.worker-'));
  release();
  await failed;
  await context.setOffline(false);
  await expect(card.locator('.squiggly-error')).toBeVisible();
  expect(thrown).toEqual([]);
  // The browser itself logs each request that failed.
  expect(consoleErrors.splice(0).filter((error) => !error.startsWith('Failed to load resource'))).toEqual([]);
});

const tenMegabytes = [
  ['a table', "Array.from({ length: 100_000 }, (_, row) => ({ row, text: 'x'.repeat(90) }))"],
  [
    'an object',
    "Object.fromEntries(Array.from({ length: 100_000 }, (_, key) => ['key' + key, 'x'.repeat(90)]))",
  ],
] as const;

for (const [[what, value], details] of oneThenSoak(tenMegabytes)) {
  test(`10 MB shown as ${what} are cut, and the page goes on`, details, async ({ page }) => {
    await page.goto(handoff);
    const card = cell(page, 'handoff/prefer-quiet-nodes.ts');
    await rewrite(
      card,
      () => `import { display } from '#engine';\ndisplay(${value});\nconsole.log('behind it');`,
    );
    await run(card);
    await expect(outputOf(card)).toContainText('behind it');
    expect((await outputOf(card).innerHTML()).length).toBeLessThan(2_000_000);
    await card.getByRole('button', { name: 'Reset' }).click();
    await expect(card.getByRole('button', { name: 'Undo reset' })).toBeVisible();
    await run(card);
    await expect(outputOf(card)).toContainText('node-');
  });
}

test('a trace is the same whether a part that loads on demand was there before or not', async ({ page }) => {
  const asked: string[] = [];
  page.on('request', (request) => {
    const { protocol, pathname } = new URL(request.url());
    if (protocol !== 'blob:') asked.push(pathname);
  });
  await page.goto(handoff);
  const card = cell(page, 'handoff/prefer-quiet-nodes.ts');
  await rewrite(card, () =>
    [
      "import { Cluster } from '#engine';",
      'const cluster = new Cluster();',
      "await cluster.kubectl('run nginx --image nginx');",
      "await cluster.kubectl('get pods -o yaml');",
      "await cluster.kubectl('describe pod nginx');",
      "await cluster.kubectl('drain node-2');",
      "await cluster.kubectl('delete pod nginx');",
      'console.log(String(cluster.trace));',
    ].join('\n'),
  );
  await run(card);
  const first = await outputOf(card).textContent();
  expect(
    asked.some((path) => /runtime\/engine-drain-/.test(path)),
    'the part came over the network',
  ).toBe(true);
  const before = asked.length;
  await run(card);
  expect(await outputOf(card).textContent()).toBe(first);
  // What comes now is what the page fetches for later runs.
  expect(asked.slice(before).filter((path) => asked.indexOf(path) < before)).toEqual([]);
  expect(first).toContain('kubectl get pods -o yaml');
});

test('everything works when the network is cut after the page has loaded', async ({ page, context }) => {
  const languageService = page.waitForResponse(/ts\.worker/).then((response) => response.finished());
  await page.goto(handoff);
  await run(cell(page, 'steps/score.ts'));
  const card = cell(page, 'handoff/prefer-quiet-nodes.ts');
  await retype(card, (source) => `${source}\n`);
  await everythingFetched(page);
  await languageService;
  await context.setOffline(true);
  await run(card);
  await expect(outputOf(card)).toContainText('node-1');
  await kubectl(page, 'get pods');
  await expect(page.locator('#terminal .answer').last()).toContainText('nginx');
  // Parts of the engine that no cell before has asked for.
  await kubectl(page, 'get pod nginx -o yaml');
  await expect(page.locator('#terminal .answer').last()).toContainText('apiVersion: v1');
  await kubectl(page, 'version');
  await expect(page.locator('#terminal .answer').last()).toContainText('v1.36.4');
  const exercise = cell(page, 'handoff/gather.ts');
  await run(exercise);
  await expect(statusOf(exercise)).toHaveText('Not solved yet');
});
