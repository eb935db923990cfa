import { expect, test } from 'vitest';
import { guideGroups } from '../../../src/generator/content/guides.ts';
import { readText } from '../../../src/generator/content/read-text.ts';
import { withSiteLinks, wrapInSections } from '../../../src/generator/html/guide-html.ts';

test.each(guideGroups)(
  'the site has the guides that docs/README.md lists under $title',
  ({ title, guides }) => {
    const section = readText('docs/README.md')
      .split('\n## ')
      .find((text) => text.startsWith(`${title}\n`));
    expect(section?.match(/[\w-]+(?=\.md\))/g)).toEqual(guides.map(({ name }) => name));
  },
);

const link = (address: string): string => `<a href="${address}">the <code>text</code></a>`;
const repository = 'https://example.org/one-pod/';

test.each([
  ['cli.md#install', '/book/guides/cli/#install'],
  ['./class.md', '/book/workshop/class/'],
  ['#limits', '#limits'],
  ['https://example.com/cli.md', 'https://example.com/cli.md'],
  ['kubelet.md#disks', `${repository}blob/main/docs/kubelet.md#disks`],
  ['../packages/simulator/src/index.ts', `${repository}blob/main/packages/simulator/src/index.ts`],
])('a link to %s leads to %s', (written, address) => {
  expect(withSiteLinks(link(written), { base: '/book/', repository })).toBe(link(address));
});

test('without a repository, a link to a file is plain text', () => {
  expect(withSiteLinks(link('kubelet.md#disks'), { base: '/' })).toBe('the <code>text</code>');
});

test('a page’s path in <code> becomes a link, unless it already is one', () => {
  const linked = '<a href="/why/"><code>/why/</code></a> <code>/healthz</code>';
  expect(withSiteLinks('<code>/why/</code> <code>/healthz</code>', { base: '/' })).toBe(linked);
  expect(withSiteLinks(linked, { base: '/' })).toBe(linked);
});

test('each h2 starts a section', () => {
  expect(wrapInSections('<h1 id="t">T</h1>0<h2 id="a">A</h2>1\n<h2 id="b">B</h2>2')).toBe(
    '0<section id="a"><h2>A</h2>1\n</section><section id="b"><h2>B</h2>2</section>',
  );
});
