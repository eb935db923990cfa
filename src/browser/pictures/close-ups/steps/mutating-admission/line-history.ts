/**
 * Lists every YAML line that a Pod had during admission, with the stops (keyframes of the animation) at which
 * it was added and removed.
 */

import { everyLineOf } from '../../../../../explain/questions/lines.ts';
import type { PodVersion } from '../../../../../explain/questions/versions.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { toneOfRole } from '../../../shapes/tone.ts';

export const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';

const LINES_MAX = 1_000;

export interface TrackedLine {
  readonly text: string;
  readonly tone: Tone;
  readonly author: string;
  readonly added: number;
  readonly removed?: number;
  /** The container's name, if this line mounts the service account token in a container. */
  readonly tokenOf?: string;
}

/** Sorts keys recursively, with `name` first, so that lines stay in place when a patch reorders the keys. */
function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys);
  if (typeof value !== 'object' || value === null) return value;
  const rank = (key: string): string => (key === 'name' ? '' : key);
  const fields = Object.entries(value).sort(([a], [b]) => (rank(a) < rank(b) ? -1 : 1));
  return Object.fromEntries(fields.map(([key, field]) => [key, sortKeys(field)]));
}

export function buildLineHistory(
  unsorted: readonly PodVersion[],
  stopOf: (version: number) => number,
): TrackedLine[] {
  const versions = unsorted.map((version) => ({ ...version, object: sortKeys(version.object) }));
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
export const linesAt = (lines: readonly TrackedLine[], stop: number): TrackedLine[] =>
  lines.filter(({ added, removed = Number.POSITIVE_INFINITY }) => added <= stop && stop < removed);
