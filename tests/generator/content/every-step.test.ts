/** Checks that each step has its text, evidence, close-up, program, solutions and workshop notes. */
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadCloseUp } from '../../../src/browser/pictures/close-ups/load-close-up.ts';
import { stepTitles } from '../../../src/explain/step-titles.ts';
import { bookSteps, stepNumbered } from '../../../src/generator/content/steps.ts';
import { solutions } from '../../../src/generator/content/workshop/goal-solutions.ts';

const NOTES = 'content/workshop/steps.mdx';
const noted = [...readFileSync(NOTES, 'utf8').matchAll(/<Points step=\{(\d+)\}/g)].map(([, step]) =>
  Number(step),
);

test.each(stepTitles)('step $number has all its required files and entries', async ({ number, id }) => {
  const step = stepNumbered(number);
  const name = step?.name ?? id.replace(/^step-\d+-/, '');
  const closeUp = await loadCloseUp(name);
  const pieces: Readonly<Record<string, unknown>> = {
    [`content/steps/${name}.mdx, with "number: ${number}"`]: step,
    [`<CloseUp of="${name}" /> in its text`]: step?.text.includes(`<CloseUp of="${name}" />`),
    [`its evidence, content/ledger/${name}.yaml`]: existsSync(`content/ledger/${name}.yaml`),
    [`its close-up, src/browser/pictures/close-ups/steps/${name}.tsx`]: closeUp,
    [`the close-up's program, content/cells/${closeUp?.program ?? `steps/${name}.ts`}`]:
      closeUp && existsSync(`content/cells/${closeUp.program}`),
    [`'${name}' in src/generator/content/workshop/goal-solutions.ts`]: name in solutions,
    [`<Points step={${number}}> in ${NOTES}, after those of the step before`]: noted[number - 1] === number,
  };
  const missing = Object.keys(pieces).filter((piece) => !pieces[piece]);
  expect(missing.map((piece) => `Add ${piece}.`).join('\n')).toBe('');
});

test('“all N answers” in the text matches the number of steps', () => {
  const files = ['content/chapters/6-epilogue.mdx', ...bookSteps().map(({ file }) => file)];
  const stale = files.filter((file) =>
    [...readFileSync(file, 'utf8').matchAll(/\ball (\d+) answers/gi)].some(
      ([, count]) => Number(count) !== stepTitles.length,
    ),
  );
  expect(stale, `write "all ${stepTitles.length} answers" in these files`).toEqual([]);
});
