/**
 * Helpers that divide test cases between `npm test`, `npm run test:slow` and the long `npm run soak`.
 * The environment variable SOAK multiplies the number of random cases, and defaults to 5 in `npm run soak`.
 * Tests tagged "soak" only run if it's set: `{ tag: '@soak' }` in Playwright, `{ tags: ['soak'] }` in Vitest.
 */
const scale = Number(process.env['SOAK'] || 0);
if (!Number.isInteger(scale) || scale < 0)
  throw new Error(`SOAK is "${process.env['SOAK']}". Set it to a whole number, such as 1 or 100.`);

export const isSoak: boolean = scale > 0;

/** Returns how many cases a random test should try: `usual`, multiplied by SOAK if that's set. */
export const scaleForSoak = (usual: number): number => usual * Math.max(1, scale);

/** Returns all cases in a soak run, and otherwise only the first `few`. */
export const fewUnlessSoak = <Case>(all: readonly Case[], few: number): readonly Case[] =>
  isSoak ? all : all.slice(0, few);

/** Returns Vitest options that leave a test to `npm run test:slow`, unless `isQuick` is true. */
export const slowUnless = (isQuick: boolean): { tags: string[] } => ({ tags: isQuick ? [] : ['slow'] });

/**
 * Splits cases into the few that `npm test` runs and the slow rest, each group with its Vitest options.
 * @param few how many of the first cases are quick, or a predicate that selects them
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

/**
 * Whether `npm test` includes this step in tests that loop over the book's steps. All such tests use the same
 * three, so that they can share cached runs.
 */
export const isQuickStep = (name: string): boolean => ['command-line', 'score', 'image-pull'].includes(name);

interface Details {
  readonly tag?: '@soak';
}

/** Returns Playwright test details that leave a test to `npm run soak`, unless `isAlwaysRun` is true. */
export const soakUnless = (isAlwaysRun: boolean): Details => (isAlwaysRun ? {} : { tag: '@soak' });

/**
 * Pairs each variant of a test, such as each screen width, with Playwright test details. The variant at index
 * `chosen` always runs, and the others only in a soak run.
 */
export const oneThenSoak = <Variant>(variants: readonly Variant[], chosen = 0): [Variant, Details][] =>
  variants.map((variant, index) => [variant, soakUnless(index === chosen % variants.length)]);
