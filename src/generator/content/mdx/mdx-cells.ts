/** Finds the `<Cell>` and `<Exercise>` elements in an MDX text, and reads their props. */
import { type MdastNode, mdxToMdast } from 'satteri';
import { attribute, childrenOf, componentNameOf, htmlOf, textOf, textWithBackticks } from './mdx.ts';

/** A search-and-replace edit to a program. */
export type Edit = readonly [text: string, replacement: string];

export interface MdxCell {
  /** The program's path, relative to content/cells. */
  readonly file: string;
  /** The edits that the text suggests for the program. `change` describes them, as HTML. */
  readonly edits: readonly Edit[];
  readonly change: string;
  /** A sentence about the suggested edits' effect. `evidence` is text in the output that proves it. */
  readonly outcome: string | undefined;
  readonly evidence: readonly string[];
  /** The title of the exercise, if it is one. */
  readonly exercise: string | undefined;
  /** An exercise's instructions: the paragraphs between its heading and its card. */
  readonly task?: string;
  /** About how long the exercise takes. */
  readonly minutes?: number | undefined;
  /** The heading above the cell, or the title of the collapsed `<More>` section that contains it. */
  readonly heading: string;
}

const exerciseHeading = /^(?:Your turn|Exercise): (.+)$/;

const cache = new Map<string, readonly MdxCell[]>();

/** Returns the cells in an MDX text, in order. The result is cached, because every exercise calls this. */
export function cellsIn(text: string): readonly MdxCell[] {
  const cells = cache.get(text) ?? readCells(text);
  cache.set(text, cells);
  return cells;
}

function readCells(text: string): MdxCell[] {
  const cells: MdxCell[] = [];
  let currentHeading = '';
  let paragraphs: string[] = [];
  const visit = (node: MdastNode): void => {
    const name = componentNameOf(node);
    const heading =
      node.type === 'heading' ? textOf(node) : name === 'More' ? attribute(node, 'title') : undefined;
    currentHeading = heading ?? currentHeading;
    if (heading !== undefined) paragraphs = [];
    if (node.type === 'paragraph') paragraphs.push(textWithBackticks(node));
    if (name !== 'Cell' && name !== 'Exercise') return childrenOf(node).forEach(visit);
    const file = attribute(node, 'file') ?? '';
    cells.push({
      file,
      edits: JSON.parse(attribute(node, 'edits') ?? '[]') as Edit[],
      change: name === 'Cell' ? htmlOf(node).trim().replace(/\s+/g, ' ') : '',
      outcome: attribute(node, 'outcome'),
      evidence: JSON.parse(attribute(node, 'evidence') ?? '[]') as string[],
      exercise: name === 'Exercise' ? (exerciseHeading.exec(currentHeading)?.[1] ?? file) : undefined,
      ...(name === 'Exercise' && { task: paragraphs.join('\n\n') }),
      minutes: Number(attribute(node, 'minutes')) || undefined,
      heading: currentHeading,
    });
  };
  visit(mdxToMdast(text));
  return cells;
}

/** Applies edits to a program. Throws if a text to replace isn't found. */
export function withEdits(file: string, program: string, edits: readonly Edit[]): string {
  return edits.reduce((changed, [text, replacement]) => {
    const at = changed.indexOf(text);
    if (at < 0)
      throw new Error(`${file}: the suggested change replaces ${JSON.stringify(text)}, which isn't in it`);
    return changed.slice(0, at) + replacement + changed.slice(at + text.length);
  }, program);
}
