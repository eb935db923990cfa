/**
 * Tests the workbenches' starters (example plugins, hooks and policies). Choosing one replaces the reader's
 * code, but preserves their test data.
 */

import { fewThenSlow } from '@one-pod/simulator/internal/tests/soak.ts';
import { describe, expect, test } from 'vitest';
import { withStarter } from '../../src/browser/pages/workbench/files/with-rule.ts';
import { withProfile } from '../../src/browser/pages/workbench/profiles.ts';
import { withSettings } from '../../src/browser/pictures/close-ups/settings.ts';
import { closeUp as mutate } from '../../src/browser/pictures/close-ups/workbench/mutate.tsx';
import type { Starter } from '../../src/browser/widgets/cell/source.ts';
import { workbenches, workbenchKey } from '../../src/explain/workbenches.ts';
import { startersOf } from '../../src/generator/programs/starters.ts';
import { splitFiles, withFile } from '../../src/runtime/card-text.ts';
import { withClusterInView } from '../../src/workshop/participant/contest.ts';
import { closeUpOf } from '../released/recordings.ts';
import { programOf, runText } from './run-cell.ts';
import { asSingleFile } from './single-file.ts';

async function open(key: string) {
  const [original, starters, { settings }] = [programOf(key), startersOf(key), await closeUpOf(key)];
  const choose = (text: string, starter: Starter | string): string =>
    withStarter(
      text,
      { original, starters, places: settings },
      starters.find((each) => each === starter || each.title === starter) as Starter,
    );
  return { original, starters, choose };
}

describe.each(workbenches.map(workbenchKey))('%s', async (key) => {
  const { original, starters, choose } = await open(key);

  for (const [some, options] of fewThenSlow(starters, 1))
    test.each(some)('$title runs, and fully replaces the previous starter', options, async (starter) => {
      const text = choose(original, starter);
      expect(splitFiles(text).others).toMatchObject(starter.files);
      for (const other of starters) expect(choose(choose(original, other), starter)).toBe(text);
      const oneDay = text.replace('  figures,', '$& days: 1,');
      expect(await runText(oneDay)).toMatchObject({ error: undefined, readerErrors: [], notes: [] });
    });
});

describe('on the Score workbench', async () => {
  const { original, choose } = await open('workbench/score.ts');

  test.each([
    ['a weight', (text: string) => text.replace('weight = 3;', 'weight = 9;')],
    ['a configuration', (text: string) => withFile(text, 'scheduler.yaml', 'a: b')],
    ['a profile', (text: string) => withProfile(text, 'a')],
  ])('choosing a starter resets %s', (_, edit) => {
    expect(choose(edit(original), 'Pack tightly')).toBe(choose(original, 'Pack tightly'));
  });

  test('choosing a starter preserves a pasted cluster and the selected contest cluster', () => {
    const edit = (text: string): string => withClusterInView(text.replace('cpu: 8', 'cpu: 16'), 1, 'a: b');
    expect(choose(edit(original), 'MostAllocated')).toBe(edit(choose(original, 'MostAllocated')));
  });

  test('choosing a starter preserves the reader’s figures.ts and program, even if it has its own figure', () => {
    const edit = (text: string): string =>
      withFile(`// Mine\n${text}`, 'figures.ts', 'export const figures = {');
    expect(choose(edit(original), 'Save SSDs for db')).toBe(edit(choose(original, 'Save SSDs for db')));
  });

  test('choosing a starter replaces a single-file program, and preserves its YAML', () => {
    const pasted = asSingleFile(original);
    const edit = (text: string): string =>
      withFile(text.replace('cpu: 8', 'cpu: 16'), 'scheduler.yaml', 'a: b');
    expect(choose(edit(pasted), 'Pack tightly')).toBe(edit(choose(original, 'Pack tightly')));
  });
});

test('choosing a webhook starter preserves the objects, the request and the user', async () => {
  const { original, choose } = await open('workbench/mutate.ts');
  const edit = (text: string): string =>
    withSettings(
      text.replace('name: plain', 'name: mine'),
      { request: 'delete', user: 'jane' },
      mutate.settings,
    );
  expect(choose(edit(original), 'Add a sidecar')).toBe(edit(choose(original, 'Add a sidecar')));
});
