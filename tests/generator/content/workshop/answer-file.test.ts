import { expect, test } from 'vitest';
import { buildAnswerFile } from '../../../../src/generator/content/workshop/answer-file.ts';

test.for<[string, string, number[]]>([
  ['a replaced line', 'a {\n  x\n}\nc', [1]],
  ['a new block, including its closing brace', 'a {\n  b\n}\nc\nx {\n}', [4, 5]],
  ['nothing for the gap between two excerpts', 'x\n\n// …\n\nc', [0]],
])('buildAnswerFile highlights %s', ([, code, changedLines]) => {
  expect(buildAnswerFile('a.ts', code, 'a {\n  b\n}\nc').changedLines).toEqual(changedLines);
});
