/** The reader's own lines for a finding. */
import { lineOf, type Place, valueAt } from '../../../explain/manifest/lines.ts';
import type { Manifest } from '../../../explain/manifest/read.ts';
import type { Line } from './report.ts';

const LINES_OF_A_FIELD = 6;

/** The line of the last field that the manifest has. */
export function blamedLine(manifest: Manifest, places: readonly Place[]): number {
  const place = places.findLast((each) => valueAt(manifest.objects, each) !== undefined);
  return (place && lineOf(manifest, place)) ?? 1;
}

/** Each field that the manifest has, with the start of what's nested in it. */
export function quotedLines(manifest: Manifest, places: readonly Place[]): Line[] {
  const lines = manifest.text.split('\n');
  const numbers = places.flatMap((place) => {
    const first = valueAt(manifest.objects, place) === undefined ? undefined : lineOf(manifest, place);
    if (first === undefined) return [];
    const own = lines[first - 1] ?? '';
    // A list's dashes may be in its key's column.
    const depthOf = (line: string): number =>
      line.search(typeof place.path.at(-1) === 'number' ? /\S/ : /[^\s-]/);
    const rest = lines.slice(first, first + LINES_OF_A_FIELD - 1);
    const end = rest.findIndex((line) => line.startsWith('---') || depthOf(line) <= depthOf(own));
    return Array.from({ length: 1 + (end < 0 ? rest.length : end) }, (_, index) => first + index);
  });
  return [...new Set(numbers)]
    .sort((a, b) => a - b)
    .map((number) => ({ number, text: (lines[number - 1] ?? '').slice(0, 200) }));
}
