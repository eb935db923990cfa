/** Every line that a Pod ever had during admission, in one list, with the stop at which it came and went. */

import { linesOf } from '../../../../../programs/questions/lines.ts';
import type { PodVersion } from '../../../../../programs/questions/versions.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { toneOfRole } from '../../../shapes/tone.ts';

export const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';

export interface GrowingLine {
  readonly text: string;
  readonly tone: Tone;
  readonly author: string;
  readonly added: number;
  readonly removed?: number;
  /** On the line that mounts the token, the name of that container. */
  readonly tokenOf?: string;
}

type Entry = GrowingLine & { readonly path: string; readonly version: number };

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
  let entries: Entry[] = [];
  for (const version of versions.keys()) {
    const stop = stopOf(version);
    const lines = linesOf(versions.slice(0, version + 1));
    const isKept = (entry: Entry): boolean =>
      lines.some((line) => line.path === entry.path && line.version === entry.version);
    entries = entries.map((entry) => (isKept(entry) ? entry : { removed: stop, ...entry }));
    for (const [row, { path, text, author, version: written }] of lines.entries()) {
      if (written !== version) continue;
      const place = entries.findLastIndex((entry) => entry.path === lines[row - 1]?.path) + 1;
      entries.splice(place, 0, {
        path,
        version,
        text,
        tone: toneOfRole(author.role),
        author: author.name,
        added: stop,
        ...(text.includes(TOKEN_PATH) && { tokenOf: path.split('.')[2] ?? '' }),
      });
    }
  }
  return entries.map(({ path: _path, version: _version, ...line }) => line);
}

/** The lines that the Pod has at a stop. */
export const linesAt = (lines: readonly GrowingLine[], stop: number): GrowingLine[] =>
  lines.filter(({ added, removed = Number.POSITIVE_INFINITY }) => added <= stop && stop < removed);
