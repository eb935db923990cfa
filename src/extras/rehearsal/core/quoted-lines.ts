/** Picks the lines of the manifest to quote in a finding. */
import { type FieldPlace, lineOf, valueAt } from '../../../explain/manifest/lines.ts';
import type { Manifest } from '../../../explain/manifest/read.ts';
import type { ManifestLine } from './report.ts';

const LINES_PER_FIELD_MAX = 6;

/** Returns the line number of the last field in `places` that exists in the manifest, or 1. */
export function blamedLine(manifest: Manifest, places: readonly FieldPlace[]): number {
  const place = places.findLast((each) => valueAt(manifest.objects, each) !== undefined);
  return (place && lineOf(manifest, place)) ?? 1;
}

/** Returns the first few lines of each field in `places` that exists in the manifest. */
export function quotedLines(manifest: Manifest, places: readonly FieldPlace[]): ManifestLine[] {
  const lines = manifest.text.split('\n');
  const numbers = places.flatMap((place) => {
    const first = valueAt(manifest.objects, place) === undefined ? undefined : lineOf(manifest, place);
    if (first === undefined) return [];
    const fieldLine = lines[first - 1] ?? '';
    // Count dashes as indentation, unless the field is a list item: YAML lets a list start in its key's
    // column.
    const depthOf = (line: string): number =>
      line.search(typeof place.path.at(-1) === 'number' ? /\S/ : /[^\s-]/);
    const rest = lines.slice(first, first + LINES_PER_FIELD_MAX - 1);
    const end = rest.findIndex((line) => line.startsWith('---') || depthOf(line) <= depthOf(fieldLine));
    return Array.from({ length: 1 + (end < 0 ? rest.length : end) }, (_, index) => first + index);
  });
  return [...new Set(numbers)]
    .sort((a, b) => a - b)
    .map((number) => ({ number, text: (lines[number - 1] ?? '').slice(0, 200) }));
}
