/** The programs that an MDX places, in order, with what it says of them. */
import { type MdastNode, mdxToMdast } from 'satteri';
import { attribute, childrenOf, componentNameOf, htmlOf, textOf, wordsOf } from './mdx.ts';
import { retiredPrograms } from './retired.ts';

/** A text of a program, and what takes its place. */
export type Edit = readonly [text: string, replacement: string];

export interface PlacedCell {
  /** Below content/cells. */
  readonly file: string;
  /** The engine's file that's shown in its place, below src/engine. */
  readonly opens: string | undefined;
  /** The suggested change: what it does to the program, and its words as HTML. */
  readonly edits: readonly Edit[];
  readonly change: string;
  /** The sentence about what the change does, and the text from the output that proves it. */
  readonly outcome: string | undefined;
  readonly evidence: readonly string[];
  /** The title of the exercise, if it is one. */
  readonly exercise: string | undefined;
  /** What the text between an exercise's heading and its card asks for. */
  readonly task?: string;
  /** About how long the exercise takes. */
  readonly minutes?: number | undefined;
  /** The heading above it, or the title of the item under More that it's in. */
  readonly heading: string;
  readonly isRetired?: true;
}

const titled = /^(?:Your turn|Exercise): (.+)$/;

const known = new Map<string, readonly PlacedCell[]>();

/** Looked up once for each text: every exercise asks which one comes next. */
export function cellsIn(text: string): readonly PlacedCell[] {
  const cells = known.get(text) ?? readCells(text);
  known.set(text, cells);
  return cells;
}

/** The programs on a page: those in its text, and those that its step has retired. */
export const cellsOnPage = ({ name, text }: { name: string; text: string }): readonly PlacedCell[] => [
  ...cellsIn(text),
  ...retiredPrograms(name).map(({ file, title }) => ({ ...retired, file, heading: title })),
];

const retired = {
  opens: undefined,
  edits: [],
  change: '',
  outcome: undefined,
  evidence: [],
  exercise: undefined,
  isRetired: true,
} as const;

function readCells(text: string): PlacedCell[] {
  const cells: PlacedCell[] = [];
  let above = '';
  let paragraphs: string[] = [];
  const look = (node: MdastNode): void => {
    const name = componentNameOf(node);
    const heading =
      node.type === 'heading' ? textOf(node) : name === 'More' ? attribute(node, 'title') : undefined;
    above = heading ?? above;
    if (heading !== undefined) paragraphs = [];
    if (node.type === 'paragraph') paragraphs.push(wordsOf(node));
    if (name !== 'Cell' && name !== 'Exercise') return childrenOf(node).forEach(look);
    const file = attribute(node, 'file') ?? '';
    cells.push({
      file,
      opens: attribute(node, 'opens'),
      edits: JSON.parse(attribute(node, 'edits') ?? '[]') as Edit[],
      change: name === 'Cell' ? htmlOf(node).trim().replace(/\s+/g, ' ') : '',
      outcome: attribute(node, 'outcome'),
      evidence: JSON.parse(attribute(node, 'evidence') ?? '[]') as string[],
      exercise: name === 'Exercise' ? (titled.exec(above)?.[1] ?? file) : undefined,
      ...(name === 'Exercise' && { task: paragraphs.join('\n\n') }),
      minutes: Number(attribute(node, 'minutes')) || undefined,
      heading: above,
    });
  };
  look(mdxToMdast(text));
  return cells;
}

/** The program after its suggested change. Throws an Error that names the text it doesn't have. */
export function withEdits(file: string, program: string, edits: readonly Edit[]): string {
  return edits.reduce((changed, [text, replacement]) => {
    const at = changed.indexOf(text);
    if (at < 0)
      throw new Error(`${file}: the suggested change replaces ${JSON.stringify(text)}, which isn't in it`);
    return changed.slice(0, at) + replacement + changed.slice(at + text.length);
  }, program);
}
