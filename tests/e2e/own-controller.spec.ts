/** Tests the sandbox's errors for a controller that throws or hangs. The engine's tests have more cases. */
import { expect, test } from '@playwright/test';
import { errors, logs } from './runtime-contract.ts';
import { type RuntimeSite, run, startRuntimeSite } from './runtime-site.ts';

// Run all tests in one worker, so that the site is only built once.
test.describe.configure({ mode: 'default' });

let site: RuntimeSite;
test.beforeAll(async () => {
  site = await startRuntimeSite('book');
});
test.afterAll(() => site?.close());

const programWith = (body: string): string => `import { Cluster } from '#engine';
const Keeper = { name: 'keeper', watch: 'Secret',
  async reconcile(secret, api) {
    ${body}
  } };
const cluster = new Cluster({ nodes: 1, controllers: [Keeper] });
await cluster.kubectl('create secret generic key');
await cluster.sleep('10s');`;

const cases: readonly (readonly [body: string, message: RegExp, line: number])[] = [
  ["throw new Error('no luck');", /^keeper: no luck/, 4],
  ["await api.create({ ...secret, metadata: { name: 'NO' } });", /^keeper: Secret "NO" is invalid/, 4],
  [
    "while (true) await cluster.sleep('1s');",
    /keeper: its reconcile of default\/key still hasn't returned/,
    3,
  ],
  ['while (true) {}', /keeper hadn't returned/, 3],
];

test('a controller that throws or loops causes one error, which points to a line in the controller', async ({
  page,
}) => {
  await site.open(page, site.plain);
  await page.evaluate(() => runtimePage.boot('sandbox'));
  for (const [body, message, line] of cases) {
    const result = await run(page, { files: { 'cell.ts': programWith(body) }, timeoutMs: 10_000 });
    expect.soft(errors(result), body).toMatchObject([{ message: expect.stringMatching(message), line }]);
  }
});

const withDateAndNote = `import { Cluster } from '#engine';
console.log(new Date().toISOString());
const cluster = new Cluster();
await cluster.sleep('10s');
console.log(new Date().toISOString());
const securityContext = { supplementalGroupsPolicy: 'Merge' };
const spec = { securityContext, containers: [{ name: 'a', image: 'nginx' }] };
await cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec });`;

for (const kind of ['sandbox', 'webcontainer'] as const)
  test(`in the ${kind}, Date reads the cluster’s clock, and a field that isn’t simulated gets a note`, async ({
    page,
  }) => {
    await site.open(page, kind === 'sandbox' ? site.plain : site.isolated);
    await page.evaluate((asked) => runtimePage.boot(asked), kind);
    expect(logs(await run(page, { files: { 'cell.ts': withDateAndNote }, timeoutMs: 30_000 }))).toEqual([
      '2026-11-23T21:24:28.000Z',
      '2026-11-23T21:24:38.000Z',
      expect.stringContaining("doesn't simulate securityContext.supplementalGroupsPolicy in a Pod"),
    ]);
  });
