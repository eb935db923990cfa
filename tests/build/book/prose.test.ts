/** The text of the book: what a machine can find wrong in it, and that it finds it. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ledgerFiles } from '../../../src/build/book/claims.ts';
import { recordedLedger } from '../../../src/build/book/ledger.ts';
import { claimsIn, sentencesIn } from '../../../src/build/book/prose.ts';
import { checkWording, claimsWithoutEvidence, proseFiles } from '../../../src/build/book/prose-mistakes.ts';

const text = `
A letter has two parts. <Claim id="one">It goes out on stream 1.</Claim> \`kubectl\` waits.

<Claim id="two">Nothing comes first, and *nothing* is \`never\`.</Claim>
<Claim id="three">Two lines.</Claim>

<Part kind="beliefs">

<Belief id="c09">

Three of four.
</Belief>

See [step 14](../3-handoff/#score), then go on.
</Part>
`;

test('a sentence is told from the next, and knows what is unproven in it', () => {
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

test('claims are found with their words', () => {
  expect(claimsIn(text)).toEqual([
    { id: 'one', text: 'It goes out on stream 1.' },
    { id: 'two', text: 'Nothing comes first, and nothing is never.' },
    { id: 'three', text: 'Two lines.' },
  ]);
});

test.each(proseFiles())(
  '%s: every fact is a claim, no sentence is too long, every word is known',
  async (file) => {
    expect(await checkWording(file)).toEqual([]);
  },
);

// It runs the programs that the claims cite, unless a build has just done that.
test.each(proseFiles())('%s: every claim has evidence', { tags: ['slow'] }, async (file) => {
  expect(await claimsWithoutEvidence(file)).toEqual([]);
});

test('everything that the recorded ledger has is told', () => {
  const book = proseFiles()
    .map((file) => readFileSync(file, 'utf8'))
    .join('\n');
  const ledgers = ledgerFiles()
    .map((file) => readFileSync(file, 'utf8'))
    .join('\n');
  const { claims, leftOut } = recordedLedger();
  const isTold = ({ id }: { readonly id: string }): boolean =>
    new RegExp(`<(?:Belief|TrueOrFalse) id="${id}"`).test(book) ||
    new RegExp(`ledger: ${id}\\b`).test(ledgers);
  expect([...claims, ...leftOut].filter((each) => !isTold(each)).map(({ id }) => id)).toEqual([]);
});
