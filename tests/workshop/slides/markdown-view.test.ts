import { expect, test } from 'vitest';
import { renderHtml } from '../../../src/build/book/render-html.ts';
import { highlightCode } from '../../../src/workshop/slides/highlight-code.ts';
import { MarkdownView } from '../../../src/workshop/slides/markdown-view.tsx';
import { problemsOf, withRows } from '../agenda/agenda-text.ts';

const render = (markdown: string): string => renderHtml(MarkdownView, { markdown, topHeading: 1 });

test('MarkdownView draws headings, lists, tables and code', () => {
  expect(render('## A & *B*')).toBe('<h2>A &amp; <em>B</em></h2>');
  expect(render('2. a\n   - b')).toBe('<ol start="2"><li>a<ul><li>b</li></ul></li></ol>');
  expect(render('| a |\n| -: |\n| b |')).toContain('<td data-align="right">b</td>');
  expect(render('```yaml\na: <b>\n```')).toContain('<code>a: &lt;b></code>');
});

test('MarkdownView renders HTML and links as plain text, and replaces an image with a warning', () => {
  expect(render('<div>\n**a** <img src=x>')).toBe('<p>&lt;div>\n<strong>a</strong> &lt;img src=x></p>');
  expect(render('[Docs](https://example.com) https://example.org')).toBe(
    '<p>Docs (https://example.com) https://example.org</p>',
  );
  expect(render('![a][b]\n\n[b]: b.png')).toMatch(/^<p><mark>Slides can’t show images[^<]*<\/mark><\/p>$/);
});

test('a slide with thousands of nested quotes still parses and shows its text', () => {
  const markdown = `${'>'.repeat(3_000)} deep`;
  expect(problemsOf(withRows(`{ slide: "${markdown}", minutes: 1 }`))).toEqual([]);
  expect(render(markdown)).toContain('deep');
});

test.each([
  ['yaml', 'kind: Pod', 'kind'],
  ['js', 'return 100;', 'return'],
  ['console', '$ kubectl get pods -o "wide"\nNAME  READY', 'kubectl'],
])('highlightCode colors %s without changing its text', (language, code, firstColored) => {
  const lines = highlightCode(code, language) ?? [];
  expect(lines.map((line) => line.map(({ text }) => text).join('')).join('\n')).toBe(code);
  expect(lines.flat().find((token) => token.class)?.text).toBe(firstColored);
});
