import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { TextWithCode } from '../../../../src/browser/base/code/text-with-code.tsx';

test.each([
  ["Add .ts, as in './loop.ts'. It's the file's name.", "Add .ts, as in './loop.ts'. It’s the file’s name."],
  ["Pass '/pods' or '/nodes'.", "Pass '/pods' or '/nodes'."],
  ["The nodes' rules aren't the Pods' rules.", 'The nodes’ rules aren’t the Pods’ rules.'],
])('TextWithCode curls apostrophes, but not single quotes: %s', (of, shown) => {
  expect(renderToString(h(TextWithCode, { of }))).toBe(shown);
});

test('TextWithCode leaves a backtick without a partner in the text', () => {
  expect(renderToString(h(TextWithCode, { of: "`'a'` lacks a ` at its end." }))).toBe(
    "<code>'a'</code> lacks a ` at its end.",
  );
});
