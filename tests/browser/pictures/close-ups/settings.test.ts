import { expect, test } from 'vitest';
import { property } from '../../../../src/browser/pictures/close-ups/places/literal.ts';
import {
  differsOnlyInSettings,
  findSettingSpans,
  readSettings,
  withSettings,
} from '../../../../src/browser/pictures/close-ups/settings.ts';

const program = `const options = {
  weight: 3, // a comment
  hook: 'it\\'s',
  off: [],
  isDown: false,
  sum: 1 + 2,
};
`;
const places = Object.fromEntries(
  ['weight', 'hook', 'off', 'isDown', 'sum'].map((name) => [name, property('options = {', name)]),
);

test('a setting is only read if its value is a literal', () => {
  expect(readSettings(program, places)).toEqual({ weight: 3, hook: "it's", off: [], isDown: false });
  expect(
    findSettingSpans(program, undefined, places).map(({ line, from, to }) =>
      program.split('\n')[line - 1]?.slice(from, to),
    ),
  ).toEqual(['3', "'it\\'s'", '[]', 'false']);
});

test('withSettings writes values that readSettings reads back, and changes nothing else', () => {
  const settings = { weight: -0.5, hook: "'; run(); '\\ $&", off: ['a, b', "c'"], isDown: true };
  const changed = withSettings(program, { ...settings, sum: 9, missing: 1 }, places);
  expect(readSettings(changed, places)).toEqual(settings);
  expect(changed).toContain('weight: -0.5, // a comment');
  expect(differsOnlyInSettings(changed, program, places)).toBe(true);
});

test('differsOnlyInSettings is false for an edit that isn’t to a setting’s literal', () => {
  expect(differsOnlyInSettings(program.replace(': 3', ': evil()'), program, places)).toBe(false);
  expect(differsOnlyInSettings(program.replace('1 + 2', '3'), program, places)).toBe(false);
});
