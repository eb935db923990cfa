/** Tests the sandbox's errors for a controller that throws or hangs. The engine's tests have more cases. */
import { expect, test } from '@playwright/test';
import { errors } from './runtime-contract.ts';
import { type RuntimeSite, run, startRuntimeSite } from './runtime-site.ts';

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

const cases: readonly (readonly [body: string, message: RegExp, line: number, timeoutMs?: number])[] = [
  ["throw new Error('no luck');", /^keeper: no luck/, 4],
  ["await api.create({ ...secret, metadata: { name: 'NO' } });", /^keeper: Secret "NO" is invalid/, 4],
  [
    "while (true) await cluster.sleep('1s');",
    /keeper: its reconcile of default\/key still hasn't returned/,
    3,
  ],
  ['while (true) {}', /keeper hadn't returned/, 3, 4_000],
];

test('a controller that throws or loops causes one error, which points to a line in the controller', async ({
  page,
}) => {
  await site.open(page, site.plain);
  await page.evaluate(() => runtimePage.boot('sandbox'));
  for (const [body, message, line, timeoutMs = 10_000] of cases) {
    const result = await run(page, { files: { 'cell.ts': programWith(body) }, timeoutMs });
    expect.soft(errors(result), body).toMatchObject([{ message: expect.stringMatching(message), line }]);
  }
});
