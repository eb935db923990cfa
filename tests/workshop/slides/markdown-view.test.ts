import 'fake-indexeddb/auto';
import { expect, test } from 'vitest';
import { saveImages } from '../../../src/browser/state/saved-work/images.ts';
import { renderHtml } from '../../../src/generator/stills/render-html.ts';
import { highlightCode } from '../../../src/workshop/slides/highlight-code.ts';
import { MarkdownView } from '../../../src/workshop/slides/markdown-view.tsx';
import { pngNamed } from '../../browser/state/saved-work/sample-images.ts';
import { problemsOf, withRows } from '../agenda/agenda-text.ts';

const render = (markdown: string): string =>
  renderHtml(MarkdownView, { markdown, topHeading: 1, address: 'class.test', urlOf: (path) => `../${path}` });

test('MarkdownView draws headings, lists, tables and code', () => {
  expect(render('## A & *B*')).toBe('<h2>A &amp; <em>B</em></h2>');
  expect(render('2. a\n   - b')).toBe('<ol start="2"><li>a<ul><li>b</li></ul></li></ol>');
  expect(render('| a |\n| -: |\n| b |')).toContain('<td data-align="right">b</td>');
  expect(render('```yaml\na: <b>\n```')).toContain('<code>a: &lt;b></code>');
});

test('MarkdownView renders HTML and links to other sites as plain text', () => {
  expect(render('<div>\n**a** <img src=x>')).toBe('<p>&lt;div>\n<strong>a</strong> &lt;img src=x></p>');
  expect(render('[Docs](https://example.com) https://example.org')).toBe(
    '<p>Docs (https://example.com) https://example.org</p>',
  );
});

test('MarkdownView links to the book’s pages, and shows the address that the audience can type', () => {
  expect(render('[Go](/2-gate#try-it)')).toBe(
    '<p><a href="../2-gate/#try-it" target="_blank" rel="noopener">Go</a> (class.test/2-gate/#try-it)</p>',
  );
});

test('MarkdownView decodes each entity once, except in code', () => {
  expect(render('&rarr; &#8594; &lt;b&gt; &amp;lt; &#38;lt; \\&lt; R&D &nope; `&rarr;`')).toMatch(
    /^<p>→ → &lt;b> &amp;lt; &amp;lt; &amp;lt; R&amp;D &amp;nope; <code[^>]*>&amp;rarr;</,
  );
});

test('MarkdownView draws saved images, and only the description of any other image', async () => {
  const logo = pngNamed('logo.png');
  await saveImages([logo]);
  const outline = (markdown: string): string => render(markdown).replace(/ (?:style|src)="[^"]*"/g, '');
  expect(render('![A](./Logo.png)')).toContain(`src="${logo.url}"`);
  expect(outline('![A](logo.png)\n# B')).toMatch(/^<figure data-logo[^>]*><img alt="A"\/><\/figure><h1>/);
  expect(outline('a\n![B][c]\nd ![E](logo.png)\n\n[c]: logo.png')).toBe(
    '<p>a</p><figure><img alt="B"/></figure><p>d <img alt="E"/></p>',
  );
  expect(render('![A](b.png) ![C](https://example.com/logo.png)')).toBe('<p>A C</p>');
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
