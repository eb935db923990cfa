import { mdxToJs } from 'satteri';
import { expect, test } from 'vitest';
import { claimParagraphs } from '../../../../src/generator/content/mdx/claim-paragraphs.ts';

test('adjacent <Claim> tags share a paragraph, and a blank line starts a new one', () => {
  const text = '<Claim id="a">One.</Claim> <Claim id="b">Two.</Claim>\n\n<Claim id="c">Three.</Claim>\n';
  const { code } = mdxToJs(text, {
    mdastPlugins: [claimParagraphs],
    fileURL: new URL('file:///sections/post.mdx'),
  });
  const [, ...paragraphs] = code.split('_components.p,');
  expect(paragraphs.map((each) => each.match(/post\/\w/g))).toEqual([['post/a', 'post/b'], ['post/c']]);
});
