/**
 * Installs the packed npm package and follows docs/class.md, as an instructor would in a room without
 * internet. The package is made from the book in `dist`.
 */

import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { unzipSync } from 'fflate';
import manifest from '../../package.json' with { type: 'json' };
import { zipProgram } from '../../src/browser/widgets/cell/download-program.ts';
import { buildCardProgram } from '../../src/browser/widgets/cell/source.ts';
import { readRuleFiles, tickRule } from '../../src/browser/widgets/rules/tick-rule.ts';
import { otherRulesOf } from '../../src/explain/step-rules.ts';
import { readPackInfo } from '../../src/generator/pack/pack.ts';
import { readCard } from '../../src/generator/programs/card-files.ts';
import { PACK_FILE } from '../../src/workshop/pack/pack-zip.ts';
import { installPackage } from '../cli/book-commands.ts';
import { removeFolder } from '../cli/running-service.ts';
import { readExampleMystery } from '../workshop/server/small-book.ts';
import { cell, clickTool, pageOf, rewrite } from './cell-card.ts';
import { openResults } from './class-view.ts';
import { collectErrors, expect, findAxeViolations, test } from './fixtures.ts';
import { ROOM_HOST, Room } from './room.ts';
import { kubectl } from './run-column.ts';

const PACKAGE_BYTES_MAX = 11_000_000;

test.describe.configure({ mode: 'default' });

let folder: string;
let room: Room;
test.beforeAll(async () => {
  // Compressing the book takes minutes on a busy machine.
  test.setTimeout(600_000);
  folder = await installPackage(undefined, readPackInfo().file);
  room = await Room.open();
});
test.afterAll(async () => {
  await room?.close();
  removeFolder(folder);
});

/** Starts the installed `one-pod book`, and returns its output once that matches `until`. */
const startBookServer = (until: RegExp, ...flags: string[]): Promise<string> =>
  room.start(
    [process.execPath, 'node_modules/one-pod/lib/one-pod.js', 'book', '--port', '0', ...flags],
    until,
    {
      cwd: folder,
    },
  );

test('the package is small, and serves the book to this computer only, without the workshop pack', async () => {
  expect(statSync(join(folder, `one-pod-${manifest.version}.tgz`)).size).toBeLessThan(PACKAGE_BYTES_MAX);
  expect(readFileSync(readPackInfo().file, 'latin1')).not.toMatch(/one-pod\/[\w/.-]*book\.br/);
  const before = readdirSync(folder);
  const output = await startBookServer(/can’t open it/);
  expect(output).toContain('It listens on 127.0.0.1 only');
  const url = /http:\S+/.exec(output)?.[0] ?? '';
  const page = await room.page({ baseURL: url });
  await page.goto('workshop/');
  await expect(page.getByText('you already have it')).toBeVisible();
  await page.goto('search/');
  await page.getByRole('searchbox').fill('outvote');
  await expect(page.getByRole('main').locator('a[href*="3-handoff/score/"]').first()).toBeVisible();
  const tarballBytes = await page.evaluate(async () => (await (await fetch('../one-pod.tgz')).blob()).size);
  expect(tarballBytes).toBe(statSync('dist/one-pod.tgz').size);
  expect((await page.goto(PACK_FILE))?.status()).toBe(404);
  expect(readdirSync(folder)).toEqual(before);
});

test('a downloaded program runs with the installed package, and finds its YAML', async ({ page }) => {
  await page.goto(pageOf('steps/runc.ts'));
  const card = cell(page, 'steps/runc.ts');
  await rewrite(card, (text) => text.replace('image: nginx', 'image: nginx:nope'));
  const saved = page.waitForEvent('download');
  await clickTool(card, 'Download');
  for (const [name, content] of Object.entries(unzipSync(readFileSync(await (await saved).path()))))
    writeFileSync(join(folder, name), content);
  expect(execFileSync(process.execPath, ['runc.mts'], { cwd: folder, encoding: 'utf8' })).toContain(
    'ErrImagePull',
  );
  await test.step('so does a card with all four rules', async () => {
    const source = readCard('steps/mutating-admission.ts');
    const text = otherRulesOf(source.key).reduce(
      (ticked, rule) =>
        tickRule(source.key, ticked, rule, readRuleFiles(readCard(rule.key).original, rule.file)),
      source.original,
    );
    const zip = zipProgram(buildCardProgram(source, text.replace("'none'", "'node-2'")));
    for (const [name, content] of Object.entries(unzipSync(zip))) writeFileSync(join(folder, name), content);
    expect(
      execFileSync(process.execPath, ['mutating-admission.mts'], { cwd: folder, encoding: 'utf8' }),
    ).toContain('node-2 runs');
  });
});

