/** Gives the reader a figure of their own to edit. */
import { fileIn, withFile } from '../../../runtime/card-text.ts';

const FILE = 'figures.ts';
const NO_FIGURES = /^((?:export )?const figures\b.* = )\{\s*\};/m;

/** The card with an example, and where to edit that. Undefined unless it has an empty `figures`. */
export function withOwnFigure(
  text: string,
): { text: string; file: string | undefined; line: number } | undefined {
  // A program in one file has its figures there, without a type.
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
