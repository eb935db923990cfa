/**
 * Collects the content of the workshop's slides from the book's runs and MDX: scenes, stops and what-if
 * questions.
 */

import { type ComponentChildren, Fragment } from 'preact';
import { type MdastNode, mdxToMdast } from 'satteri';
import { parse } from 'yaml';
import { plainPod } from '../../../browser/pages/story/examples.ts';
import { stopsOf } from '../../../browser/pictures/close-ups/scene.ts';
import { buildBookStops, type PuzzleStop } from '../../../browser/pictures/first-day/puzzle-stops.ts';
import { unescapeHtml } from '../../../browser/widgets/search/ranking.ts';
import { clusterChapters } from '../../../explain/chapters/chapters.ts';
import { firstCommands } from '../../../explain/chapters/cluster-at.ts';
import { type Puzzle, puzzles, puzzleTaskId } from '../../../explain/first-day/puzzles.ts';
import type { CatalogScene, CatalogStep, CatalogWhatIf } from '../../../workshop/agenda/catalog.ts';
import { RELEASED_STOP_IDS } from '../../../workshop/agenda/released-keys.ts';
import type { BuiltPictures, BuiltStep } from '../../../workshop/slides/built-pictures.ts';
import { prerenderChapter, prerenderGuess } from '../../programs/chapter-card.ts';
import { exampleStory } from '../../programs/story-examples.ts';
import { renderHtml } from '../../stills/render-html.ts';
import { closeUpOf, prerenderCloseUp, prerenderWhatIfs } from '../../stills/still-close-up.ts';
import { prerenderPuzzle } from '../../stills/still-puzzle.ts';
import { attribute, childrenOf, componentNameOf, textOf } from '../mdx/mdx.ts';
import { readText } from '../read-text.ts';
import { slugOf } from '../slug.ts';
import { bookSteps } from '../steps.ts';
import { whatIfsIn } from '../what-ifs.ts';

const SCENE_SENTENCES = 'content/workshop/scene-sentences.yaml';

export async function slidePartsOf(stepName: string): Promise<Pick<CatalogStep, 'stops' | 'whatIfs'>> {
  const [closeUp, { scene }] = await Promise.all([closeUpOf(stepName), prerenderCloseUp(stepName)]);
  const { text = '', openingStop } = bookSteps().find(({ name }) => name === stepName) ?? {};
  const stops = stopsOf(closeUp, scene).filter(({ isMissed }) => !isMissed);
  const paragraphs = paragraphsByStop(text, openingStop ?? stops[0]?.name);
  return {
    stops: stops.map(({ name, caption }) => ({
      id: RELEASED_STOP_IDS[`${stepName}/${name}`] ?? slugOf(name),
      name,
      notes: paragraphs.get(name)?.join('\n\n') ?? captionText(caption),
    })),
    whatIfs: questionsIn(text).filter((_, index) => whatIfsIn(text)[index]?.slides),
  };
}

const captionText = (children: ComponentChildren): string =>
  unescapeHtml(
    renderHtml(Fragment, { children })
      .replace(/<\/?code\b[^>]*>/g, '`')
      .replace(/<[^>]*>/g, ''),
  );

/**
 * Groups a step's paragraphs by the stop that they describe. A stop's text runs from its `<Cue>` to the next
 * cue, heading or what-if. The step's introduction belongs to `firstStop`. Its sentence about intranet is left
 * out, because a class may not have seen the puzzles.
 */
export function paragraphsByStop(text: string, firstStop: string | undefined): Map<string, string[]> {
  const paragraphs = new Map<string, string[]>();
  const nodes = childrenOf(mdxToMdast(text)).filter((node) => componentNameOf(node) !== 'AfterPuzzle');
  let stop = firstStop;
  for (const [index, node] of nodes.entries()) {
    if (componentNameOf(node) === 'Cue') stop = attribute(node, 'stop');
    else if (node.type === 'heading' || isWhatIf(node)) stop = undefined;
    else if (stop && !leadsToWhatIf(nodes.slice(index + 1)))
      for (const paragraph of toParagraphs(node))
        paragraphs.set(stop, [...(paragraphs.get(stop) ?? []), paragraph]);
  }
  return paragraphs;
}

/** Whether a what-if comes before any more prose. If so, the text above these nodes is about the what-if. */
function leadsToWhatIf(following: readonly MdastNode[]): boolean {
  const next = following.find((node) => isProse(node) || node.type === 'heading' || isWhatIf(node));
  return next !== undefined && isWhatIf(next);
}

/** Whether a node is a paragraph. MDX parses a paragraph that's a single `<Claim>` as that component. */
const isProse = (node: MdastNode): boolean => node.type === 'paragraph' || componentNameOf(node) === 'Claim';

