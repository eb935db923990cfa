/** Every starter fits into its program and runs, and a starter finds its place in whatever the reader has typed. */
import { expect, test } from 'vitest';
import { withStarter } from '../../src/browser/widgets/cell/with-starter.ts';
import { placedThings } from '../../src/build/book/placed-things.ts';
import { parseStarter, startersOf } from '../../src/build/book/starters.ts';
import { programOf, runText } from './run-cell.ts';

for (const file of placedThings().cells.keys())
  for (const starter of startersOf(file))
    test(`${file}: ${starter.title}`, async () => {
      const original = programOf(file);
      const afterOthers = startersOf(file).reduce(
        (text, other) => withStarter(text, original, other),
        original,
      );
      const text = withStarter(afterOthers, original, starter);
      expect(text).not.toBe(original);
      for (const { code } of starter.declarations) expect(text).toContain(code);
      expect(await runText(text)).toMatchObject({ error: undefined, readerErrors: [], notes: [] });
    });

const score = 'function score() {\n  return 100;\n}';
const starter = parseStarter(`// Starter: Full marks\nexport ${score}\n`);
const program = (own: string, weight = 1, end = 'run();'): string =>
  `import { run } from '#engine';\nconst weight = ${weight};\n// Yours\n${own}\n${end}`;
const original = program('function score() {}');

test('a starter brings its own constants, once', () => {
  const own = parseStarter(`// Starter: Own\nconst MOST = 100;\nexport ${score}\n`);
  const once = withStarter(original, original, own);
  expect(once).toBe(program(score).replace('// Yours', 'const MOST = 100;\n// Yours'));
  expect(withStarter(once, original, own)).toBe(once);
});

test('a starter with a statement that has no place in the program is refused', () => {
  expect(() => parseStarter('// Starter: Loud\nconsole.log(1);')).toThrow('may only declare');
});

test.each([
  'function score({ a }) {\nconst b = "}"; // it\'s {\n\nreturn `\n)`;\n}',
  'const score = (pod) =>\n  pod.a ? 1 : 0;',
  'async function score()\n{\n  return 1 +\n}',
])('only the function is replaced: %j', (own) => {
  expect(withStarter(program(own, 5, 'mine();'), original, starter)).toBe(program(score, 5, 'mine();'));
});

test.each(['function score() {', 'function renamed() {}'])('the settings survive %j', (own) => {
  expect(withStarter(program(own, 5), original, starter)).toBe(program(score, 5));
});
