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
import { fileIn, splitFiles, withFile } from '../../src/runtime/card-text.ts';
import { withClusterInView } from '../../src/workshop/participant/contest.ts';
import { closeUpOf, recordedProgram, releases } from '../released/recordings.ts';
import { programOf, runText } from './run-cell.ts';

/**
 * Copies policy.yaml from an earlier release's program into `card`, because saved work keeps its own YAML.
 */
function withPolicyOf(recorded: string, card: string): string {
  const policy = fileIn(recorded, 'policy.yaml');
  return policy === undefined ? card : withFile(card, 'policy.yaml', policy);
}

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
      for (const old of releases.slice(3).map((release) => recordedProgram(key, release)))
        expect(choose(old, starter)).toBe('policy.yaml' in starter.files ? text : withPolicyOf(old, text));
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

  test('choosing a starter upgrades an old single-file program, and preserves its YAML', () => {
    const older = recordedProgram('workbench/score.ts', releases[4]);
    const edit = (text: string): string =>
      withFile(text.replace('cpu: 8', 'cpu: 16'), 'scheduler.yaml', 'a: b');
    const pasted = withFile(original, undefined, fileIn(older) ?? '');
    for (const text of [older, pasted])
      expect(choose(edit(text), 'Pack tightly')).toBe(edit(choose(original, 'Pack tightly')));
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
  for (const text of [original, recordedProgram('workbench/mutate.ts', releases[4])])
    expect(choose(edit(text), 'Add a sidecar')).toBe(
      edit(
        withFile(
          withPolicyOf(text, choose(original, 'Add a sidecar')),
          'objects.yaml',
          `${fileIn(text, 'objects.yaml')}`,
        ),
      ),
    );
});
