/**
 * The file of a default plugin opens in a cell on its source page. One line is changed there, and what the scheduler
 * decides changes with it. Every plugin is tried in Node.js, with ten nodes and with a thousand
 * (tests/engine/scheduler/swapped-plugins.test.ts).
 */
import type { Locator } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { pluginChanges } from '../engine/scheduler/plugin-changes.ts';
import { pluginFile, pluginText } from '../engine/scheduler/plugin-text.ts';
import { oneThenSoak } from '../soak.ts';
import { outputOf, run } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { swappingProgram } from './swapping-program.ts';

/** Runs a program in the place of the page's own, with the plugin as it stands in the cell. Returns what it showed. */
async function decisions(card: Locator, program: string): Promise<string> {
  await card.evaluate(({ cell: { source } }: CellElement, text) => {
    Object.assign(source.beside ?? {}, { [`content/cells/${source.key}`]: text });
  }, program);
  await run(card);
  return (await outputOf(card).textContent()) ?? '';
}

const changed = new Map(pluginChanges.map(({ plugin, ...change }) => [plugin, change]));

const samples = [
  ['NodeAffinity', 10],
  ['NodeResourcesFit', 1_000],
  ['TaintToleration', 10],
] as const;

for (const [[plugin, nodeCount], details] of oneThenSoak(samples)) {
  test(
    `${plugin}, with a line changed in its cell, decides otherwise for ${nodeCount} nodes`,
    details,
    async ({ page }) => {
      await page.goto(`source/scheduler/plugins/${pluginFile(plugin)}/`);
      const card = page.locator('one-pod-cell');
      const program = swappingProgram(plugin, nodeCount);
      const before = await decisions(card, program);
      await card.evaluate(
        (element, text) => (element as CellElement).cell.write(text, 'typed'),
        pluginText(plugin, changed.get(plugin)),
      );
      const after = await decisions(card, program);
      expect(before).toContain('order: default/');
      expect(after).toContain('order: default/');
      expect(after).not.toBe(before);
    },
  );
}
