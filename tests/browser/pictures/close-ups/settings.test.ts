import { expect, test } from 'vitest';
import {
  differsOnlyInSettings,
  findSettingSpans,
  readSettings,
  withSettings,
} from '../../../../src/browser/pictures/close-ups/settings.ts';

const program = `const weight = 3; // a comment
const hook: string = 'it\\'s';
const off: string[] = [];
const isDown = false;
const sum = 1 + 2;
  const inner = 4;
`;

test('the settings are the top-level constants with a literal value', () => {
  expect(readSettings(program)).toEqual({ weight: 3, hook: "it's", off: [], isDown: false });
  expect(
    findSettingSpans(program, undefined).map(({ line, from, to }) =>
      program.split('\n')[line - 1]?.slice(from, to),
    ),
  ).toEqual(['3', "'it\\'s'", '[]', 'false']);
});

test('withSettings writes values that readSettings reads back, and changes nothing else', () => {
  const settings = { weight: -0.5, hook: "'; run(); '\\ $&", off: ['a, b', "c'"], isDown: true };
  const changed = withSettings(program, { ...settings, sum: 9, missing: 1 });
  expect(readSettings(changed)).toEqual(settings);
  expect(changed).toContain('const weight = -0.5; // a comment');
  expect(differsOnlyInSettings(changed, program)).toBe(true);
});

test('differsOnlyInSettings is false for an edit that isn’t to a setting’s literal', () => {
  expect(differsOnlyInSettings(program.replace('= 3', '= evil()'), program)).toBe(false);
  expect(differsOnlyInSettings(program.replace('1 + 2', '3'), program)).toBe(false);
});