/** Converts prose, lists and code to paragraphs of notes. Pictures and asides have none. */
export function toParagraphs(node: MdastNode): string[] {
  if (node.type === 'list') return childrenOf(node).map((item) => toSlideText(item));
  if (node.type === 'code') return [toSlideText(node).replace(/\n\s*\n/g, '\n')];
  return isProse(node) ? [toSlideText(node)] : [];
}

/** Returns the scenes of the default story. */
export async function storyScenes(): Promise<CatalogScene[]> {
  const sentences: Record<string, string> = parse(readText(SCENE_SENTENCES));
  const sceneNodes = childrenOf(mdxToMdast(readText('content/story/story.mdx')));
  return (await exampleStory(plainPod.id)).scenes.map(({ id }) => {
    const node = sceneNodes.find((each) => attribute(each, 'id') === id);
    if (!node) throw new Error(`content/story/story.mdx has no <Scene id="${id}">`);
    const sentence = sentences[id];
    if (!sentence) throw new Error(`${SCENE_SENTENCES} has no sentence for the scene ${id}`);
    return {
      id,
      title: attribute(node, 'title') ?? '',
      sentence,
      notes: childrenOf(node).flatMap(toParagraphs).join('\n\n'),
    };
  });
}

/** Returns the stops of a puzzle's picture for the book's repair. A slide loads their close-ups itself. */
export async function buildPuzzlePicture(puzzle: Puzzle): Promise<Omit<PuzzleStop, 'closeUp'>[]> {
  const index = puzzles.indexOf(puzzle);
  return (await buildBookStops(index, await prerenderPuzzle(index))).map(({ closeUp: _, ...stop }) => stop);
}

export async function buildSlidePictures(): Promise<BuiltPictures> {
  const steps = bookSteps().map(async (step): Promise<[string, BuiltStep]> => {
    const [{ program, scene }, whatIfs] = await Promise.all([
      prerenderCloseUp(step.name),
      prerenderWhatIfs(step),
    ]);
    return [step.name, { program, scene, whatIfs: whatIfs.filter(({ slides }) => slides) }];
  });
  const chapters = clusterChapters.map(async (chapter) => {
    const [{ log, without }, guess] = await Promise.all([prerenderChapter(chapter), prerenderGuess(chapter)]);
    return { log, without: firstCommands(without, chapter.opening.commandCount), guess };
  });
  const puzzlePictures = puzzles.map(async (puzzle) => [
    puzzleTaskId(puzzle),
    await buildPuzzlePicture(puzzle),
  ]);
  return {
    steps: Object.fromEntries(await Promise.all(steps)),
    chapters: await Promise.all(chapters),
    puzzles: Object.fromEntries(await Promise.all(puzzlePictures)),
  };
}

const isWhatIf = (node: MdastNode): boolean => componentNameOf(node) === 'WhatIf';

/**
 * Returns a question for each `<WhatIf>` in a step, also in a fold. If it's alone under a heading that starts
 * with "What if", that heading is the default question.
 */
export function questionsIn(text: string): CatalogWhatIf[] {
  const sections: MdastNode[][] = [[]];
  for (const node of childrenOf(mdxToMdast(text)))
    if (node.type === 'heading') sections.push([node]);
    else if (componentNameOf(node) === 'More') sections.push([...childrenOf(node)]);
    else sections.at(-1)?.push(node);
  return sections.flatMap((nodes) => {
    const whatIfs = nodes.filter(isWhatIf);
    const heading = nodes[0]?.type === 'heading' && whatIfs.length === 1 ? toSlideText(nodes[0]) : '';
    return whatIfs.map((node) => {
      const button = attribute(node, 'button') ?? '';
      const buttonQuestion = `What if you ${button.charAt(0).toLowerCase()}${button.slice(1)}?`;
      const question =
        attribute(node, 'question') ?? (heading.startsWith('What if') ? heading : buttonQuestion);
      const before = nodes.slice(0, nodes.indexOf(node)).findLast((each) => componentNameOf(each) !== 'Cue');
      const setup = before?.type === 'paragraph' ? toSlideText(before) : '';
      const id = attribute(node, 'id') ?? slugOf(button);
      return { id, question, button, answer: answerIn(node), ...(setup.endsWith('?') && { setup }) };
    });
  });
}

/** The text of a what-if, as one paragraph. YAML is left out, because it needs its line breaks. */
const answerIn = (whatIf: MdastNode): string =>
  childrenOf(whatIf)
    .filter((child) => !('lang' in child && child.lang === 'yaml'))
    .map((child) => toSlideText(child))
    .join(' ')
    .replace(/\s+/g, ' ')
    .trim();

/** Returns a node's text, with backticks around code. */
function toSlideText(node: MdastNode): string {
  if (node.type === 'inlineCode' || node.type === 'code') return `\`${textOf(node)}\``;
  if (node.type === 'text')
    return textOf(node)
      .replaceAll("'", '’')
      .replace(/"(.*?)"/g, '“$1”');
  return childrenOf(node).map(toSlideText).join('');
}
