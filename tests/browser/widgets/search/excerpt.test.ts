import { expect, test } from 'vitest';
import {
  CODE_BEGINS,
  CODE_ENDS,
  excerptOf,
  TEXT_BEGINS,
} from '../../../../src/browser/widgets/search/excerpt.ts';

const text = `Step 13, Filter. why is my pod pending. ${TEXT_BEGINS}. The scheduler looks at four nodes. It can't use any, so the Pod stays Pending. Then it waits.`;

test('an excerpt is the sentence with the most search terms, which are marked', () => {
  expect(excerptOf(text, ['pod', 'pending'])).toEqual([
    "It can't use any, so the ",
    'Pod',
    ' stays ',
    'Pending',
    '.',
  ]);
});

test('a term matches its plural, and without a match, the first sentence is used', () => {
  expect(excerptOf(text, ['node'])).toEqual(['The scheduler looks at four ', 'nodes', '.']);
  expect(excerptOf(text, ['zebra'])).toEqual(['The scheduler looks at four nodes.']);
});

test('a sentence can start with a lowercase name', () => {
  const two = `${TEXT_BEGINS} The Pod is stored. kubectl prints one line.`;
  expect(excerptOf(two, ['stored']).join('')).toBe('The Pod is stored.');
  expect(excerptOf(two, ['line']).join('')).toBe('kubectl prints one line.');
});

test('a question mark within a word doesn’t end a sentence', () => {
  const two = `${TEXT_BEGINS} Run kubectl get --raw '/readyz?verbose'. Step 10, etcd and Raft.`;
  expect(excerptOf(two, ['verbose']).join('')).toBe("Run kubectl get --raw '/readyz?verbose'.");
  expect(excerptOf(two, ['raft']).join('')).toBe('Step 10, etcd and Raft.');
});

test('a long sentence is trimmed around the match, at word boundaries', () => {
  const long = `${TEXT_BEGINS} ${'one two three '.repeat(40)}pending ${'four five '.repeat(40)}.`;
  const parts = excerptOf(long, ['pending']);
  expect(parts[1]).toBe('pending');
  expect(parts.join('').length).toBeLessThan(240);
  expect(parts.join('')).toMatch(/^… (?:one|two|three) .* (?:four|five) …$/);
});

test('excerptOf skips text that looks like code', () => {
  const code = `${TEXT_BEGINS} const cluster = new Cluster(); Here's the Pod. It has a node.`;
  expect(excerptOf(code, ['cluster'])).toEqual(['It has a node.']);
});

test('code blocks are never excerpts, even if an entry has nothing else', () => {
  const code = `${CODE_BEGINS}. kubectl config view --flatten > merged.conf. ${CODE_ENDS}.`;
  expect(excerptOf(`${TEXT_BEGINS}. Name the clusters: ${code} Then merge the config.`, ['config'])).toEqual([
    'Then merge the ',
    'config',
    '.',
  ]);
  expect(excerptOf(`${TEXT_BEGINS}. ${code}`, ['config'])).toEqual([]);
});

test('a glossary entry’s excerpt is its first sentence, even if only a later one has the search term', () => {
  const entry = `namespace ${TEXT_BEGINS}. A group of objects. You choose a namespace with -n.`;
  expect(excerptOf(entry, ['namespace'], true)).toEqual(['A group of objects.']);
});
