import { expect, test } from 'vitest';
import { indentPastedCode } from '../../../../src/browser/widgets/editor/indent-paste.ts';

const OPEN_FENCE = '- slide: |\n    ```yaml\n';

test.each([
  ['at the fence’s indentation', `${OPEN_FENCE}    `, 'a:\n  b: 1\n```'],
  ['at the start of a line', OPEN_FENCE, 'a:\n  b: 1\n```'],
  ['with its own fence', '- slide: |\n    ', '```yaml\na:\n  b: 1\n```'],
  ['with its indentation', OPEN_FENCE, '    a:\n      b: 1\n    ```'],
])('code that’s pasted %s lines up with the fence', (_, before, pasted) => {
  expect(before + indentPastedCode(pasted, before)).toBe(`${OPEN_FENCE}    a:\n      b: 1\n    \`\`\``);
});

test('text that’s pasted after a closed fence is unchanged', () => {
  const row = '- say: Hello\n  minutes: 1';
  expect(indentPastedCode(row, `${OPEN_FENCE}    \`\`\`\n`)).toBe(row);
});
