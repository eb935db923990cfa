import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { normalizeSiteUrl, withSmokeResult } from '../../scripts/smoke-webcontainer.ts';
import { noteFor } from '../../src/runtime/webcontainer/untried-note.ts';

const docs = readFileSync(resolve(import.meta.dirname, '../../docs/runtimes.md'), 'utf8');

test('the smoke test’s report replaces the previous one in docs/runtimes.md', () => {
  const twice = withSmokeResult(withSmokeResult(docs, 'The first report'), 'The second report');
  expect(twice).toContain('-->\nThe second report\n<!--');
  expect(twice).not.toContain('The first report');
  expect(twice.split('<!-- smoke')[0]).toBe(docs.split('<!-- smoke')[0]);
});

test('withSmokeResult throws if the docs lack the report’s markers', () => {
  expect(() => withSmokeResult('# Runtimes', '')).toThrow('has lost the place of the result');
});

test.each([
  ['http://localhost:4321', 'http://localhost:4321/'],
  ['https://example.org/one-pod', 'https://example.org/one-pod/'],
  ['https://example.org/one-pod/lab/', 'https://example.org/one-pod/'],
  ['example.org/playground', 'https://example.org/'],
])('normalizeSiteUrl normalizes %s to %s', (address, site) => {
  expect(normalizeSiteUrl(address)).toBe(site);
});

test('the book only drops its WebContainer warning after the smoke test has passed', () => {
  expect(noteFor('untried')).toContain('haven’t tried');
  expect(noteFor('failed')).toContain('failed');
  expect(noteFor('passed')).toBe('');
});
