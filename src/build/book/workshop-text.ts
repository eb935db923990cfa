/** What an author of content/workshop can get wrong: names of things that aren't in the book. */

import { stepTitles } from '../../explain/step-titles.ts';
import type { PlacedThings } from './placed-things.ts';

/** `file:line: what is wrong, and what to write instead`, for each mistake in one file. */
export function mistakesInWorkshop(
  file: string,
  text: string,
  { cells, claims, beliefs }: PlacedThings,
): string[] {
  const mistakes: string[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    const say = (words: string): number => mistakes.push(`${file}:${index + 1}: ${words}`);
    for (const [, kind, name = ''] of line.matchAll(/\b(cell|claim|belief)="([^"]*)"/g)) {
      const known = { cell: cells, claim: claims, belief: beliefs }[kind as 'cell' | 'claim' | 'belief'];
      if (!known.has(name)) say(`no chapter has the ${kind} ${name}`);
    }
    for (const [, number] of line.matchAll(/\bstep=\{(\d+)\}/g))
      if (!stepTitles[Number(number) - 1])
        say(`there is no step ${number}; the steps are 1 to ${stepTitles.length}`);
  }
  return mistakes;
}
