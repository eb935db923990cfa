/** Programs that share a thread don't see each other, and the cache knows what a program depends on. */
// @module-tag slow
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { countFileChange } from '../../../src/build/prerender/file-changes.ts';
import { prerender } from '../../../src/build/prerender/prerender.ts';

const project = resolve(import.meta.dirname, '../../..');
let root: string;

beforeAll(() => {
  mkdirSync(join(project, '.cache'), { recursive: true });
  // A copy, because these tests change the engine.
  root = mkdtempSync(join(project, '.cache/project-'));
  for (const folder of [
    'src/engine',
    'src/runtime',
    'src/explain',
    'src/build/prerender',
    'src/build/bundles',
  ])
    cpSync(join(project, folder), join(root, folder), { recursive: true });
  for (const file of ['package.json', 'tsconfig.json']) cpSync(join(project, file), join(root, file));
  symlinkSync(join(project, 'node_modules'), join(root, 'node_modules'), 'junction');
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

async function outputOf(name: string, ...lines: string[]): Promise<string[]> {
  writeFileSync(join(root, name), lines.join('\n'));
  // As the dev server does after a file has been saved.
  countFileChange();
  const { outputs } = await prerender(name, { root });
  return outputs.map((output) => (output.kind === 'error' ? output.error.message : output.text));
}

const cachedRuns = (): number => readdirSync(join(root, '.cache/prerender')).length;

test('a program finds globals, engine and platform as they were, whatever ran before it', async () => {
  const look = [
    "import { Cluster, host } from '#engine';",
    'const found = [[].leftover, globalThis.leftover, Cluster.prototype.leftover, host.seed, URL.prototype.leftover];',
    'console.log(found, typeof structuredClone, await new Cluster().kubectl("get pods").then(() => "works"));',
  ];
  const spoil = [
    "import { Cluster, host } from '#engine';",
    'Array.prototype.leftover = globalThis.leftover = Cluster.prototype.leftover = 1;',
    'try { URL.prototype.leftover = 1; } catch {}',
    'try { globalThis.structuredClone = undefined; } catch {}',
    'host.seed = 5;',
    'Array.prototype.map = Promise.prototype.then = undefined;',
  ];
  const before = await outputOf('look.ts', ...look);
  expect(before).toEqual([expect.stringMatching(/^\[ undefined, .* 1, undefined \] function works$/)]);
  // Once in each thread.
  const threads = Array.from({ length: availableParallelism() }, (_, at) => at);
  await Promise.all(threads.map((at) => outputOf(`spoil-${at}.ts`, ...spoil, `// ${at}`)));
  const after = await Promise.all(threads.map((at) => outputOf(`look-${at}.ts`, ...look, `// ${at}`)));
  for (const output of after) expect(output).toEqual(before);
});

test('what a program leaves behind neither shows nor fails in the next one', async () => {
  const leaving = {
    sleeping: '(async () => { for (;;) { await cluster.sleep("1s"); console.log("still here"); } })();',
    spinning: '(async () => { for (;;) await null; })();',
    throwing: 'port1.onmessage = () => { throw new Error("late"); }; port2.postMessage(1);',
  };
  for (const [name, line] of Object.entries(leaving)) {
    const start = "import { Cluster } from '#engine';\nconst { port1, port2 } = new MessageChannel();";
    writeFileSync(join(root, `${name}.ts`), `${start}\nconst cluster = new Cluster();\n${line}`);
    await prerender(`${name}.ts`, { root, timeoutMs: 2_000 }).catch(() => {});
    expect(await outputOf(`after-${name}.ts`, `console.log('after ${name}');`)).toEqual([`after ${name}`]);
  }
});

test('a program runs again when it or the code of the engine changes, and not for a comment', async () => {
  const lines = ["import { host } from '#engine';", 'console.log(host.seed);'];
  expect(await outputOf('seed.ts', ...lines)).toEqual(['1']);
  const runs = cachedRuns();

  const host = join(root, 'src/engine/sim/host.ts');
  const text = readFileSync(host, 'utf8');
  writeFileSync(host, `/** Another comment. */\n${text}`);
  expect(await outputOf('seed.ts', ...lines)).toEqual(['1']);
  expect(cachedRuns()).toBe(runs);

  writeFileSync(host, text.replace('seed: 1,', 'seed: 7,'));
  expect(await outputOf('seed.ts', ...lines)).toEqual(['7']);
  expect(cachedRuns()).toBe(runs + 1);

  expect(await outputOf('seed.ts', ...lines, 'console.log("more");')).toEqual(['7', 'more']);
  expect(cachedRuns()).toBe(runs + 2);
});
