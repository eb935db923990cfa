/**
 * Checks that the book's programs give the same output and trace in a browser as in Node.js, byte for byte.
 * This runs the first program of each folder, and tests/content runs all of them in Node.js.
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
  // Skip programs that need Node.js, whose servers share ports. node-programs.spec.ts runs them.
  .filter((file) => !needsNode({ [file]: readFileSync(join(folder, file), 'utf8') }))
  // The files in small/ form one program, which small.spec.ts covers.
  .filter((file) => !/^small[\\/]/.test(file))
  .sort();

const samples = cells.filter((file, index) => dirname(file) !== dirname(cells[index - 1] ?? ''));

// Run all tests in one worker, so that they can share a page.
test.describe.configure({ mode: 'default' });

let site: RuntimeSite;
test.beforeAll(async () => {
  site = await startRuntimeSite('book');
});
test.afterAll(() => site?.close());

for (const kind of ['sandbox', 'webcontainer'] as const) {
  test.describe(`programs give the same output and trace in the ${kind} as in Node.js`, () => {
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
