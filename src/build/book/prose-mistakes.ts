/** What a machine can find wrong in a text of the book. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { spellCheckDocument } from 'cspell-lib';
import { sectionOf } from './claim-paragraphs.ts';
import { evidenceOf } from './claims.ts';
import { habitIn } from './habits.ts';
import { claimsIn, type Sentence, sentencesIn } from './prose.ts';
import { readText } from './read-text.ts';
import { unproven } from './unproven.ts';
import { writtenSentences } from './written-text.ts';

const WORDS_MAX = 40;
const folders = [
  'content/story',
  'content/chapters',
  'content/course',
  'content/steps',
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

/** `file:line: what is wrong, and what to do`, for each mistake of one file. */
export const mistakesInProse = async (file: string): Promise<string[]> => [
  ...(await mistakesInWording(file)),
  ...(await claimsWithoutEvidence(file)),
];

/** The mistakes that are found without running a program. */
export async function mistakesInWording(file: string): Promise<string[]> {
  const sentences = sentencesIn(readText(file));
  return [
    ...unproven(file),
    ...sentences
      .filter(({ text }) => text.split(/\s+/).length > WORDS_MAX)
      .map(({ line, text }) => `${file}:${line}: over ${WORDS_MAX} words; make two sentences of it: ${text}`),
    ...habits(file, sentences),
    ...(await misspelled(file, sentences)),
  ];
}

/** The same for a document, or for the words in a file of code, where only habits are looked for. */
export const mistakesInWriting = (file: string): string[] => habits(file, writtenSentences(file));

const habits = (file: string, sentences: readonly { line: number; text: string }[]): string[] =>
  sentences.flatMap(({ line, text }) => {
    const habit = habitIn(text);
    return habit ? [`${file}:${line}: ${habit}: ${text}`] : [];
  });

export async function claimsWithoutEvidence(file: string): Promise<string[]> {
  const ids = [...new Set(claimsIn(readText(file)).map(({ id }) => id))];
  const looked = await Promise.allSettled(ids.map((id) => evidenceOf(`${sectionOf(file)}/${id}`)));
  return looked.flatMap((each) => (each.status === 'rejected' ? [(each.reason as Error).message] : []));
}

async function misspelled(file: string, sentences: readonly Sentence[]): Promise<string[]> {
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
