/** Checks that programs prerendered in the same thread are isolated, and when their cached runs expire. */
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
import { countFileChange } from '../../../src/generator/file-changes.ts';
import { prerender } from '../../../src/generator/programs/prerender.ts';

const project = resolve(import.meta.dirname, '../../..');
let root: string;

beforeAll(() => {
  mkdirSync(join(project, '.cache'), { recursive: true });
  // Work on a copy of the project, because these tests change the engine.
  root = mkdtempSync(join(project, '.cache/project-'));
  for (const folder of ['packages/simulator/src', 'src/runtime', 'src/explain', 'src/generator'])
    cpSync(join(project, folder), join(root, folder), { recursive: true });
  for (const file of [
    'package.json',
    'tsconfig.json',
    'packages/simulator/package.json',
    'packages/simulator/tsconfig.json',
  ])
    cpSync(join(project, file), join(root, file));
  // The copy is inside the project, so it finds all other packages there.
  mkdirSync(join(root, 'node_modules/@one-pod'), { recursive: true });
  symlinkSync(join(root, 'packages/simulator'), join(root, 'node_modules/@one-pod/simulator'), 'junction');
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

async function outputOf(name: string, ...lines: string[]): Promise<string[]> {
  writeFileSync(join(root, name), lines.join('\n'));
  // Invalidate the in-memory caches, as the dev server does after a file is saved.
  countFileChange();
  const { outputs } = await prerender(name, { root });
  return outputs.map((output) => (output.kind === 'error' ? output.error.message : output.text));
}

const cachedRuns = (): number =>
  readdirSync(join(root, '.cache/prerender')).filter((name) => name.endsWith('.run.json')).length;

test('changes that a program makes to globals or the engine don’t reach later programs', async () => {
  const inspectGlobals = [
    "import { Cluster, host } from '#engine';",
    'const found = [[].leftover, globalThis.leftover, Cluster.prototype.leftover, host.seed, URL.prototype.leftover];',
    'console.log(found, typeof structuredClone, await new Cluster().kubectl("get pods").then(() => "works"));',
  ];
  const polluteGlobals = [
    "import { Cluster, host } from '#engine';",
    'Array.prototype.leftover = globalThis.leftover = Cluster.prototype.leftover = 1;',
    'try { URL.prototype.leftover = 1; } catch {}',
    'try { globalThis.structuredClone = undefined; } catch {}',
    'host.seed = 5;',
    'Array.prototype.map = Promise.prototype.then = undefined;',
  ];
  const before = await outputOf('look.ts', ...inspectGlobals);
  expect(before).toEqual([expect.stringMatching(/^\[ undefined, .* 1, undefined \] function works$/)]);
  // Run each program once per worker thread.
  const threads = Array.from({ length: availableParallelism() }, (_, at) => at);
  await Promise.all(threads.map((at) => outputOf(`spoil-${at}.ts`, ...polluteGlobals, `// ${at}`)));
  const after = await Promise.all(
    threads.map((at) => outputOf(`look-${at}.ts`, ...inspectGlobals, `// ${at}`)),
  );
  for (const output of after) expect(output).toEqual(before);
});

test('a program’s leftover background work causes no output or error in the next program', async () => {
  const backgroundWork = {
    sleeping: '(async () => { for (;;) { await cluster.sleep("1s"); console.log("still here"); } })();',
    spinning: '(async () => { for (;;) await null; })();',
    throwing: 'port1.onmessage = () => { throw new Error("late"); }; port2.postMessage(1);',
  };
  for (const [name, line] of Object.entries(backgroundWork)) {
    const start = "import { Cluster } from '#engine';\nconst { port1, port2 } = new MessageChannel();";
    writeFileSync(join(root, `${name}.ts`), `${start}\nconst cluster = new Cluster();\n${line}`);
    await prerender(`${name}.ts`, { root, timeoutMs: 2_000 }).catch(() => {});
    expect(await outputOf(`after-${name}.ts`, `console.log('after ${name}');`)).toEqual([`after ${name}`]);
  }
});

test('a cached run expires when the program or the engine’s code changes, but not for an engine comment', async () => {
  const lines = ["import { host } from '#engine';", 'console.log(host.seed);'];
  expect(await outputOf('seed.ts', ...lines)).toEqual(['1']);
  const runs = cachedRuns();

  const host = join(root, 'packages/simulator/src/sim/host.ts');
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
