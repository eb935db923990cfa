import { expect, test } from 'vitest';
import {
  CellException,
  cellErrorFrom,
  errorText,
  parseStack,
  positionOf,
  syntaxSentence,
} from '../../src/runtime/errors/errors.ts';

/** The same stack trace in the formats of three JavaScript engines. */
const stacks = {
  V8: `RangeError: no score
    at Object.score (cell:///cell.ts:3:40)
    at Scheduler.run (blob:null/0c5e:1:2044)
    at async cell:///cell.ts:7:1`,
  SpiderMonkey: `score@cell:///cell.ts:3:40
run@blob:null/0c5e:1:2044
async*@cell:///cell.ts:7:1
`,
  JavaScriptCore: `score@cell:///cell.ts:3:40
run@blob:null/0c5e:1:2044
module code@cell:///cell.ts:7:1
[native code]`,
};

const inCell = (url: string) => (url.startsWith('cell:///') ? url.slice('cell:///'.length) : undefined);

for (const [engine, stack] of Object.entries(stacks)) {
  test(`parseStack parses a stack trace from ${engine}`, () => {
    expect(parseStack(stack)).toEqual([
      { url: 'cell:///cell.ts', line: 3, column: 40 },
      { url: 'blob:null/0c5e', line: 1, column: 2044 },
      { url: 'cell:///cell.ts', line: 7, column: 1 },
    ]);
  });
}

test("positionOf returns the innermost frame in the reader's code", () => {
  const stack =
    'Error: x\n    at run (blob:null/0c5e:1:2)\n    at new Cluster (blob:null/0c5e:1:9)\n    at cell:///cell.ts:4:7';
  expect(positionOf(stack, inCell)).toEqual({ file: 'cell.ts', line: 4, column: 7 });
  expect(positionOf(undefined, inCell)).toEqual({});
});

test('cellErrorFrom converts any thrown value to an error with a message', () => {
  const hinted = Object.assign(new Error('nginx is still Pending'), { hint: 'See the filters.', stack: '' });
  const position = { file: 'cell.ts', line: 2, column: 1 };
  const calledAt = Object.assign(new Error(), { stack: 'Error\n    at cell:///cell.ts:2:1' });
  const failedCall = Object.assign(new Error('m'), {
    name: 'DeadlineError',
    stack: '',
    calledAt,
    readerCode: 'Nobody',
    chain: [{ id: 1 }],
  });
  const thrown: [unknown, unknown][] = [
    [hinted, { name: 'Error', message: 'nginx is still Pending', hint: 'See the filters.' }],
    [
      failedCall,
      {
        kind: 'engine',
        name: 'DeadlineError',
        message: 'm',
        hint: 'Your code in Nobody was involved, so check it first.',
        readerCode: 'Nobody',
        chain: [{ id: 1 }],
        ...position,
      },
    ],
    ['text', { name: 'Thrown', message: `Your program threw a value that isn't an Error: "text"` }],
    [undefined, { name: 'Thrown', message: `Your program threw a value that isn't an Error: undefined` }],
    [
      Object.assign(Object.create(null), { code: 42 }),
      {
        name: 'Thrown',
        message: `Your program threw a value that isn't an Error: { code: 42 }`,
      },
    ],
    [
      new CellException({ name: 'NotAvailable', message: 'm', ...position }),
      { name: 'NotAvailable', message: 'm', ...position },
    ],
  ];
  for (const [value, error] of thrown) expect(cellErrorFrom(value, inCell)).toEqual(error);
});

test("syntaxSentence strips the file name and position from a parser's message", () => {
  expect(syntaxSentence('Error transforming cell.ts: Unexpected token (3:5)')).toBe('Unexpected token.');
  expect(syntaxSentence('Unterminated string constant (1:11)')).toBe('Unterminated string constant.');
});

test("errorText formats an error's position, message and hint for a terminal", () => {
  expect(errorText({ name: 'Error', message: 'm', file: 'a.ts', line: 3, column: 1, hint: 'h' })).toBe(
    'a.ts:3:1 Error: m\n  h',
  );
  expect(errorText({ name: 'TimedOut', message: 'm' })).toBe('TimedOut: m');
});
