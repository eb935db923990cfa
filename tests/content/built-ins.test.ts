/** Tests the example programs in which readers edit a built-in admission plugin or authorizer. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fewThenSlow } from '@one-pod/simulator/internal/tests/soak.ts';
import { afterAll, expect, test } from 'vitest';
import { pluginOrder } from '#engine';
import { builtIns, readBuiltInProgram } from '../../src/generator/programs/built-ins.ts';
import { runCell } from './run-cell.ts';

// The temporary folder must be inside the project, so that programs can resolve '#engine'.
const cache = resolve(import.meta.dirname, '../../.cache');
mkdirSync(cache, { recursive: true });
const folder = mkdtempSync(join(cache, 'built-ins-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const inServer = builtIns().filter(({ kind }) => kind !== 'Scheduler plugin');

test('every simulated admission plugin and every authorizer has an example program', () => {
  const simulated = pluginOrder.filter(({ name, modelled }) => modelled && !/(Webhook|Policy)$/.test(name));
  const names = (kind: string) => inServer.filter((each) => each.kind === kind).map(({ name }) => name);
  expect(names('Admission plugin').sort()).toEqual(simulated.map(({ name }) => name).sort());
  expect(names('Authorizer').sort()).toEqual(['Node', 'RBAC', 'SystemMasters']);
});

for (const [some, options] of fewThenSlow(
  inServer.map((each) => [each.name, each] as const),
  3,
))
  test.each(some)('the editable copy of %s behaves like the built-in one', options, async (name, builtIn) => {
    const { files, entry } = readBuiltInProgram(builtIn);
    const swaps = new RegExp(`admission: \\{ plugins: \\[${name}\\] \\}|authorizers: \\[${name}\\]`);
    expect(files[entry]).toMatch(swaps);
    const run = (variant: string, change: (text: string) => string) => {
      for (const [path, text] of Object.entries(files)) {
        const to = join(folder, name, variant, path);
        mkdirSync(dirname(to), { recursive: true });
        writeFileSync(to, path === entry ? change(text) : text);
      }
      return runCell(join(folder, name, variant, entry));
    };
    const swapped = await run('swapped', (text) => text);
    const original = await run('original', (text) => text.replace(swaps, 'seed: 1'));
    expect([swapped.error, original.error]).toEqual([undefined, undefined]);
    expect(swapped.shown.join('\n').trim()).not.toBe('');
    expect(swapped.shown).toEqual(original.shown);
    // Skip the trace for a plugin that loads on demand: the built-in one emits no event if it has nothing
    // to do. Field order may also differ, because objects are decoded again for a reader's plugin.
    if (builtIn.file.includes('/on-demand/')) return;
    expect(swapped.events).toEqual(original.events);
  });

test.each(inServer.map((each) => [each.name, each] as const))(
  'replacing %s with a no-op changes the output of its program',
  async (name, builtIn) => {
    const { files, entry } = readBuiltInProgram(builtIn);
    const file = `packages/simulator/src/${builtIn.file}`;
    // A no-op replacement, which must change the program's output.
    const noOp =
      builtIn.kind === 'Authorizer'
        ? `export const ${name} = { name: '${name}', authorize: () => ({ decision: 'NoOpinion', reason: '' }) };`
        : `export const ${name} = { name: '${name}', handles: () => false };`;
    const run = (variant: string, text: string) => {
      for (const [path, source] of Object.entries(files)) {
        const to = join(folder, name, variant, path);
        mkdirSync(dirname(to), { recursive: true });
        writeFileSync(to, path === file ? text : source);
      }
      return runCell(join(folder, name, variant, entry));
    };
    const original = await run('own', files[file] ?? '');
    const without = await run('without', noOp);
    expect([without.error?.message, ...without.shown]).not.toEqual([
      original.error?.message,
      ...original.shown,
    ]);
  },
);
