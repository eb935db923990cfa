/** Tests `withUnbrokenNames`, which keeps hyphenated names such as node-1 from wrapping. */
import { expect, test } from 'vitest';
import { withUnbrokenNames } from '../../../src/generator/html/unbroken.ts';

test('flags and node names are marked so that they don’t wrap', () => {
  expect(withUnbrokenNames('<p>On node-1, use <code>run web --image nginx</code>.</p>')).toBe(
    '<p>On <span class="unbroken">node-1</span>, use <code>run web <span class="unbroken">--image</span> nginx</code>.</p>',
  );
});

test('a number and its unit are joined by a no-break space', () => {
  expect(withUnbrokenNames('<p>It took 1,085.5 ms for 3 messages.</p>')).toBe(
    '<p>It took 1,085.5\u00a0ms for 3 messages.</p>',
  );
});

test('withUnbrokenNames leaves long names, code blocks, SVG and attributes unchanged', () => {
  for (const html of [
    '<code>--authorization-mode=Node,RBAC</code>',
    '<pre><code>--image</code></pre>',
    '<svg><text>node-1</text></svg>',
    '<section><p>nginx: node-1</p></section>',
    '<p title="node-1">five-minute steps</p>',
    '<p title="(pod, node) => node-1 is full">five-minute steps</p>',
  ])
    expect(withUnbrokenNames(html)).toBe(html);
});
