/** Gives the reader a figure of their own to edit. */
import { fileIn, withFile } from '../../../runtime/card-text.ts';

const NO_FIGURES = /^const figures = \{\s*\};/m;

const EXAMPLE = `const figures = {
  // Count what your rule is about.
  'busy nodes': (nodes: NodeInfo[]) =>
    nodes.filter((n) => n.pods.length > 3).length,
};`;

/** The program with an example, and the line to edit. Undefined unless it has an empty `figures`. */
export function withOwnFigure(text: string): { text: string; line: number } | undefined {
  const program = fileIn(text) ?? '';
  const at = program.search(NO_FIGURES);
  if (at < 0) return undefined;
  const line = program.slice(0, at).split('\n').length + 3;
  return { text: withFile(text, undefined, program.replace(NO_FIGURES, EXAMPLE)), line };
}
