/** Reads the passages, the guess, the experiment and the tasks from the MDX of one of the five chapters. */
import { type MdastNode, mdxToMdast } from 'satteri';
import { parse } from 'yaml';
import type { ChapterFile, ClusterChapter } from '../../explain/chapters/chapters.ts';
import { CHAPTERS_FOLDER } from '../../explain/chapters/program.ts';
import { chapterFile } from './chapters.ts';
import { attribute, childrenOf, componentNameOf, textWithBackticks } from './mdx/mdx.ts';
import { readText } from './read-text.ts';
import { slugOf } from './slug.ts';

export const ASIDE_LABEL = 'In the real thing';

/** In all of these texts, backticks mark code. */
export interface ChapterText {
  /** The paragraphs about the cluster without the chapter's file. */
  readonly opening: readonly string[];
  /** The passages above the card. */
  readonly passages: readonly Passage[];
  readonly guess: GuessText;
  /** The ID of the experiment's heading, and the paragraphs above and below its slider. */
  readonly experiment: Readonly<Record<'anchor' | 'question' | 'point', string>> | undefined;
  /** The warm-up comes first. */
  readonly tasks: readonly TaskText[];
}

export interface Passage {
  /** A key of the chapter's `stops`. */
  readonly stop: string;
  readonly paragraphs: readonly string[];
  readonly quote: Quote | undefined;
  readonly aside: string | undefined;
}

export interface Quote {
  /** The number of the first line. */
  readonly line: number;
  readonly code: string;
}

export interface GuessText {
  readonly question: string;
  readonly button: string;
  readonly options: readonly string[];
  /** The right one of the options. */
  readonly answer: string;
  readonly explanation: string;
  readonly aside: string | undefined;
}

export interface TaskText extends Readonly<Record<'id' | 'title' | 'text' | 'hint' | 'outcome', string>> {
  /** The aside right below the task, if there is one. */
  readonly aside: string | undefined;
}

/** Returns `count` lines of one of the book's files, outdented. Throws unless exactly one line starts with `from`. */
export function quoteLines(file: ChapterFile, from: string, count = 1): Quote {
  const lines = readText(`${CHAPTERS_FOLDER}/${file}`).split('\n');
  const [start, other] = lines.flatMap((line, at) => (line.trimStart().startsWith(from) ? at : []));
  if (start === undefined || other !== undefined)
    throw new Error(`<Quote> needs exactly one line of ${file} that starts with: ${from}`);
  const indent = lines[start]?.search(/\S/);
  return {
    line: start + 1,
    code: lines
      .slice(start, start + count)
      .map((line) => line.slice(indent))
      .join('\n'),
  };
}

const isNamed =
  (name: string) =>
  (node: MdastNode): boolean =>
    componentNameOf(node) === name;
const propOf = (node: MdastNode, name: string): string => attribute(node, name) ?? '';
/** MDX parses a paragraph that only has claims as those components. */
const paragraphsIn = (nodes: readonly MdastNode[]): string[] =>
  nodes.filter((node) => node.type === 'paragraph' || isNamed('Claim')(node)).map(textWithBackticks);
const asideIn = (nodes: readonly MdastNode[]): string | undefined => {
  const asides = nodes.filter(isNamed('Aside')).flatMap((aside) => paragraphsIn(childrenOf(aside)));
  return asides.length > 0 ? `${ASIDE_LABEL}: ${asides.join(' ')}` : undefined;
};

export function readChapterText({ slug, file, stops, warmUp }: ClusterChapter): ChapterText {
  const nodes = childrenOf(mdxToMdast(readText(chapterFile(slug))));
  const unknown = nodes.filter(isNamed('Cue')).find((cue) => !stops[propOf(cue, 'stop')]);
  if (unknown)
    throw new Error(
      `${chapterFile(slug)}: the chapter's definition has no stop "${propOf(unknown, 'stop')}"`,
    );
  const whatIf = nodes.find(isNamed('WhatIf'));
  if (!whatIf) throw new Error(`${chapterFile(slug)} needs a <WhatIf>`);

  const walk = nodes.slice(
    0,
    nodes.findIndex(({ type }) => type === 'heading'),
  );
  const starts = walk.flatMap((node, at) => (isNamed('Cue')(node) ? at : []));
  const slider = nodes.findIndex(isNamed('Experiment'));
  return {
    opening: paragraphsIn(walk.slice(0, starts[0])),
    passages: walk.filter(isNamed('Cue')).map((cue, at) => {
      const section = walk.slice(starts[at], starts[at + 1]);
      const quote = section.find(isNamed('Quote'));
      return {
        stop: propOf(cue, 'stop'),
        paragraphs: paragraphsIn(section),
        aside: asideIn(section),
        quote: quote && quoteLines(file, propOf(quote, 'from'), Number(attribute(quote, 'lines') ?? 1)),
      };
    }),
    guess: {
      question: paragraphsIn(nodes.slice(0, nodes.indexOf(whatIf))).at(-1) ?? '',
      button: propOf(whatIf, 'button'),
      // A list of strings is also valid YAML.
      options: parse(propOf(whatIf, 'options')),
      answer: propOf(whatIf, 'answer'),
      explanation: paragraphsIn(childrenOf(whatIf)).join(' '),
      aside: asideIn(childrenOf(whatIf)),
    },
    experiment:
      slider < 0
        ? undefined
        : {
            anchor: slugOf(
              nodes
                .slice(0, slider)
                .filter(({ type }) => type === 'heading')
                .map(textWithBackticks)
                .at(-1) ?? '',
            ),
            question: paragraphsIn(nodes.slice(0, slider)).at(-1) ?? '',
            point: paragraphsIn(nodes.slice(slider))[0] ?? '',
          },
    tasks: [...nodes.filter(isNamed('ChapterCard')), ...nodes.filter(isNamed('ChapterTask'))].map((node) => ({
      id: attribute(node, 'id') ?? warmUp.id,
      title: propOf(node, 'title'),
      text: textWithBackticks(node),
      hint: propOf(node, 'hint'),
      outcome: propOf(node, 'outcome'),
      aside: asideIn(nodes.slice(nodes.indexOf(node) + 1).slice(0, 1)),
    })),
  };
}
