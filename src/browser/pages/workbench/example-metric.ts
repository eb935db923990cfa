/** Adds an example of a custom metric (a "figure") to a workbench's program, for the reader to edit. */
import { fileIn, withFile } from '../../../runtime/card-text.ts';

const FILE = 'figures.ts';
const NO_FIGURES = /^((?:export )?const figures\b.* = )\{\s*\};/m;

/**
 * Returns the card's text with the example inserted, and the file and line to edit. Returns undefined unless
 * the card has an empty `figures` object.
 */
export function withExampleMetric(
  text: string,
): { text: string; file: string | undefined; line: number } | undefined {
  // A single-file program declares `figures` itself, without a type, so there the example needs an
  // annotation.
  const file = fileIn(text, FILE) === undefined ? undefined : FILE;
  const code = fileIn(text, file) ?? '';
  const at = code.search(NO_FIGURES);
  if (at < 0) return undefined;
  const example = `$1{
  // Count what your rule is about.
  'busy nodes': (nodes${file ? '' : ': NodeInfo[]'}) =>
    nodes.filter((n) => n.pods.length > 3).length,
};`;
  const line = code.slice(0, at).split('\n').length + 3;
  return { text: withFile(text, file, code.replace(NO_FIGURES, example)), file, line };
}
