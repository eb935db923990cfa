/** What the reader has answered about a file that was to leave the browser. Only a hash of each file is kept. */
import { browserStorage } from './browser-storage.ts';
import { shortHash } from './short-hash.ts';

export type FileChoice = 'include' | 'leave out';

const KEY = 'one-pod.sharing';
const KEPT_MAX = 100;

const hashOf = (subject: string): string => `${subject.length}.${shortHash(subject)}`;

function answers(): Map<string, FileChoice> {
  try {
    return new Map(JSON.parse(localStorage.getItem(KEY) ?? '[]'));
  } catch {
    return new Map();
  }
}

export const earlierAnswer = (subject: string): FileChoice | undefined => answers().get(hashOf(subject));

export function keepAnswer(subject: string, answer: FileChoice): void {
  try {
    localStorage.setItem(KEY, JSON.stringify([...answers().set(hashOf(subject), answer)].slice(-KEPT_MAX)));
  } catch {
    // An older answer must not outlast this one, so the reader is asked again.
    browserStorage()?.removeItem(KEY);
  }
}

export const forgetAnswers = (): void => browserStorage()?.removeItem(KEY);
