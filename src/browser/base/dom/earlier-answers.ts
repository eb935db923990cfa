/** What the reader has answered about a file that was to leave the browser. Only a hash of each file is kept. */
import { browserStorage } from './browser-storage.ts';
import { shortHash } from './short-hash.ts';

export type FileChoice = 'include' | 'leave out';

const KEY = 'one-pod.sharing';
const KEPT_MAX = 100;

/** For a browser that saves nothing. */
let inPage: (readonly [string, FileChoice])[] = [];

const hashOf = (subject: string): string => `${subject.length}.${shortHash(subject)}`;

function answers(): Map<string, FileChoice> {
  try {
    return new Map([...inPage, ...JSON.parse(browserStorage()?.getItem(KEY) ?? '[]')]);
  } catch {
    return new Map(inPage);
  }
}

export const earlierAnswer = (subject: string): FileChoice | undefined => answers().get(hashOf(subject));

export function keepAnswer(subject: string, answer: FileChoice): void {
  inPage = [...answers().set(hashOf(subject), answer)].slice(-KEPT_MAX);
  try {
    localStorage.setItem(KEY, JSON.stringify(inPage));
  } catch {
    // An older answer must not outlast this one.
    browserStorage()?.removeItem(KEY);
  }
}

export function deleteAnswers(): void {
  inPage = [];
  browserStorage()?.removeItem(KEY);
}
