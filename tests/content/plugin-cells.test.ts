/**
 * Tests the example program on each default scheduler plugin's source page, where readers can edit the
 * plugin.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { defaultPlugins } from '@one-pod/simulator/internal/scheduler/plugins/registry.ts';
import { pluginFile, pluginText } from '@one-pod/simulator/internal/tests/scheduler/plugin-text.ts';
import { fewThenSlow } from '@one-pod/simulator/internal/tests/soak.ts';
import { afterAll, expect, test } from 'vitest';
import { formatEvent } from '#engine';
import { CELLS_FOLDER, runCell } from './run-cell.ts';

// The temporary folder must be inside the project, so that programs can resolve '#engine'.
const cache = resolve(import.meta.dirname, '../../.cache');
mkdirSync(cache, { recursive: true });
const folder = mkdtempSync(join(cache, 'plugin-cells-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const names = defaultPlugins().map(({ plugin }) => plugin.name);

test('the default plugins and their example programs match one to one', () => {
  expect(readdirSync(join(CELLS_FOLDER, 'plugins')).sort()).toEqual(names.map(pluginFile).sort());
});

for (const [some, options] of fewThenSlow(names, 3))
  test.each(some)('the editable copy of %s behaves like the built-in one', options, async (name) => {
    const file = pluginFile(name);
    const swaps = new RegExp(`scheduler: \\{\\s+plugins: \\[\\{ plugin: ${name} \\}\\],?\\s+\\}`);
    const imports = `import { ${name} } from '../../../packages/simulator/src/scheduler/plugins/${file}';`;
    const program = readFileSync(join(CELLS_FOLDER, 'plugins', file), 'utf8');
    expect(program).toMatch(swaps);
    expect(program).toContain(imports);
    const write = (as: string, text: string): string => {
      writeFileSync(join(folder, as), text);
      return join(folder, as);
    };
    write(`shown-${file}`, pluginText(name));
    const fromShown = program.replace(imports, `import { ${name} } from './shown-${file}';`);
    const swapped = await runCell(write(`swapped-${file}`, fromShown));
    const builtIn = await runCell(write(`built-in-${file}`, fromShown.replace(swaps, 'scheduler: {}')));
    expect([swapped.error, builtIn.error]).toEqual([undefined, undefined]);
    expect(swapped.shown.join('\n').trim()).not.toBe('');
    expect(swapped.events.length).toBeGreaterThan(0);
    expect(swapped.events.map(formatEvent)).toEqual(builtIn.events.map(formatEvent));
  });
