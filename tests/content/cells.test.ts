/**
 * Checks that every program in the book runs and prints something, and that its suggested edit has the effect
 * that the book describes.
 */
import { globSync, readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { fewThenSlow, isQuickStep, isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { describe, expect, test } from 'vitest';
import { isPrinted } from '../../src/explain/change/written-sentence.ts';
import { contentIndex } from '../../src/generator/content/content-index.ts';
import { withEdits } from '../../src/generator/content/mdx/mdx-cells.ts';
import { isSmallPart } from '../../src/generator/programs/small.ts';
import { type CellRun, programOf, runAsBuilt, runCell, runText } from './run-cell.ts';
import { expectSentence } from './sentences.ts';
import { outlineOf, runUpFront } from './up-front.ts';

const placed = [...contentIndex().cells.values()];

/** Caches a summary of each unedited program's run for both suites. Whole runs would take too much memory. */
const originals = new Map<string, Original>();
type Original = Pick<CellRun, 'error' | 'notes' | 'shown'> & { readonly outline: readonly string[] };

async function originalOf(file: string): Promise<Original> {
  const cached = originals.get(file);
  if (cached) return cached;
  const { error, notes, shown, events } = await runCell(file);
  const original = { error, notes, shown, outline: outlineOf(events) };
  originals.set(file, original);
  return original;
}

/** Returns `+` if a text is only printed after the edit, `-` if only before, and `=` if both times. */
function signOf(evidence: string, before: string, after: string): string {
  if (isPrinted(evidence, before)) return isPrinted(evidence, after) ? '=' : '-';
  return isPrinted(evidence, after) ? '+' : '(in neither output)';
}

test('every program, except exercises, suggests an edit and describes its effect', () => {
  const without = placed.filter(
    ({ exercise, edits, outcome }) => exercise === undefined && (edits.length === 0 || !outcome),
  );
  expect(without.map(({ file }) => file)).toEqual([]);
});

test('the ledger cites each program in content/cells/evidence', () => {
  const ledger = globSync('content/ledger/*.yaml').map((file) => readFileSync(file, 'utf8'));
  const isCited = (name: string): boolean => ledger.some((text) => text.includes(`cell: evidence/${name}`));
  expect(globSync('*.ts', { cwd: 'content/cells/evidence' }).filter((name) => !isCited(name))).toEqual([]);
});

describe('a program runs, and its suggested change alters the output as the book says', () => {
  for (const [some, options] of fewThenSlow(
    placed,
    ({ file }) => file.startsWith('steps/') && isQuickStep(basename(file, '.ts')),
  ))
    test.each(some)('$file', options, async ({ file, edits, outcome, evidence }) => {
      const original = await originalOf(file);
      expect(original.error).toBeUndefined();
      expect(original.notes).toEqual([]);
      expect(original.shown.join('\n').trim()).not.toBe('');
      if (edits.length === 0) return;
      const program = programOf(file);
      const part = `content/cells/${file}`;
      const runEdited = (text: string) => (isSmallPart(part) ? runAsBuilt(part, text) : runText(text));
      const rerun = await runEdited(withEdits(file, program, edits));
      expect(rerun.error).toBeUndefined();
      expect(rerun.notes).toEqual([]);
      const [before, after] = [original.shown.join('\n'), rerun.shown.join('\n')];
      expect(after).not.toBe(before);
      expectSentence(outcome);
      const outputs = `Without the change:\n${before}\n\nWith it:\n${after}\n\n`;
      expect(evidence.join('\n'), `${outputs}evidence of a difference`).toMatch(/^[+-] /m);
      const actual = evidence.map((each) => signOf(each, before, after) + each.slice(1));
      expect(actual, `${outputs}the evidence`).toEqual(evidence);
    });
});

describe('a program behaves the same if the engine’s on-demand modules are preloaded', {
  tags: ['slow'],
}, () => {
  // CI tries each step's main program, and the first program of every other folder.
  const tried = placed.filter(
    ({ file }) =>
      isSoak ||
      file.startsWith('steps/') ||
      placed.find((each) => dirname(each.file) === dirname(file))?.file === file,
  );
  test.each(tried)('$file', async ({ file }) => {
    const original = await originalOf(file);
    const upFront = await runUpFront(file);
    expect(upFront.shown).toEqual(original.shown);
    expect(outlineOf(upFront.events)).toEqual(original.outline);
  });
});
