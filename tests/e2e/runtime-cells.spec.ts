/**
 * The book's programs on the real engine in a browser: what they show and trace is the same, byte for byte, as in
 * Node.js, where tests/content runs all of them. Here, the first program of each folder stands for its folder.
 */
import { readFileSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { readProgramAt, runAtBuild } from '../../src/build/prerender/prerender.ts';
import { needsNode } from '../../src/runtime/needs-node.ts';
import { soakUnless } from '../soak.ts';
import { outputs } from './runtime-contract.ts';
import { type RuntimeSite, run, startRuntimeSite } from './runtime-site.ts';
import { expectSameBytes, lastTrace } from './traces.ts';

const root = resolve(import.meta.dirname, '../..');
const folder = join(root, 'content/cells');
const cells = (await readdir(folder, { recursive: true }))
  .filter(
    (file) =>
      file.endsWith('.ts') &&
      !/[\\/](check|solution|other-solution|plugin|webhook|figures|(near-miss|starter)-[\w-]+)\.ts$/.test(
        file,
      ),
  )
  // Their servers all want the same ports; node-programs.spec.ts runs them.
  .filter((file) => !needsNode({ [file]: readFileSync(join(folder, file), 'utf8') }))
  // These files are one program, and small.spec.ts runs it in both places.
  .filter((file) => !/^small[\\/]/.test(file))
  .sort();

const samples = cells.filter((file, index) => dirname(file) !== dirname(cells[index - 1] ?? ''));

// The programs share a page, which each worker would have to start.
test.describe.configure({ mode: 'default' });

let site: RuntimeSite;
test.beforeAll(async () => {
  site = await startRuntimeSite('book');
});
test.afterAll(() => site?.close());

for (const kind of ['sandbox', 'webcontainer'] as const) {
  test.describe(`the book's cells in the ${kind}`, () => {
    let page: Page;
    test.beforeAll(async ({ browser }) => {
      page = await browser.newPage();
      await site.open(page, kind === 'sandbox' ? site.plain : site.isolated);
      await page.evaluate((asked) => runtimePage.boot(asked), kind);
    });
    test.afterAll(() => page?.close());

    for (const [index, file] of samples.entries()) {
      test(file, soakUnless(kind === 'sandbox' || index === 0), async () => {
        const built = await runAtBuild(join(folder, file), { root });
        const result = await run(page, await readProgramAt(root, join(folder, file)));
        expect(outputs(result)).toEqual(built.outputs);
        expectSameBytes(lastTrace(result), built.trace);
        expect(result.exit).toBe(0);
      });
    }
  });
}
