/** A goal is about the book's objects. Readers can add their own, but leaving out the hard ones mustn't reach it. */
import { hexadecimal, sha256 } from '../../../../../engine/api/encoding/sha256.ts';
import { utf8 } from '../../../../../engine/api/encoding/utf8.ts';
import type { Admission } from '../../../../../explain/questions/admission.ts';

export type Requests = ReadonlyMap<string, Admission>;

export interface BookObjects {
  readonly titles: readonly string[];
  /** Today's first, and then those in saved work. If you change the objects, admission-day.test.ts prints the new one. */
  readonly digests: readonly string[];
}

export interface Judgment {
  readonly isMet: boolean;
  readonly hint?: string | undefined;
}

/** The Pods that both steps have in their objects.yaml. */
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

export const digestOf = (requests: Requests, titles: readonly string[]): string =>
  digest(titles.map((title) => requests.get(title)?.sent));

/** One for each object in the book's files. If you change one, admission-table.test.ts prints the new list. */
export const OBJECT_DIGESTS: readonly string[] =
  `31cc60ec f77114d4 be39dee8 d99b08ce b06eead2 00676cbe ea563fe8 cbc22efd
  0cf85ed4 320f5267 72f11a49 674e096e 0230dfd2 9098dd7e 17e51a97 3f3c0055 89c7efb8`.split(/\s+/);

/** The versions of `digest`, `no-labels` and `has-sidecar` that saved work may have. */
const OLD_DIGESTS = ['de650182', '9801cdac', '3413746b', 'ea1c164b'];

/** The book's objects belong to the book's cluster, so their namespaces and their user aren't guesses. */
export const isBooksObject = (sent: unknown): boolean =>
  [...OBJECT_DIGESTS, ...OLD_DIGESTS].includes(digest(sent ?? null));

/** @param isTrying the reader's rule is about the goal, so a hint is welcome */
export function judged(
  requests: Requests,
  { titles, digests }: BookObjects,
  isTrying: boolean,
  mistakeIn: (admission: Admission, title: string) => string | undefined,
): Judgment {
  const own = [...requests].filter(([title]) => titles.includes(title));
  if (own.length <= 1) return { isMet: false };
  const mistake = digests.includes(digestOf(requests, titles))
    ? own.map(([title, admission]) => mistakeIn(admission, title)).find(Boolean)
    : 'The goal needs the book’s objects as they were. You can add your own.';
  return { isMet: !mistake, hint: isTrying ? mistake : undefined };
}
