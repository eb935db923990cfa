/** Each step's talking points as plain text, for the presenter's notes. */
import { mdxToMdast } from 'satteri';
import { attribute, childrenOf, componentNameOf, textWithBackticks } from './mdx.ts';
import { readText } from './read-text.ts';

/** Reads the talking points, keyed by step number. */
export function talkingPoints(): Map<number, string> {
  const sections = childrenOf(mdxToMdast(readText('content/workshop/steps.mdx'))).filter(
    (node) => componentNameOf(node) === 'Points',
  );
  return new Map(
    sections.map((section) => {
      const paragraphs = childrenOf(section).filter(({ type }) => type === 'paragraph');
      return [Number(attribute(section, 'step')), paragraphs.map(textWithBackticks).join('\n\n')];
    }),
  );
}
