/**
 * Checks every exercise: the starter fails, both solutions pass, and each near miss fails with a distinct
 * message. A near miss is a typical wrong answer, stored as NAME/near-miss-WHAT.ts or .yaml.
 *
 * The solution must also pass with another seed and other node names. If a check compares nodes, or under
 * `npm run soak`, every answer is tried that way. small.test.ts covers the compact control plane's exercises.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isSoak, slowUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { afterEach, describe, expect, test } from 'vitest';
import { host, type TraceEvent } from '#engine';
import type { Check, CheckResult } from '../../src/explain/exercise/checks.ts';
import { answerFile } from '../../src/generator/programs/card-files.ts';
import { renameNodes } from './rename-nodes.ts';
import { CELLS_FOLDER, programOf, runText } from './run-cell.ts';
import { expectSentence } from './sentences.ts';

const files = readdirSync(CELLS_FOLDER, { recursive: true, encoding: 'utf8' })
  .map((name) => name.replaceAll('\\', '/'))
  .sort();
const exercises = files
  .filter((name) => name.endsWith('/check.ts') && !name.startsWith('small/'))
  .map((name) => name.replace(/\/check\.ts$/, ''));

/**
 * The seeds and node names to try. Renaming keeps node-1, node-2, … in order, as the scheduler sorts by name.
 */
const variations = [
  { seed: 1, rename: (name: string) => name },
  { seed: 20_261_123, rename: (name: string) => `ip-10-${name.split('').reverse().join('')}.example.com` },
];

const quickExercises = ['handoff/gather', 'node/soup'];

/** The exercises whose feedback on a wrong answer depends on which node a Pod got. */
const comparingNodes = ['handoff/gather', 'handoff/image-first', 'handoff/two-a-node'];

afterEach(() => {
  host.seed = 1;
});

/** Expects exactly one success message, which only names nodes that got a Pod in this run. */
function expectOutcome(results: readonly CheckResult[], events: readonly TraceEvent[]): void {
  const outcomes = results.flatMap(({ outcome }) => outcome ?? []);
  expect(outcomes, 'results with an outcome').toHaveLength(1);
  expectSentence(outcomes[0]);
  const used = events.flatMap((event) => (event.kind === 'pod.bound' ? [event.data.node] : []));
  for (const node of outcomes[0]?.match(/\bnode-\d+|\bip-10-\S+\.com/g) ?? []) expect(used).toContain(node);
}

const importedNames = (program: string): string[] =>
  [...program.matchAll(/^import (?:type )?\{([^}]*)\}/gm)].flatMap(
    ([, names = '']) => names.match(/\b(?!type\b)\w+/g) ?? [],
  );

describe.each(exercises)('%s', (stem) => {
  const answerFiles = (what: string) => files.filter((name) => name.startsWith(`${stem}/${what}`));

  test('has a solution, one other right answer and at least three near misses', () => {
    expect(answerFiles('solution.')).toHaveLength(1);
    expect(answerFiles('other-solution.')).toHaveLength(1);
    expect(answerFiles('near-miss-').length).toBeGreaterThanOrEqual(3);
  });

  test('the starter imports everything that the solution needs', () => {
    const needed = importedNames(programOf(answerFile(`${stem}.ts`, 'solution')));
    expect(importedNames(programOf(`${stem}.ts`))).toEqual(expect.arrayContaining(needed));
  });

  for (const { seed, rename } of variations) {
    const triesAll = seed === 1 || isSoak || comparingNodes.includes(stem);
    const title = triesAll
      ? 'the starter fails, both solutions pass, each near miss gets a distinct message'
      : 'the solution passes';
    test(`with seed ${seed}: ${title}`, slowUnless(seed === 1 && quickExercises.includes(stem)), async () => {
      const { check } = (await import(join(CELLS_FOLDER, `${stem}/check.ts`))) as { check: Check };
      const failures = async (name: string): Promise<string[]> => {
        host.seed = seed;
        const { events, error, notes } = await runText(renameNodes(programOf(name), rename));
        if (!name.includes('near-miss')) expect(notes, name).toEqual([]);
        if (error) return [error.message];
        const results = check(events);
        const failed = results.filter(({ passed }) => !passed);
        if (failed.length === 0) expectOutcome(results, events);
        return failed.map(({ words }) => words);
      };
      expect(await failures(answerFile(`${stem}.ts`, 'solution')), 'the solution').toEqual([]);
      if (!triesAll) return;
      expect(await failures(`${stem}.ts`), 'the starter').not.toEqual([]);
      expect(await failures(answerFile(`${stem}.ts`, 'other-solution')), 'the other solution').toEqual([]);
      const filesByMessage = new Map<string, string>();
      for (const name of answerFiles('near-miss-')) {
        const message = (await failures(name)).join(' ');
        expect(message, `${name} passes`).not.toBe('');
        expect(filesByMessage.get(message), `${name} is told the same`).toBeUndefined();
        filesByMessage.set(message, name);
      }
    });
  }
});