test('with the installed package, an instructor can add a mystery, hide steps and see each participant’s results', async () => {
  const output = await startBookServer(/#key=[\w-]+\n/, '--class');
  const classView = new URL(/http\S+#key=[\w-]+/.exec(output)?.[0] ?? '');
  const instructor = await room.page();
  await openResults(instructor, classView.href);
  const baseURL = `http://${ROOM_HOST}:${classView.port}/`;
  const ada = await room.page({ baseURL });
  const errors = [collectErrors(instructor), collectErrors(ada)];
  await ada.goto('mysteries/');
  await ada.getByLabel('Name').fill('Ada');
  await ada.getByRole('button', { name: 'Join' }).click();

  const title = 'The <b>shop</b> never starts';
  const shop = readExampleMystery('docs/class.md').replace('The shop never starts', title);
  mkdirSync(join(folder, 'mysteries'));
  writeFileSync(join(folder, 'mysteries/shop.yaml'), shop.replace('ready: 1', 'ready: soon'));
  await expect(instructor.getByRole('alert')).toContainText('mysteries/shop.yaml:9:');
  writeFileSync(join(folder, 'mysteries/shop.yaml'), shop);
  await expect(instructor.getByRole('checkbox', { name: title })).toBeChecked();
  const checkboxesOf = (group: RegExp): Locator =>
    instructor.getByRole('group', { name: group }).getByRole('checkbox');
  await expect(checkboxesOf(/^Steps/)).toHaveCount(readdirSync('content/steps').length);
  await expect(checkboxesOf(/^Your mysteries/)).toHaveCount(1);
  await expect(checkboxesOf(/^The book’s mysteries/)).toHaveCount(readdirSync('content/mysteries').length);

  const hiddenCard = ada.locator('#never-up');
  await expect(hiddenCard).toBeVisible();
  await instructor
    .locator('[data-part="choice"] li:has(a[href$="#never-up"])')
    .getByRole('checkbox')
    .uncheck();
  await instructor.getByRole('checkbox', { name: /^15\. / }).uncheck();
  await expect(hiddenCard).toBeHidden();

  await ada.getByRole('link', { name: title }).click();
  await ada.waitForURL(/mysteries\/play\//);
  await ada.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(ada.getByRole('button', { name: 'Start over' })).toBeVisible();
  await kubectl(ada, /kubectl set image.*/.exec(shop)?.[0] ?? '');
  await expect(instructor.getByTitle(`Ada: ${title}`)).toHaveText('✓');

  await ada.goto(pageOf('handoff/gather.ts'));
  await expect(ada.locator('.step-ending [rel="next"]')).toHaveText(/^Next: step 16, /);
  await ada.locator('.contents-menu > summary').click();
  await expect(ada.locator('.bar [data-to-step="14"]')).toBeVisible();
  await expect(ada.locator('.bar [data-to-step="15"]')).toBeHidden();
  await expect(ada.locator('.bar [rel="next"]')).toHaveAttribute('href', /\/sync-pod\/$/);
  await ada.keyboard.press('Escape');
  await ada.getByRole('link', { name: /^Or do an exercise first/ }).click();
  await cell(ada, 'handoff/gather.ts').locator('.solution > summary').click();
  await expect(instructor.getByTitle('Ada: Keep them together, opened the solution')).toHaveText('S');
  expect(await findAxeViolations(instructor)).toEqual([]);

  await instructor.getByRole('checkbox', { name: /^15\. / }).check();
  await expect(ada.locator('.bar [rel="next"]')).toHaveAttribute('href', /\/bind\/$/);
  await ada.locator('.contents-menu > summary').click();
  await expect(ada.locator('.bar [data-to-step="15"]')).toBeVisible();
  expect(errors).toEqual([[], []]);
});
