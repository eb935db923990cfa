/**
 * Remembers whether the reader agreed to share a file, to avoid asking twice. Only a hash of the file is
 * stored.
 */

import { readJson, storedItem, writeOrRemove } from './browser-storage.ts';
import { shortHash } from './short-hash.ts';

export type FileChoice = 'include' | 'leave out';

const answersItem = storedItem('localStorage', 'one-pod.sharing');
const ANSWERS_MAX = 100;

const hashOf = (subject: string): string => `${subject.length}.${shortHash(subject)}`;

const loadAnswers = (): Map<string, FileChoice> => new Map(readJson<[string, FileChoice][]>(answersItem));

export const loadShareChoice = (subject: string): FileChoice | undefined =>
  loadAnswers().get(hashOf(subject));

export function saveShareChoice(subject: string, answer: FileChoice): void {
  const answers = [...loadAnswers().set(hashOf(subject), answer)];
  writeOrRemove(answersItem, JSON.stringify(answers.slice(-ANSWERS_MAX)));
}

export const clearShareChoices = (): void => void answersItem.write(undefined);
