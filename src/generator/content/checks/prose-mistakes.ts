/** Lints the book's prose for missing evidence, long sentences, awkward phrases and spelling. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { spellCheckDocument } from 'cspell-lib';
import { ledgerOf, resolveEvidence } from '../evidence/claims.ts';
import { sectionOf } from '../mdx/claim-paragraphs.ts';
import { readText } from '../read-text.ts';
import { findAwkwardPhrase } from './awkward-phrases.ts';
import { claimsIn, type Sentence, sentencesIn } from './prose.ts';
import { findUnprovenFacts } from './unproven.ts';
import { extractSentences } from './written-text.ts';

const WORDS_MAX = 40;
const folders = [
  'content/story',
  'content/chapters',
  'content/course',
  'content/steps',
  'content/first-day',
  'content/questions',
  'content/workbenches',
  'content/workshop',
];

export const proseFiles = (): string[] =>
  folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.mdx'))
      .sort()
      .map((name) => join(folder, name)),
  );

/** Runs all checks on an MDX file, and returns a message for each mistake. */
export const checkProse = async (file: string): Promise<string[]> => [
  ...(await checkWording(file)),
  ...(await claimsWithoutEvidence(file)),
];

/** Runs the checks that don't need to run a program. */
export async function checkWording(file: string): Promise<string[]> {
  const sentences = sentencesIn(readText(file));
  return [
    ...findUnprovenFacts(file),
    ...sentences
      .filter(({ text }) => text.split(/\s+/).length > WORDS_MAX)
      .map(({ line, text }) => `${file}:${line}: over ${WORDS_MAX} words; make two sentences of it: ${text}`),
    ...checkPhrases(file, sentences),
    ...(await checkSpelling(file, sentences)),
  ];
}

/** Checks a Markdown document, or the text in a source file, for awkward phrases only. */
export const checkPhrasesInFile = (file: string): string[] => checkPhrases(file, extractSentences(file));

const checkPhrases = (file: string, sentences: readonly { line: number; text: string }[]): string[] =>
  sentences.flatMap(({ line, text }) => {
    const advice = findAwkwardPhrase(text);
    return advice ? [`${file}:${line}: ${advice}: ${text}`] : [];
  });

export async function claimsWithoutEvidence(file: string): Promise<string[]> {
  const inText = claimsIn(readText(file)).map(({ id }) => id);
  const ids = [...new Set([...inText, ...Object.keys(ledgerOf(sectionOf(file)).claims)])];
  const results = await Promise.allSettled(ids.map((id) => resolveEvidence(`${sectionOf(file)}/${id}`)));
  return results.flatMap((each) => (each.status === 'rejected' ? [(each.reason as Error).message] : []));
}

async function checkSpelling(file: string, sentences: readonly Sentence[]): Promise<string[]> {
  const words = readText('content/words.txt').split('\n').filter(Boolean);
  const lines: string[] = [];
  for (const { line, text } of sentences) lines[line - 1] = `${lines[line - 1] ?? ''} ${text}`;
  const document = [...lines].map((line) => line ?? '').join('\n');
  const { issues } = await spellCheckDocument(
    {
      uri: 'prose.txt',
      text: document,
      languageId: 'plaintext',
      locale: 'en-US',
    },
    { generateSuggestions: false, noConfigSearch: true },
    {
      words,
      dictionaries: ['en_us', 'softwareTerms', 'k8s', 'companies', 'networking-terms'],
      suggestionsTimeout: 0,
    },
  );
  return issues.map(
    ({ text: word, offset }) =>
      `${file}:${document.slice(0, offset).split('\n').length}: no dictionary knows "${word}"; fix it, or add it to content/words.txt`,
  );
}
