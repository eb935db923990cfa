import { expect, test } from 'vitest';
import { exercisesOf } from '../../../src/generator/content/exercises.ts';
import { cellsIn, withEdits } from '../../../src/generator/content/mdx/mdx-cells.ts';
import { sectionsOf } from '../../../src/generator/content/sections.ts';
import { bookSteps } from '../../../src/generator/content/steps.ts';

const handoff = {
  slug: '3-handoff',
  title: 'The control loop hands off',
  steps: bookSteps().filter(({ phase }) => phase === 'handoff'),
};

test('sectionsOf lists a chapter’s introduction, its steps and its recap, with their paths', () => {
  expect(sectionsOf(handoff).map(({ name, path }) => [name, path])).toEqual([
    ['handoff', '3-handoff/'],
    ['watch-fan-out', '3-handoff/watch-fan-out/'],
    ['filter', '3-handoff/filter/'],
    ['score', '3-handoff/score/'],
    ['bind', '3-handoff/bind/'],
    ['handoff-recap', '3-handoff/questions/'],
  ]);
});

test('an exercise has its title and the step that it belongs to', () => {
  const exercises = exercisesOf(handoff);
  expect(exercises).toContainEqual({
    cell: 'handoff/gather.ts',
    title: 'Keep them together',
    step: 14,
  });
  expect(exercises.filter(({ title, cell }) => title === cell)).toEqual([]);
});

test('cellsIn extracts a cell’s suggested change and an exercise’s title', () => {
  const text = `## Try it

<Cell file="a/b.ts" edits={[["one", "two"]]}
  outcome="it prints **two**."
  evidence={["+ two"]}>
Replace \`one\` with \`two\`.
</Cell>

## Your turn: Keep them together

Change \`score\`.

<Exercise file="a/c.ts" />
`;
  expect(cellsIn(text)).toEqual([
    {
      file: 'a/b.ts',
      edits: [['one', 'two']],
      change: 'Replace <code>one</code> with <code>two</code>.',
      outcome: 'it prints **two**.',
      evidence: ['+ two'],
      exercise: undefined,
      heading: 'Try it',
    },
    {
      file: 'a/c.ts',
      task: 'Change `score`.',
      edits: [],
      change: '',
      evidence: [],
      exercise: 'Keep them together',
      heading: 'Your turn: Keep them together',
    },
  ]);
});

test('withEdits applies a suggested change, and throws if the text to replace is missing', () => {
  expect(withEdits('a.ts', 'one and one', [['one', 'two']])).toBe('two and one');
  expect(() => withEdits('a.ts', 'one', [['three', 'two']])).toThrow(
    'a.ts: the suggested change replaces "three"',
  );
});
