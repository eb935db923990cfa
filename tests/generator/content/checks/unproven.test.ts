import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { chapterFile, frontmatterOf } from '../../../../src/generator/content/chapters.ts';
import { findUnprovenFacts } from '../../../../src/generator/content/checks/unproven.ts';
import { readText } from '../../../../src/generator/content/read-text.ts';
import { bookSteps } from '../../../../src/generator/content/steps.ts';

function unprovenWith(frontmatter: string): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-chapter-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, '99-our-clusters.mdx');
  writeFileSync(file, `---\n${frontmatter}\n---\n\nAt Acme, we run 3 clusters.\n`);
  return findUnprovenFacts(file);
}

test('a fact only needs evidence in a chapter that sets needsEvidence', () => {
  expect(unprovenWith('title: Acme')).toEqual([]);
  expect(unprovenWith('needsEvidence: true')).toEqual([expect.stringContaining(':5: no evidence for 3;')]);
});

test('all of the book’s own chapters set needsEvidence', () => {
  const slugs = new Set([
    '0-prologue',
    '6-epilogue',
    ...bookSteps().map(({ path }) => path.split('/')[0] ?? ''),
  ]);
  expect([...slugs].filter((slug) => !frontmatterOf(readText(chapterFile(slug)))?.['needsEvidence'])).toEqual(
    [],
  );
});
