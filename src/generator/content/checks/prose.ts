/** Splits a chapter's or step's MDX into sentences, and finds the words that state facts without evidence. */
import { type MdastNode, mdxToMdast } from 'satteri';
import { isRecordedClaimId } from '../mdx/claim-paragraphs.ts';
import { attribute, childrenOf, componentNameOf, textOf } from '../mdx/mdx.ts';

export interface Sentence {
  readonly line: number;
  readonly text: string;
  /**
   * Whether the sentence is an instruction for a cell or exercise. The program's checks cover it, so it needs
   * no evidence.
   */
  readonly isTask: boolean;
  /**
   * The numbers, inline code and words such as "never" that are outside any component with evidence, such as
   * `<Claim>`.
   */
  readonly unproven: readonly string[];
}

export interface ClaimText {
  readonly id: string;
  readonly text: string;
}

/** A run of plain text or inline code within a paragraph. */
interface TextRun {
  readonly text: string;
  readonly isCode: boolean;
  readonly isProven: boolean;
}

interface Paragraph {
  readonly line: number;
  readonly isTask: boolean;
  readonly runs: readonly TextRun[];
}

interface WalkContext {
  readonly isTask: boolean;
  readonly proven: boolean;
}

/** Components whose text has evidence of its own. */
const componentsWithEvidence = ['Managed', 'TrueOrFalse'];
const task = /^(?:Your turn|Exercise)\b/;

/**
 * Matches words that suggest a factual claim: numbers, and words such as "before" or "never". It skips "one",
 * which is nearly always a pronoun, as well as step numbers and names such as node-1.
 */
const factualWords =
  /(?<!\b(?:steps?|chapter) |\b[a-z]+-)\b\d+(?:[.,]\d+)*|\b(?:before|first|then|only|never|always|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|(?:thir|four|fif|six|seven|eigh|nine)teen|(?:twen|thir|for|fif|six|seven|eigh|nine)ty|hundreds?|thousands?|millions?|twice)\b/gi;

/** Matches the file name of one of the book's programs, which needs no evidence. */
const isProgram = /^[a-z-]+\.ts$/;

const segmenter = new Intl.Segmenter('en', { granularity: 'sentence' });

export function sentencesIn(text: string): Sentence[] {
  return paragraphsIn(text).flatMap(({ line, isTask, runs }) => {
    const whole = runs.map((run) => run.text).join('');
    return [...segmenter.segment(maskCode(runs))].map(({ index, segment }) => {
      const text = whole.slice(index, index + segment.length).trim();
      // A question claims nothing.
      const unproven = text.endsWith('?') ? [] : unprovenIn(runs, index, index + segment.length);
      return { line, isTask, text, unproven };
    });
  });
}

/**
 * Returns the ID and text of each `<Claim>`, and of each `<TrueOrFalse>` whose evidence is in content/ledger.
 */
export function claimsIn(text: string): ClaimText[] {
  const claims: ClaimText[] = [];
  const visit = (node: MdastNode): void => {
    const id = attribute(node, 'id') ?? '';
    if (componentNameOf(node) === 'Claim') claims.push({ id, text: textOf(node) });
    if (componentNameOf(node) === 'TrueOrFalse' && !isRecordedClaimId(id))
      claims.push({ id, text: `“${attribute(node, 'statement')}” ${textOf(node).trim()}` });
    for (const child of childrenOf(node)) visit(child);
  };
  visit(mdxToMdast(text));
  return claims;
}

function paragraphsIn(text: string): Paragraph[] {
  const paragraphs: Paragraph[] = [];
  const walk = (node: MdastNode, { isTask, proven }: WalkContext): void => {
    const name = componentNameOf(node);
    // MDX parses a `<Claim>` that fills a whole paragraph as a block, with no paragraph node around it.
    if (node.type === 'paragraph' || node.type === 'tableCell' || name === 'Claim') {
      paragraphs.push({ line: node.position?.start.line ?? 0, isTask, runs: runsOf(node, proven) });
      return;
    }
    const inside: WalkContext = {
      isTask:
        isTask ||
        ['Cell', 'ChapterCard', 'ChapterTask', 'Exercise'].includes(name ?? '') ||
        task.test(attribute(node, 'title') ?? ''),
      proven: proven || componentsWithEvidence.includes(name ?? ''),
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

function runsOf(node: MdastNode, proven: boolean): TextRun[] {
  if (componentNameOf(node) === 'Claim') proven = true;
  // The text of an internal link needs no evidence. Links are checked separately.
  if (node.type === 'link' && /^\.{0,2}\/|^#/.test(node.url)) proven = true;
  if (node.type === 'text' || node.type === 'inlineCode')
    return [{ text: node.value, isCode: node.type === 'inlineCode', isProven: proven }];
  return childrenOf(node).flatMap((child) => runsOf(child, proven));
}

/** Replaces inline code with `Xxx…` of the same length, so that it can start a sentence but never end one. */
const maskCode = (runs: readonly TextRun[]): string =>
  runs.map(({ text, isCode }) => (isCode ? `X${'x'.repeat(text.length - 1)}` : text)).join('');

function unprovenIn(runs: readonly TextRun[], from: number, to: number): string[] {
  const words: string[] = [];
  let at = 0;
  for (const { text, isCode, isProven } of runs) {
    const piece = text.slice(Math.max(0, from - at), Math.max(0, to - at));
    at += text.length;
    if (isProven || !piece) continue;
    if (isCode && isProgram.test(piece)) continue;
    words.push(...(isCode ? [piece] : (piece.match(factualWords) ?? [])));
  }
  return words;
}
