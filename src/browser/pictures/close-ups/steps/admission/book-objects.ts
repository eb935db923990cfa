/**
 * Checks admission goals against the book's sample objects. Readers can add objects, but can't meet a goal by
 * editing or removing the difficult samples.
 */
import { hexadecimal, sha256 } from '@one-pod/simulator/api/encoding/sha256.ts';
import { utf8 } from '@one-pod/simulator/api/encoding/utf8.ts';
import type { Admission } from '../../../../../explain/questions/admission.ts';

export type AdmissionsByTitle = ReadonlyMap<string, Admission>;

export interface BookObjects {
  readonly titles: readonly string[];
  /** The hash of the objects. If you change them, admission-day.test.ts prints the new hash. */
  readonly digest: string;
}

export interface Judgment {
  readonly isMet: boolean;
  readonly hint?: string | undefined;
}

/** The titles of the Pods in objects.yaml that mutating and validating admission have in common. */
export const DAY_PODS = [
  'plain',
  'two-containers',
  'init-container',
  'digest',
  'other-registry',
  'no-labels',
  'kube-system/cni',
  'has-sidecar',
].map((name) => `Pod ${name}`);

export const digest = (value: unknown): string =>
  hexadecimal(sha256(utf8(JSON.stringify(value)))).slice(0, 8);

export const digestOf = (requests: AdmissionsByTitle, titles: readonly string[]): string =>
  digest(titles.map((title) => requests.get(title)?.sent));

/** The hash of each sample object. If you change an object, admission-table.test.ts prints the new list. */
export const OBJECT_DIGESTS: readonly string[] =
  `31cc60ec f77114d4 be39dee8 d99b08ce b06eead2 00676cbe ea563fe8 cbc22efd
  0cf85ed4 320f5267 72f11a49 674e096e 0230dfd2 9098dd7e 17e51a97 3f3c0055 89c7efb8`.split(/\s+/);

/**
 * Whether an object is an unmodified sample. Samples are meant for the simulated cluster, so their namespace
 * and user don't count as guesses.
 */
export const isSampleObject = (sent: unknown): boolean => OBJECT_DIGESTS.includes(digest(sent ?? null));

/**
 * Checks a goal, which is met if the samples are unmodified and `mistakeIn` finds nothing wrong with any of
 * them.
 * @param isTrying whether the reader's rule looks like an attempt at this goal. If so, the first mistake
 * becomes the hint.
 */
export function judgeGoal(
  requests: AdmissionsByTitle,
  book: BookObjects,
  isTrying: boolean,
  mistakeIn: (admission: Admission, title: string) => string | undefined,
): Judgment {
  const samples = [...requests].filter(([title]) => book.titles.includes(title));
  if (samples.length <= 1) return { isMet: false };
  const mistake =
    digestOf(requests, book.titles) === book.digest
      ? samples.map(([title, admission]) => mistakeIn(admission, title)).find(Boolean)
      : 'The goal needs the book’s objects as they were. You can add your own.';
  return { isMet: !mistake, hint: isTrying ? mistake : undefined };
}
