/**
 * Collects the content of the workshop's slides from the book's runs and MDX: scenes, stops and what-if
 * questions.
 */
import { type MdastNode, mdxToMdast } from 'satteri';
import { plainPod } from '../../browser/pages/story/examples.ts';
import { stopsOf } from '../../browser/pictures/close-ups/scene.ts';
import type { Tone } from '../../browser/pictures/shapes/tone.ts';
import type { CatalogStep, CatalogWhatIf } from '../../workshop/agenda/catalog.ts';
import type { BuiltPictures, BuiltStep, SceneText } from '../../workshop/slides/built-pictures.ts';
import { attribute, childrenOf, componentNameOf, textOf } from './mdx.ts';
import { readText } from './read-text.ts';
import { bookSteps } from './steps.ts';
import { closeUpOf, prerenderCloseUp, prerenderWhatIfs } from './still-close-up.ts';
import { exampleStory } from './story-examples.ts';

export async function slidePartsOf(stepName: string): Promise<Pick<CatalogStep, 'stops' | 'whatIfs'>> {
  const [closeUp, { scene }] = await Promise.all([closeUpOf(stepName), prerenderCloseUp(stepName)]);
  return {
    stops: stopsOf(closeUp, scene).flatMap(({ name, isMissed }) => (isMissed ? [] : name)),
    whatIfs: questionsIn(readText(`content/steps/${stepName}.mdx`)),
  };
}

/** Returns the title of each scene in the default story. */
export const storyScenes = async (): Promise<string[]> => (await sceneTexts()).map(({ title }) => title);

/** Returns the first paragraph of each scene in the default story, for the presenter's notes. */
export const sceneNotes = async (): Promise<string[]> =>
  (await sceneTexts()).map(({ paragraphs }) => (paragraphs[0] ?? '').replaceAll('**', ''));

async function sceneTexts(): Promise<SceneText[]> {
  const sceneNodes = childrenOf(mdxToMdast(readText('content/story/story.mdx')));
  return (await exampleStory(plainPod.id)).scenes.map(({ id }) => {
    const node = sceneNodes.find((each) => attribute(each, 'id') === id);
    if (!node) throw new Error(`content/story/story.mdx has no <Scene id="${id}">`);
    return {
      id,
      title: attribute(node, 'title') ?? '',
      tone: attribute(node, 'tone') as Tone,
      paragraphs: childrenOf(node).map((paragraph) => toSlideText(paragraph, '**')),
    };
  });
}

export async function buildSlidePictures(): Promise<BuiltPictures> {
  const steps = bookSteps().map(async (step): Promise<[string, BuiltStep]> => {
    const [{ program, scene }, whatIfs] = await Promise.all([
      prerenderCloseUp(step.name),
      prerenderWhatIfs(step),
    ]);
    return [step.name, { program, scene, whatIfs: whatIfs.slice(0, questionsIn(step.text).length) }];
  });
  return { steps: Object.fromEntries(await Promise.all(steps)), scenes: await sceneTexts() };
}

const isWhatIf = (node: MdastNode): boolean => componentNameOf(node) === 'WhatIf';

/**
 * Returns a question for each top-level `<WhatIf>` in a step. If it's alone under a heading that starts with
 * "What if", that heading is the default question.
 */
export function questionsIn(text: string): CatalogWhatIf[] {
  const sections: MdastNode[][] = [[]];
  for (const node of childrenOf(mdxToMdast(text)))
    if (node.type === 'heading') sections.push([node]);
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
      return { question, button, answer: answerIn(node), ...(setup.endsWith('?') && { setup }) };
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

/** Returns a node's text, with backticks around code and the `bold` marker around bold text. */
function toSlideText(node: MdastNode, bold = ''): string {
  if (node.type === 'inlineCode' || node.type === 'code') return `\`${textOf(node)}\``;
  if (node.type === 'text')
    return textOf(node)
      .replaceAll("'", '’')
      .replace(/"(.*?)"/g, '“$1”');
  const words = childrenOf(node)
    .map((child) => toSlideText(child, bold))
    .join('');
  return node.type === 'strong' || componentNameOf(node) === 'strong' ? bold + words + bold : words;
}
