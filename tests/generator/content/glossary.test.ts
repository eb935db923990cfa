import { expect, test } from 'vitest';
import {
  type GlossaryTerm,
  glossary,
  parseGlossary,
  withGlossary,
} from '../../../src/generator/content/glossary.ts';

const word = (id: string, ...forms: string[]): GlossaryTerm => ({
  id,
  word: id,
  step: 1,
  forms,
  unmarked: false,
  text: '',
});
const marked = (html: string) =>
  withGlossary(html, [word('taint', 'taints'), word('etcd'), word('shim')], (id) => `#${id}`);

test('only the first use of a term links to the glossary', () => {
  expect(marked('<p>Two taints, one taint.</p><li>In etcd<br>, in etcd</li>')).toBe(
    '<p>Two <a href="#taint">taints</a>, one taint.</p><li>In <a href="#etcd">etcd</a><br>, in etcd</li>',
  );
});

test.each([
  '<h2>etcd</h2>',
  '<p><code>etcd</code> <a href="/">the <b>shim</b></a></p>',
  '<p title="etcd"><!-- shim --></p>',
  '<p>an etcd-member of etcdctl</p>',
  '<one-pod-cell><p>etcd</p></one-pod-cell>',
  '<div>etcd</div>',
])('no glossary link is added in %s', (html) => {
  expect(marked(html)).toBe(html);
});

test('no two words of the glossary share an id or a form', () => {
  const words = glossary();
  const names = words.flatMap(({ word, forms }) => [word, ...forms]);
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
  const ids = words.map(({ id }) => id);
  expect(ids.filter((id, at) => ids.indexOf(id) !== at)).toEqual([]);
});

test.each([
  ['- id: etcd\n  word: etcd\n  text: A store: for keys\n', /^content\/glossary\.yaml: .* at line 3/],
  ['- id: etcd\n  word: etcd\n  step: 10\n', /^content\/glossary\.yaml: .*\[0\]\.text/s],
])('parseGlossary throws an error with the mistake’s location', (yaml, message) => {
  expect(() => parseGlossary(yaml)).toThrow(message);
});
