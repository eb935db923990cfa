/**
 * Every exercise: its starter fails, its solution and one other right answer pass, and each of its near misses fails
 * with words that no other one of them gets. A near miss is a wrong answer that readers give, kept beside the solution
 * as NAME/near-miss-WHAT.ts or .yaml. The solution also passes with another seed and other node names, so a check can't
 * rely on either. If a check compares nodes, or in a soak, every answer is tried that way. The small control plane's
 * exercises are in small.test.ts.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { host, type TraceEvent } from '#engine';
import { answerFile } from '../../src/build/book/card-files.ts';
import type { Check, CheckResult } from '../../src/explain/exercise/checks.ts';
import { isSoak, slowUnless } from '../soak.ts';
import { renameNodes } from './rename-nodes.ts';
import { cells, programOf, runText } from './run-cell.ts';
import { expectSentence } from './sentences.ts';

const files = readdirSync(cells, { recursive: true, encoding: 'utf8' })
  .map((name) => name.replaceAll('\\', '/'))
  .sort();
const exercises = files
  .filter((name) => name.endsWith('/check.ts') && !name.startsWith('small/'))
  .map((name) => name.replace(/\/check\.ts$/, ''));

/** The order of names is kept: the scheduler asks nodes in it. */
const variations = [
  { seed: 1, rename: (name: string) => name },
  { seed: 20_261_123, rename: (name: string) => `ip-10-${name.split('').reverse().join('')}.example.com` },
];

const quickExercises = ['handoff/gather', 'node/soup'];

/** What these checks say about a wrong answer depends on which node a Pod got. */
const comparingNodes = ['handoff/gather', 'handoff/image-first', 'handoff/two-a-node'];

afterEach(() => {
  host.seed = 1;
});

/** A solved exercise has one sentence, and a node that it names is one that got a Pod in this run. */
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
  const beside = (what: string) => files.filter((name) => name.startsWith(`${stem}/${what}`));

  test('has a solution, one other right answer and at least three near misses', () => {
    expect(beside('solution.')).toHaveLength(1);
    expect(beside('other-solution.')).toHaveLength(1);
    expect(beside('near-miss-').length).toBeGreaterThanOrEqual(3);
  });

  test('the starter imports everything that the solution needs', () => {
    const needed = importedNames(programOf(answerFile(`${stem}.ts`, 'solution')));
    expect(importedNames(programOf(`${stem}.ts`))).toEqual(expect.arrayContaining(needed));
  });

  for (const { seed, rename } of variations) {
    const triesAll = seed === 1 || isSoak || comparingNodes.includes(stem);
    const title = triesAll
      ? 'the starter fails, both solutions pass, each near miss is told what it missed'
      : 'the solution passes';
    test(`with seed ${seed}: ${title}`, slowUnless(seed === 1 && quickExercises.includes(stem)), async () => {
      const { check } = (await import(join(cells, `${stem}/check.ts`))) as { check: Check };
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
      const told = new Map<string, string>();
      for (const name of beside('near-miss-')) {
        const words = (await failures(name)).join(' ');
        expect(words, `${name} passes`).not.toBe('');
        expect(told.get(words), `${name} is told the same`).toBeUndefined();
        told.set(words, name);
      }
    });
  }
});
