import { expect, test } from 'vitest';
import { editHtml, ParsedHtml, setAttribute } from '../../../src/generator/html/parsed-html.ts';

test.each([
  '<!DOCTYPE html><!-- <p> --><p title=\'a > "b"\' hidden>1 < 2 &amp; 3<br/></p>\n',
  '<p><div>implied tags</div></p></br><li>a<li>b',
  '<svg viewBox="0 0 1 1"><clipPath/><title>a</title></svg>',
  '<b>a</b >b</i><a href="unfinished',
])('HTML that isn’t edited is printed as it came: %s', (html) => {
  expect(new ParsedHtml(html).toString()).toBe(html);
});

test('a script is one text, so that its hash is right', () => {
  const script = 'if (a < b && c) write("<p>&amp;</p><!-- -->");';
  expect(new ParsedHtml(`<script>${script}</script>`).texts.map(({ html }) => html)).toEqual([script]);
});

test('setting an attribute preserves the values of the others', () => {
  const edited = editHtml('<b>a</b ><a title=\'"a" &lt; b\' hidden href=/a>c</a>', ({ tags }) => {
    for (const tag of tags.slice(1)) setAttribute(tag, 'href', 'b');
  });
  expect(edited).toBe('<b>a</b ><a title="&quot;a&quot; &lt; b" hidden href="b">c</a>');
});
