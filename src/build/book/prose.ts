/** The sentences of a chapter's or step's MDX, and which of their words no evidence stands behind. */
import { type MdastNode, mdxToMdast } from 'satteri';
import { isRecorded } from './claim-paragraphs.ts';
import { attribute, childrenOf, componentNameOf, textOf } from './mdx.ts';

export interface Sentence {
  readonly line: number;
  readonly text: string;
  /** It says what to do with a program, and the program's checks and its suggested change hold that. */
  readonly isTask: boolean;
  /** Numbers, names in code type and words of order that no `<Claim>` has, and no other component with evidence. */
  readonly unproven: readonly string[];
}

export interface Claimed {
  readonly id: string;
  readonly text: string;
}

/** A stretch of a paragraph. */
interface Stretch {
  readonly text: string;
  readonly isCode: boolean;
  readonly isProven: boolean;
}

interface Paragraph {
  readonly line: number;
  readonly isTask: boolean;
  readonly runs: readonly Stretch[];
}

interface Place {
  readonly isTask: boolean;
  readonly proven: boolean;
}

/** Components whose text has evidence of its own. */
const evident = ['Belief', 'Managed', 'TrueOrFalse'];
const task = /^(?:Your turn|Exercise)\b/;

/** Order and number. `one` is left out: it's nearly always a pronoun. So are the numbers of steps, and names such as node-1. */
const tellsWhatIsSo =
  /(?<!\b(?:steps?|chapter) |\b[a-z]+-)\b\d+(?:[.,]\d+)*|\b(?:before|first|then|only|never|always|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|(?:thir|four|fif|six|seven|eigh|nine)teen|(?:twen|thir|for|fif|six|seven|eigh|nine)ty|hundreds?|thousands?|millions?|twice)\b/gi;

/** The name of one of the book's programs, which the reader sees below it. */
const isProgram = /^[a-z-]+\.ts$/;

const segmenter = new Intl.Segmenter('en', { granularity: 'sentence' });

export function sentencesIn(text: string): Sentence[] {
  return paragraphsIn(text).flatMap(({ line, isTask, runs }) => {
    const whole = runs.map((run) => run.text).join('');
    return [...segmenter.segment(marked(runs))].map(({ index, segment }) => {
      const text = whole.slice(index, index + segment.length).trim();
      // A question claims nothing.
      const unproven = text.endsWith('?') ? [] : unprovenIn(runs, index, index + segment.length);
      return { line, isTask, text, unproven };
    });
  });
}

/** Every claim of a text, as plain words: each `<Claim>`, and each answer whose evidence is in the text's own ledger. */
export function claimsIn(text: string): Claimed[] {
  const claims: Claimed[] = [];
  const look = (node: MdastNode): void => {
    const id = attribute(node, 'id') ?? '';
    if (componentNameOf(node) === 'Claim') claims.push({ id, text: textOf(node) });
    if (componentNameOf(node) === 'TrueOrFalse' && !isRecorded(id))
      claims.push({ id, text: `“${attribute(node, 'statement')}” ${textOf(node).trim()}` });
    for (const child of childrenOf(node)) look(child);
  };
  look(mdxToMdast(text));
  return claims;
}

function paragraphsIn(text: string): Paragraph[] {
  const paragraphs: Paragraph[] = [];
  const walk = (node: MdastNode, { isTask, proven }: Place): void => {
    const name = componentNameOf(node);
    // A claim that is a paragraph by itself stands as a block of its own.
    if (node.type === 'paragraph' || node.type === 'tableCell' || name === 'Claim') {
      paragraphs.push({ line: node.position?.start.line ?? 0, isTask, runs: runsOf(node, proven) });
      return;
    }
    const inside: Place = {
      isTask: isTask || name === 'Cell' || name === 'Exercise' || task.test(attribute(node, 'title') ?? ''),
      proven: proven || evident.includes(name ?? ''),
    };
    let under = inside;
    for (const child of childrenOf(node)) {
      if (child.type === 'heading') under = { ...inside, isTask: inside.isTask || task.test(textOf(child)) };
      walk(child, under);
    }
  };
  walk(mdxToMdast(text), { isTask: false, proven: false });
  return paragraphs;
}

function runsOf(node: MdastNode, proven: boolean): Stretch[] {
  if (componentNameOf(node) === 'Claim') proven = true;
  // Where a link within the book leads is checked by itself.
  if (node.type === 'link' && /^\.{0,2}\/|^#/.test(node.url)) proven = true;
  if (node.type === 'text' || node.type === 'inlineCode')
    return [{ text: node.value, isCode: node.type === 'inlineCode', isProven: proven }];
  return childrenOf(node).flatMap((child) => runsOf(child, proven));
}

/** The same length, but a name in code type is a word that may begin a sentence and never ends one. */
const marked = (runs: readonly Stretch[]): string =>
  runs.map(({ text, isCode }) => (isCode ? `X${'x'.repeat(text.length - 1)}` : text)).join('');

function unprovenIn(runs: readonly Stretch[], from: number, to: number): string[] {
  const found: string[] = [];
  let at = 0;
  for (const { text, isCode, isProven } of runs) {
    const piece = text.slice(Math.max(0, from - at), Math.max(0, to - at));
    at += text.length;
    if (isProven || !piece) continue;
    if (isCode && isProgram.test(piece)) continue;
    found.push(...(isCode ? [piece] : (piece.match(tellsWhatIsSo) ?? [])));
  }
  return found;
}
