/** Checks that the cells, claims, beliefs and steps that content/workshop refers to exist in the book. */

import { stepTitles } from '../../../explain/step-titles.ts';
import type { ContentIndex } from '../content-index.ts';

/** Returns a `file:line: message` string for each broken reference in one file. */
export function checkWorkshopReferences(
  file: string,
  text: string,
  { cells, claims, beliefs }: ContentIndex,
): string[] {
  const mistakes: string[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    const report = (message: string): number => mistakes.push(`${file}:${index + 1}: ${message}`);
    for (const [, kind, name = ''] of line.matchAll(/\b(cell|claim|belief)="([^"]*)"/g)) {
      const known = { cell: cells, claim: claims, belief: beliefs }[kind as 'cell' | 'claim' | 'belief'];
      if (!known.has(name)) report(`no chapter has the ${kind} ${name}`);
    }
    for (const [, number] of line.matchAll(/\bstep=\{(\d+)\}/g))
      if (!stepTitles[Number(number) - 1])
        report(`there is no step ${number}; the steps are 1 to ${stepTitles.length}`);
  }
  return mistakes;
}
