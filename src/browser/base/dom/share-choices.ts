/**
 * Remembers whether the reader agreed to share a file, to avoid asking twice. Only a hash of the file is
 * stored.
 */
import { browserStorage } from './browser-storage.ts';
import { shortHash } from './short-hash.ts';

export type FileChoice = 'include' | 'leave out';

const KEY = 'one-pod.sharing';
const ANSWERS_MAX = 100;

const hashOf = (subject: string): string => `${subject.length}.${shortHash(subject)}`;

function loadAnswers(): Map<string, FileChoice> {
  try {
    return new Map(JSON.parse(localStorage.getItem(KEY) ?? '[]'));
  } catch {
    return new Map();
  }
}

export const loadShareChoice = (subject: string): FileChoice | undefined =>
  loadAnswers().get(hashOf(subject));

export function saveShareChoice(subject: string, answer: FileChoice): void {
  try {
    localStorage.setItem(
      KEY,
      JSON.stringify([...loadAnswers().set(hashOf(subject), answer)].slice(-ANSWERS_MAX)),
    );
  } catch {
    // Saving failed. Delete all answers, so that the reader is asked again and an outdated answer isn't used.
    browserStorage()?.removeItem(KEY);
  }
}

export const clearShareChoices = (): void => browserStorage()?.removeItem(KEY);
