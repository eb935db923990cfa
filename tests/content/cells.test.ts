/** Every program in the book runs and shows something, and the change that the book suggests does what its sentence says. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { isPrinted } from '../../src/browser/state/change/written-sentence.ts';
import { contentIndex } from '../../src/build/book/content-index.ts';
import { withEdits } from '../../src/build/book/mdx-cells.ts';
import { isSmallPart } from '../../src/build/book/small.ts';
import { fewThenSlow } from '../soak.ts';
import { type CellRun, programOf, runAsBuilt, runCell, runText } from './run-cell.ts';
import { expectSentence } from './sentences.ts';
import { outlineOf, runUpFront } from './up-front.ts';

const placed = [...contentIndex().cells.values()];

// Inside the project, because a cell finds '#engine' through the package it lies in.
const engine = resolve(import.meta.dirname, '../../src/engine');
const cache = resolve(import.meta.dirname, '../../.cache');
mkdirSync(cache, { recursive: true });
const folder = mkdtempSync(join(cache, 'changed-cells-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** What each unchanged program did, since both sweeps need that. Whole runs would take too much memory. */
const originals = new Map<string, Original>();
type Original = Pick<CellRun, 'error' | 'notes' | 'shown'> & { readonly outline: readonly string[] };

async function originalOf(file: string): Promise<Original> {
  const known = originals.get(file);
  if (known) return known;
  const { error, notes, shown, events } = await runCell(file);
  const original = { error, notes, shown, outline: outlineOf(events) };
  originals.set(file, original);
  return original;
}

/** Which of the two outputs have the text. */
function signOf(evidence: string, before: string, after: string): string {
  if (isPrinted(evidence, before)) return isPrinted(evidence, after) ? '=' : '-';
  return isPrinted(evidence, after) ? '+' : '(in neither output)';
}

test('every program in a text that is not an exercise suggests a change, and says what the change does', () => {
  const without = placed.filter(
    ({ exercise, isRetired, edits, outcome }) =>
      exercise === undefined && !isRetired && (edits.length === 0 || !outcome),
  );
  expect(without.map(({ file }) => file)).toEqual([]);
});

describe('a program runs, and shows something else after the suggested change', () => {
  for (const [some, options] of fewThenSlow(placed, ({ file }) => file.startsWith('steps/')))
    test.each(some)('$file', options, async ({ file, opens, edits, outcome, evidence }) => {
      const original = await originalOf(file);
      expect(original.error).toBeUndefined();
      expect(original.notes).toEqual([]);
      expect(original.shown.join('\n').trim()).not.toBe('');
      if (edits.length === 0) return;
      const program = programOf(file);
      const path = join(folder, basename(file));
      if (opens) {
        const plugin = `plugin-${basename(opens)}`;
        const source = readFileSync(join(engine, opens), 'utf8');
        writeFileSync(join(folder, plugin), withEdits(opens, source, edits));
        writeFileSync(path, program.replace(`../../../src/engine/${opens}`, `./${plugin}`));
      }
      const part = `content/cells/${file}`;
      const runEdited = (text: string) => (isSmallPart(part) ? runAsBuilt(part, text) : runText(text));
      const rerun = await (opens ? runCell(path) : runEdited(withEdits(file, program, edits)));
      expect(rerun.error).toBeUndefined();
      expect(rerun.notes).toEqual([]);
      const [before, after] = [original.shown.join('\n'), rerun.shown.join('\n')];
      expect(after).not.toBe(before);
      expectSentence(outcome);
      const outputs = `Without the change:\n${before}\n\nWith it:\n${after}\n\n`;
      expect(evidence.join('\n'), `${outputs}evidence of a difference`).toMatch(/^[+-] /m);
      const found = evidence.map((each) => signOf(each, before, after) + each.slice(1));
      expect(found, `${outputs}the evidence`).toEqual(evidence);
    });
});

describe('a program does the same with everything loaded up front', { tags: ['slow'] }, () => {
  test.each(placed)('$file', async ({ file }) => {
    const original = await originalOf(file);
    const upFront = await runUpFront(file);
    expect(upFront.shown).toEqual(original.shown);
    expect(outlineOf(upFront.events)).toEqual(original.outline);
  });
});
