import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { CodeText } from '../../../src/browser/base/code/code-text.tsx';
import { tokensOf } from '../../../src/browser/widgets/editor/highlight.ts';
import { highlightWithShiki } from '../../../src/generator/html/highlight-with-shiki.ts';

test('tokensOf colors code without changing the text', () => {
  const template = '`a < $' + '{pods.length}`';
  const code = `const pods: Pod[] = [];\nrun(${template}); // two\n\nlimit(MAX, undefined);`;
  const lines = tokensOf(code).map((line) =>
    renderToString(h('span', { class: 'line' }, h(CodeText, { line }))),
  );
  expect(lines).toHaveLength(4);
  expect(lines[0]).toBe(
    '<span class="line"><span class="hl-keyword">const</span> <span class="hl-constant">pods</span><span class="hl-keyword">:</span> <span class="hl-variable">Pod</span>[] <span class="hl-keyword">=</span> [];</span>',
  );
  expect(lines[1]).toContain('{</span>pods.length<span class="hl-string">}</span>');
  expect(lines[1]).toContain('<span class="hl-comment">// two</span>');
  expect(lines[2]).toBe('<span class="line"></span>');
  expect(lines[3]).toContain(
    '(<span class="hl-constant">MAX</span>, <span class="hl-constant">undefined</span>)',
  );
});

test('highlightWithShiki uses the same CSS classes as tokensOf, and preserves the text', () => {
  const lines = highlightWithShiki('const pod = run("<b>"); // two\n\n  stop(1);').split('\n');
  expect(lines).toHaveLength(3);
  for (const [kind, text] of [
    ['keyword', 'const'],
    ['constant', 'pod'],
    ['function', 'run'],
    ['comment', '// two'],
  ])
    expect(lines[0]).toContain(`<span class="hl-${kind}">${text}</span>`);
  expect(lines[0]).not.toContain('<b>');
  expect(lines[1]).toBe('<span class="line"></span>');
  expect(lines[2]?.replace(/<[^>]*>/g, '')).toBe('  stop(1);');
});
