/** Every line that a Pod ever had during admission, in one list, with the stop at which it came and went. */

import { everyLineOf } from '../../../../../explain/questions/lines.ts';
import type { PodVersion } from '../../../../../explain/questions/versions.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { toneOfRole } from '../../../shapes/tone.ts';

export const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';

const LINES_MAX = 1_000;

export interface GrowingLine {
  readonly text: string;
  readonly tone: Tone;
  readonly author: string;
  readonly added: number;
  readonly removed?: number;
  /** On the line that mounts the token, the name of that container. */
  readonly tokenOf?: string;
}

/** A patch reorders the keys. With every version in one order, a line keeps its place. */
function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== 'object' || value === null) return value;
  const rank = (key: string): string => (key === 'name' ? '' : key);
  const fields = Object.entries(value).sort(([a], [b]) => (rank(a) < rank(b) ? -1 : 1));
  return Object.fromEntries(fields.map(([key, field]) => [key, sorted(field)]));
}

export function growingLines(
  unsorted: readonly PodVersion[],
  stopOf: (version: number) => number,
): GrowingLine[] {
  const versions = unsorted.map((version) => ({ ...version, object: sorted(version.object) }));
  return everyLineOf(versions, LINES_MAX).map(({ path, text, author, from, until }) => ({
    text,
    tone: toneOfRole(author.role),
    author: author.name,
    added: stopOf(from),
    ...(until !== undefined && { removed: stopOf(until) }),
    ...(text.includes(TOKEN_PATH) && { tokenOf: path.split('.')[2] ?? '' }),
  }));
}

/** The lines that the Pod has at a stop. */
export const linesAt = (lines: readonly GrowingLine[], stop: number): GrowingLine[] =>
  lines.filter(({ added, removed = Number.POSITIVE_INFINITY }) => added <= stop && stop < removed);
