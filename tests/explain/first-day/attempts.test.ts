/** Tests how each attempt at a puzzle is judged, and whether the book's repairs get on from there. */
// @module-tag slow
import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { describe, expect, test } from 'vitest';
import { puzzles } from '../../../src/explain/first-day/puzzles.ts';
import { bookTextAfter, withBookRepairs } from '../../../src/explain/first-day/repairs.ts';
import { fileIn } from '../../../src/runtime/card-text.ts';
import {
  type Attempt,
  attempts,
  configMap,
  folders,
  hook,
  inContainer,
  inMetadata,
  inSpec,
  lessCpu,
  noSelector,
  pod,
} from './attempts.ts';
import { card, cardAt, judge, replace } from './card.ts';

const { original } = card;

/** An attempt's puzzle, and whether it's a repair, a near miss, a mistake or a dead end. */
const kindOf = ({ puzzle, isHonest, expected }: Attempt): string =>
  [puzzle, isHonest, 'nearMiss' in expected, 'mistake' in expected].join();

const isFirstOfKind = (attempt: Attempt): boolean =>
  attempts.find((each) => kindOf(each) === kindOf(attempt)) === attempt;

describe.each(attempts)('$puzzle: $title', (attempt) => {
  const { puzzle, edits, expected } = attempt;
  const { passed, symptom = '', nearMiss, mistake } = expected;

  test('is judged by its run', async () => {
    const { welcome, isHalfway: _, ...progress } = await judge(cardAt(puzzle, ...edits));
    expect(progress).toEqual({
      passed,
      symptom: expect.stringContaining(symptom),
      nearMiss: nearMiss && expect.stringContaining(nearMiss),
      mistake: mistake && expect.stringContaining(mistake),
    });
    expect(welcome?.body.includes('Welcome')).toBe(passed === 7 || undefined);
  });

  test('can be edited by all of the book’s repairs', () => {
    expect(() => bookTextAfter(cardAt(puzzle, ...edits), puzzles.length)).not.toThrow();
  });

  // Each later puzzle costs more runs. Outside a soak run, the first attempt of each kind goes on to the next
  // puzzle, and the first honest repair of each puzzle to the last one.
  if (!isSoak && !isFirstOfKind(attempt)) return;
  const goesToEnd = isSoak || attempt.isHonest;
  const lastCount = goesToEnd ? puzzles.length : Math.min(passed + 1, puzzles.length);
  test(`reaches ${goesToEnd ? 'each later' : 'the next'} puzzle with the book’s repairs`, async () => {
    for (let count = passed + 1; count <= lastCount; count++) {
      const text = await withBookRepairs(cardAt(puzzle, ...edits), { original, count, judge });
      expect((await judge(text)).passed).toBeGreaterThanOrEqual(count);
    }
  });
});

test('the book’s repairs keep the reader’s comments, objects and honest repairs', async () => {
  const text = cardAt(
    'connect',
    replace('work.yaml', /: company/g, ': company-new'),
    configMap('root.crt: subject=CN=example.com'),
    inMetadata('labels: { owner: me } # That’s me.'),
    inContainer('securityContext: { runAsUser: 150 }'),
    inSpec('tolerations: [{ operator: Exists }]'),
  );
  const repaired = await withBookRepairs(text, { original, count: 7, judge });
  for (const file of [undefined, 'config.yaml', 'webhook.ts'])
    expect(fileIn(repaired, file)).toBe(fileIn(text, file));
  for (const kept of ['# Copied from the wiki.', '# That’s me.', 'runAsUser: 150', 'kind: ConfigMap'])
    expect(fileIn(repaired, 'pod.yaml')).toContain(kept);
  expect(await judge(repaired)).toMatchObject({
    passed: 7,
    welcome: { address: expect.stringMatching(/^http:\/\/10\.244\.\d+\.\d+\/$/) },
  });
});

test.each([
  ['2', true],
  ['2000m', true],
  ['1', undefined],
])('a limit of %s CPUs passes, and fills the node: %s', async (cpu, fills) => {
  const { passed, fillsNode } = await judge(cardAt('pending', noSelector, pod('cpu: 4', `cpu: ${cpu}`)));
  expect([passed, fillsNode]).toEqual([4, fills]);
});

test('the book’s repairs replace only the file that’s broken', async () => {
  const text = cardAt('pending', inMetadata('labels: { owner: me }'), hook('review: (', 'review: (('));
  const repaired = await withBookRepairs(text, { original, count: 3, judge });
  expect(repaired).toBe(cardAt('pending', inMetadata('labels: { owner: me }')));
});

test('the book’s repairs leave the page’s own puzzle to the reader', async () => {
  for (let count = 0; count < puzzles.length; count++)
    expect((await judge(await withBookRepairs(original, { original, count, judge }))).passed).toBe(count);
});

test.each([
  ['pending', 'nothing', [], false],
  ['pending', 'the selector', [noSelector], true],
  ['pending', 'the hidden limit', [lessCpu], false],
  ['crash', 'the first folder', folders('/var/cache/nginx'), true],
  ['crash', 'the hidden second folder', folders('/run'), false],
])(
  'on %s, repairing %s is halfway only if kubectl gives another reason',
  async (puzzle, _, edits, isHalfway) => {
    expect(Boolean((await judge(cardAt(puzzle, ...edits))).isHalfway)).toBe(isHalfway);
  },
);
