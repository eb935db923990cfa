/** A starter replaces the whole rule, and keeps what the reader tries it on. */
import { describe, expect, test } from 'vitest';
import { withSettings } from '../../src/browser/pictures/close-ups/settings.ts';
import { closeUp as mutate } from '../../src/browser/pictures/close-ups/workbench/mutate.tsx';
import type { Starter } from '../../src/browser/widgets/cell/source.ts';
import { withStarter } from '../../src/browser/widgets/cell/with-starter.ts';
import { withClusterInView } from '../../src/browser/widgets/class/contest.ts';
import { parseStarter, startersOf } from '../../src/build/book/starters.ts';
import { workbenches, workbenchKey } from '../../src/explain/workbenches.ts';
import { fileIn } from '../../src/runtime/card-text.ts';
import { closeUpOf, recordedProgram, releases } from '../released/recordings.ts';
import { programOf, runText } from './run-cell.ts';

async function open(key: string) {
  const [original, starters, { settings }] = [programOf(key), startersOf(key), await closeUpOf(key)];
  const choose = (text: string, starter: Starter | string): string =>
    withStarter(
      text,
      original,
      starters.find((each) => each === starter || each.title === starter) as Starter,
      settings,
      starters,
    );
  return { original, starters, choose };
}

describe.each(workbenches.map(workbenchKey))('%s', async (key) => {
  const { original, starters, choose } = await open(key);

  test.each(starters)('$title runs, and leaves nothing of the starter before it', async (starter) => {
    const text = choose(original, starter);
    for (const { code } of starter.declarations) expect(text).toContain(code);
    for (const other of starters) expect(choose(choose(original, other), starter)).toBe(text);
    expect(fileIn(choose(recordedProgram(key, releases[3]), starter))).toBe(fileIn(text));
    const oneDay = text.replace('  figures,', '$& days: 1,');
    expect(await runText(oneDay)).toMatchObject({ error: undefined, readerErrors: [], notes: [] });
  });
});

describe('on the Score workbench', async () => {
  const { original, choose } = await open('workbench/score.ts');
  const withFigure = (text: string): string =>
    text
      .replace('const figures = {};', 'const figures = { big: (nodes) => nodes.filter(isBig).length };')
      .replace('  display,', '$& parseDuration,')
      .replace(
        '// Each scheduler',
        "function isBig(node) {\n  return parseDuration('1s') && node.pods.length > 3;\n}\n$&",
      );

  test.each([
    ['a weight', (text: string) => text.replace('weight: 3', 'weight: 9')],
    ['another function', (text: string) => text.replace('score }', 'score, normalizeScore() {} }')],
    ['a profile', (text: string) => text.replace('  figures,', "$& profile: 'a',")],
    ['a missing brace', (text: string) => text.replace('return 0;', 'if (pod) {')],
  ])('%s goes', (_, edit) => {
    expect(choose(edit(original), 'Pack tightly')).toBe(choose(original, 'Pack tightly'));
  });

  test('a pasted cluster stays, and so does the contest’s cluster in view', () => {
    const edit = (text: string): string => withClusterInView(text.replace('cpu: 8', 'cpu: 16'), 1, 'a: b');
    expect(choose(edit(original), 'MostAllocated')).toBe(edit(choose(original, 'MostAllocated')));
  });

  test('the reader’s figure stays with its helper and import, next to the starter’s', async () => {
    const text = choose(choose(withFigure(original), 'Save SSDs for db'), 'Save SSDs for db');
    const { shown, error } = await runText(text.replace('  figures,', '$& days: 1,'));
    expect(error).toBeUndefined();
    expect(text.match(/db Pods on HDDs|big:|function isBig/g)).toEqual([
      'db Pods on HDDs',
      'big:',
      'function isBig',
    ]);
    expect(shown.join()).toMatch(/\bbig\b/);
  });

  test('the reader’s figure stays if the code above it lacks a brace', () => {
    const half = original
      .replace('return 0;', 'if (pod) {')
      .replace('figures = {}', 'figures = { n: (all) => all.length }');
    expect(choose(half, 'Pack tightly')).toContain('figures = { n: (all) => all.length };');
  });
});

test('objects, the request and its user stay', async () => {
  const { original, choose } = await open('workbench/mutate.ts');
  const edit = (text: string): string =>
    withSettings(
      text.replace('name: plain', 'name: mine'),
      { request: 'delete', user: 'jane' },
      mutate.settings,
    );
  expect(choose(edit(original), 'Add a sidecar')).toBe(edit(choose(original, 'Add a sidecar')));
});

test('a starter with a statement that has no place in the program is refused', () => {
  expect(() => parseStarter('// Starter: Loud\nconsole.log(1);')).toThrow('may only declare');
});
