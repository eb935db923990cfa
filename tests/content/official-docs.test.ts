import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { clusterChapters } from '../../src/explain/chapters/chapters.ts';
import { readText } from '../../src/generator/content/read-text.ts';
import { bookSteps } from '../../src/generator/content/steps.ts';

const docs: Record<string, { pages: Record<string, string> }> = parse(readText('content/official-docs.yaml'));

test('each of the five chapters and each step links to one or two pages of the official docs', () => {
  const names = [...clusterChapters.map(({ slug }) => slug), ...bookSteps().map(({ name }) => name)];
  expect(Object.keys(docs)).toEqual(names);
  for (const [name, { pages }] of Object.entries(docs)) {
    const addresses = Object.values(pages);
    expect(addresses.length, name).toBeOneOf([1, 2]);
    for (const address of addresses) expect(address, name).toMatch(/^https:\/\/\S+$/);
  }
});
