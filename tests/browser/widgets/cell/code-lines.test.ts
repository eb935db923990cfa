import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { CodeLines } from '../../../../src/browser/widgets/cell/code-lines.tsx';

const original = 'pool: large';
const colors = new Map([[original, [{ text: 'pool', class: 'hl-key' }, { text: ': large' }]]]);

test.each([
  ['pools: shared', ['pools']],
  ['ports: [{ name: web }]', ['ports', 'name']],
  ['disk: "a: b" # c: d', ['disk']],
])('the edited YAML line `%s` has its keys colored as a whole', (line, keys) => {
  const html = renderToString(
    h(CodeLines, { lines: [line], original, language: 'yaml', colors, wrong: [], marks: [], inView: [1, 1] }),
  );
  expect(html.match(/(?<=class="hl-key">)[^<]*/g)).toEqual(keys);
});
