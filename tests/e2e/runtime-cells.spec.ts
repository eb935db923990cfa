/**
 * Checks that the book's programs give the same output and trace in a browser as in Node.js, byte for byte.
 * A soak runs the first program of each folder, and tests/content runs all of them in Node.js.
 */
import { readFileSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { expect, type Page, test } from '@playwright/test';
import { readProgramAt, runAtBuild } from '../../src/generator/programs/prerender.ts';
import { needsNode } from '../../src/runtime/needs-node.ts';
import { logs, outputs } from './runtime-contract.ts';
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
  // The files in small/ form one program, which small.spec.ts covers. So do those in cluster/.
  .filter((file) => !/^(small|cluster)[\\/]/.test(file))
  .sort();

const samples = cells.filter((file, index) => dirname(file) !== dirname(cells[index - 1] ?? ''));

/** The folders whose sample always runs in the sandbox. Together, they use each component of the engine. */
const ALWAYS_RUN = ['client', 'gate', 'handoff', 'first-breath', 'life', 'plugins'];

const withDateAndNote = `import { Cluster } from '#engine';
console.log(new Date().toISOString());
const cluster = new Cluster();
await cluster.sleep('10s');
console.log(new Date().toISOString());
const securityContext = { supplementalGroupsPolicy: 'Merge' };
const spec = { securityContext, containers: [{ name: 'a', image: 'nginx' }] };
await cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec });`;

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

    for (const file of samples) {
      test(
        file,
        soakUnless((kind === 'sandbox' ? ALWAYS_RUN : ['gate']).includes(dirname(file))),
        async () => {
          const built = await runAtBuild(join(folder, file), { root });
          const result = await run(page, await readProgramAt(root, join(folder, file)));
          expect(outputs(result)).toEqual(built.outputs);
          expectSameBytes(lastTrace(result), built.trace);
          expect(result.exit).toBe(0);
        },
      );
    }

    test('Date reads the cluster’s clock, and a field that isn’t simulated gets a note', async () => {
      expect(logs(await run(page, { files: { 'cell.ts': withDateAndNote }, timeoutMs: 30_000 }))).toEqual([
        '2026-11-23T21:24:28.000Z',
        '2026-11-23T21:24:38.000Z',
        expect.stringContaining("doesn't simulate securityContext.supplementalGroupsPolicy in a Pod"),
      ]);
    });
  });
}
