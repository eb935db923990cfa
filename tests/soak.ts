/**
 * What `npm run soak` adds to the other two test commands. SOAK is how many times longer the random tests get, and `npm run soak` sets it
 * to 5 unless it's set. Tests with the tag "soak" only run if SOAK is set: `{ tag: '@soak' }` in Playwright, and
 * `{ tags: ['soak'] }` in Vitest.
 */
const scale = Number(process.env['SOAK'] || 0);
if (!Number.isInteger(scale) || scale < 0)
  throw new Error(`SOAK is "${process.env['SOAK']}". Set it to a whole number, such as 1 or 100.`);

export const isSoak: boolean = scale > 0;

/** How many cases a random test tries, given its number outside a soak. */
export const cases = (usual: number): number => usual * Math.max(1, scale);

/** Repetitions of one check, such as its seeds. Only a soak tries more than the first few. */
export const fewUnlessSoak = <Case>(all: readonly Case[], few: number): readonly Case[] =>
  isSoak ? all : all.slice(0, few);

/** Vitest's options for a test that's left for `npm run test:slow`, unless the condition holds. */
export const slowUnless = (isQuick: boolean): { tags: string[] } => ({ tags: isQuick ? [] : ['slow'] });

/**
 * Splits a sweep into the few cases that `npm test` runs and the slow rest, each with Vitest's options.
 * @param few how many of the first cases are quick, or which ones
 */
export function fewThenSlow<Case>(
  all: readonly Case[],
  few: number | ((each: Case) => boolean),
): [Case[], { tags: string[] }][] {
  const isQuick = (each: Case, index: number): boolean => (typeof few === 'number' ? index < few : few(each));
  return [true, false].map((wanted) => [
    all.filter((each, index) => isQuick(each, index) === wanted),
    slowUnless(wanted),
  ]);
}

/** The steps that `npm test` keeps of a sweep. The sweeps agree on them, so that they can share their runs. */
export const isQuickStep = (name: string): boolean => ['command-line', 'score', 'image-pull'].includes(name);

interface Details {
  readonly tag?: '@soak';
}

/** Playwright's details for a test that's left for a soak, unless the condition holds. */
export const soakUnless = (isAlwaysRun: boolean): Details => (isAlwaysRun ? {} : { tag: '@soak' });

/** Pairs each way to make a check, such as each width, with Playwright's details. Only a soak tries the other ways. */
export const oneThenSoak = <Way>(ways: readonly Way[], chosen = 0): [Way, Details][] =>
  ways.map((way, index) => [way, soakUnless(index === chosen % ways.length)]);
