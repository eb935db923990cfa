/** Tests the automatic prose checks, and runs them on the book's text. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { clusterChapters } from '../../../../src/explain/chapters/chapters.ts';
import { claimsIn, sentencesIn } from '../../../../src/generator/content/checks/prose.ts';
import {
  checkWording,
  claimsWithoutEvidence,
  proseFiles,
} from '../../../../src/generator/content/checks/prose-mistakes.ts';
import { recordedLedger } from '../../../../src/generator/content/evidence/ledger.ts';
import { countWords } from '../../../../src/generator/content/reading-time.ts';

const text = `
A letter has two parts. <Claim id="one">It goes out on stream 1.</Claim> \`kubectl\` waits.

<Claim id="two">Nothing comes first, and *nothing* is \`never\`.</Claim>
<Claim id="three">Two lines.</Claim>

<Part kind="beliefs">

<TrueOrFalse id="c09">

Three of four.
</TrueOrFalse>

See [step 14](../3-handoff/#score), then go on.
</Part>
`;

test('sentencesIn splits sentences, and flags factual words outside a <Claim>', () => {
  expect(sentencesIn(text).map(({ text, unproven }) => [text, ...unproven])).toEqual([
    ['A letter has two parts.', 'two'],
    ['It goes out on stream 1.'],
    ['kubectl waits.', 'kubectl'],
    ['Nothing comes first, and nothing is never.'],
    ['Two lines.'],
    ['Three of four.'],
    ['See step 14, then go on.', 'then'],
  ]);
});

test('claimsIn returns each claim’s ID and plain text', () => {
  expect(claimsIn(text)).toEqual([
    { id: 'one', text: 'It goes out on stream 1.' },
    { id: 'two', text: 'Nothing comes first, and nothing is never.' },
    { id: 'three', text: 'Two lines.' },
  ]);
});

test.each(proseFiles())('%s: has no facts outside a <Claim>, overlong text or misspellings', async (file) => {
  expect(await checkWording(file)).toEqual([]);
  const chapter = clusterChapters.find(({ slug }) => file.endsWith(`${slug}.mdx`));
  if (chapter) expect(countWords(chapter.slug), 'words in the chapter').toBeLessThanOrEqual(800);
});

// Slow, because it runs the programs that the claims cite, unless a build has cached them.
test.each(proseFiles())('%s: every claim has evidence', { tags: ['slow'] }, async (file) => {
  expect(await claimsWithoutEvidence(file)).toEqual([]);
});

test('every claim in the recorded ledger is cited in the book', () => {
  const book = proseFiles()
    .map((file) => readFileSync(file, 'utf8'))
    .join('\n');
  const ledgers = globSync('content/ledger/*.yaml')
    .map((file) => readFileSync(file, 'utf8'))
    .join('\n');
  const { claims, leftOut } = recordedLedger();
  const isCited = ({ id }: { readonly id: string }): boolean =>
    book.includes(`<TrueOrFalse id="${id}"`) || new RegExp(`ledger: ${id}\\b`).test(ledgers);
  expect([...claims, ...leftOut].filter((each) => !isCited(each)).map(({ id }) => id)).toEqual([]);
});
