/** Every line that a Pod ever had during admission, in one list, with the stop at which it came and went. */

import { linesOf } from '../../../../../programs/questions/lines.ts';
import type { PodVersion } from '../../../../../programs/questions/versions.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { toneOfRole } from '../../../shapes/tone.ts';

export const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';

export interface GrowingLine {
  readonly text: string;
  readonly tone: Tone;
  readonly added: number;
  readonly removed?: number;
  /** On a container's first line, its name. */
  readonly container?: string;
  /** On the line that mounts the token, the name of that container. */
  readonly tokenOf?: string;
}

type Entry = GrowingLine & { readonly path: string; readonly version: number };

/** A webhook's patch reorders the keys, so a line keeps the place that it had first. */
export function growingLines(
  versions: readonly PodVersion[],
  stopOf: (version: number) => number,
): GrowingLine[] {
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
        added: stop,
        ...labelsOf(path, text),
      });
    }
  }
  return entries.map(({ path: _path, version: _version, ...line }) => line);
}

function labelsOf(path: string, text: string): Pick<GrowingLine, 'container' | 'tokenOf'> {
  const [, name, field] = /^spec\.containers\.([^.]+)\.(.+)/.exec(path) ?? [];
  if (name === undefined) return {};
  if (field === 'name') return { container: name };
  return text.includes(TOKEN_PATH) ? { tokenOf: name } : {};
}

/** The lines that the Pod has at a stop. */
export const linesAt = (lines: readonly GrowingLine[], stop: number): GrowingLine[] =>
  lines.filter(({ added, removed = Number.POSITIVE_INFINITY }) => added <= stop && stop < removed);
