/**
 * Tests the sandbox in Debian's Firefox and WebKitGTK. It must pass runtime-contract.ts, give the same trace
 * as Node.js byte for byte, and stop the same attacks as in Chromium.
 */
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { oneThenSoak, soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { expect, test } from '@playwright/test';
import { findRuntimePath } from '../../src/generator/bundles/runtime-path.ts';
import { readProgramAt, runAtBuild } from '../../src/generator/programs/prerender.ts';
import { SEPARATE_PARTS } from '../../src/runtime/assets.ts';
import { CHUNK_LOADER } from '../../src/runtime/sandbox/messages.ts';
import { serveListener, type TestServer } from '../runtime/webcontainer/standin/servers.ts';
import type { DrivenPage } from './browsers/driven-page.ts';
import { useBrowser } from './browsers/use-browser.ts';
import { expectHarmless, prepareAttackTargets } from './hostile/attack.ts';
import { createAttacks } from './hostile/attacks.ts';
import { contract, logs, outputs } from './runtime-contract.ts';
import { type RuntimeSite, run, startRuntimeSite } from './runtime-site.ts';
import { expectSameBytes, lastTrace } from './traces.ts';

const root = resolve(import.meta.dirname, '../..');
/** Each browser is tested with and without cross-origin isolation, which changes how WebKit loads code. */
const browsers = [
  { name: 'Firefox', origin: 'plain' },
  { name: 'Firefox', origin: 'isolated' },
  { name: 'WebKitGTK', origin: 'plain' },
  { name: 'WebKitGTK', origin: 'isolated' },
] as const;

for (const { name, origin } of browsers) {
  test.describe(`${name}, ${origin}`, soakUnless(name === 'WebKitGTK' && origin === 'isolated'), () => {
    const browser = useBrowser(name);

    test.describe('with the fake engine', { tag: '@soak' }, () => {
      let site: RuntimeSite;
      let listener: TestServer & { hits: string[] };
      let page: DrivenPage;
      test.beforeAll(async () => {
        site = await startRuntimeSite('small');
        listener = await serveListener();
        page = await browser().newPage();
        await page.goto(site[origin]);
        await prepareAttackTargets(page);
      });
      test.afterAll(async () => {
        // The attacks may have left workers running, which would slow down the next tests.
        await page?.goto('about:blank');
        await site?.close();
        await listener?.close();
      });

      for (const { name: title, request, check } of contract) {
        test(title, async () => {
          check(await run(page, request), 'lines');
        });
      }

      for (const { name: attackName } of createAttacks('http://evil', 'http://site')) {
        test(`the sandbox stops ${attackName}`, async () => {
          const attack = createAttacks(listener.origin, site[origin]).find((one) => one.name === attackName);
          if (attack) await expectHarmless(page, attack, listener.hits);
        });
      }
    });

    test.describe('with the real engine', () => {
      let site: RuntimeSite;
      let page: DrivenPage;
      test.beforeAll(async () => {
        site = await startRuntimeSite('book');
        page = await browser().newPage();
        await page.goto(site[origin]);
        await page.evaluate((kind) => runtimePage.boot(kind), 'sandbox' as const);
      });
      test.afterAll(() => site?.close());

      for (const [file, details] of oneThenSoak([
        'steps/score.ts',
        'prologue/headline.ts',
        'gate/add-team.ts',
      ])) {
        test(`${file} gives the same output and trace as in Node.js, byte for byte`, details, async () => {
          const entry = join(root, 'content/cells', file);
          const built = await runAtBuild(entry, { root });
          const result = await run(page, await readProgramAt(root, entry));
          expect(outputs(result)).toEqual(built.outputs);
          expectSameBytes(lastTrace(result), built.trace);
        });
      }

      test('every part of the engine loads', async () => {
        const dist = join(root, 'dist');
        const { engine } = JSON.parse(readFileSync(join(dist, findRuntimePath(dist), 'assets.json'), 'utf8'));
        const source = `await Promise.all(${JSON.stringify([...engine, ...SEPARATE_PARTS, 'past.js'])}.map(${CHUNK_LOADER}));\nconsole.log('loaded');`;
        const result = await run(page, { files: { 'cell.ts': source } });
        expect(outputs(result)).toMatchObject([{ text: 'loaded' }]);
      });

      test('an edited program’s output and trace reflect the edit', { tag: '@soak' }, async () => {
        const source = readFileSync(join(root, 'content/cells/prologue/headline.ts'), 'utf8');
        const changed = source.replaceAll('nginx', 'redis');
        const result = await run(page, { files: { 'cell.ts': `${changed}\nconsole.log('changed');` } });
        expect(logs(result).at(-1)).toBe('changed');
        expect(JSON.stringify(lastTrace(result))).toContain('"redis"');
      });
    });
  });
}
