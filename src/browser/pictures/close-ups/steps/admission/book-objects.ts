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

export const digestOf = (requests: Requests, titles: readonly string[]): string =>
  hexadecimal(sha256(utf8(JSON.stringify(titles.map((title) => requests.get(title)?.sent))))).slice(0, 8);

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
