/** Helpers that edit and run the card of "Your first day". */
import { expect } from 'vitest';
import { type Progress, readProgress } from '../../../src/explain/first-day/progress.ts';
import { FIRST_DAY_KEY, puzzles } from '../../../src/explain/first-day/puzzles.ts';
import { bookTextAfter } from '../../../src/explain/first-day/repairs.ts';
import { readCard } from '../../../src/generator/programs/card-files.ts';
import { runAtBuild } from '../../../src/generator/programs/prerender.ts';
import { fileIn, withFile } from '../../../src/runtime/card-text.ts';

export const card = readCard(FIRST_DAY_KEY);

export type Edit = (text: string) => string;

export const indexOf = (id: string): number => puzzles.findIndex((puzzle) => puzzle.id === id);

/** The card as the book has it at the start of a puzzle, after the edits. */
export const cardAt = (id: string, ...edits: readonly Edit[]): string =>
  edits.reduce((text, edit) => edit(text), bookTextAfter(card.original, indexOf(id)));

export const replace =
  (file: string | undefined, old: string | RegExp, replacement: string): Edit =>
  (text) => {
    expect(fileIn(text, file)).toMatch(old);
    return withFile(text, file, fileIn(text, file)?.replace(old, replacement) ?? '');
  };

export async function judge(text: string): Promise<Progress> {
  const run = await runAtBuild(`content/cells/${FIRST_DAY_KEY}`, { text }).catch((error: Error) => ({
    trace: [],
    outputs: [{ kind: 'error' as const, error }],
  }));
  return readProgress({ events: run.trace, outputs: run.outputs });
}
