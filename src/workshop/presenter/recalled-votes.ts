/** Adds an earlier question's votes to a Markdown slide that lists its choices again. */
import { formatCount } from '../../explain/wording/format-count.ts';
import type { CustomVote } from '../protocol/contents.ts';

/** Returns a list item's text, without its label and emphasis: `- **D: Tea**` has the text `Tea`. */
const itemTextOf = (line: string): string | undefined =>
  /^\s*(?:[-*+]|\d+\.) +(.*)/
    .exec(line)?.[1]
    ?.replace(/\*\*|~~/g, '')
    .replace(/^[A-F]: /, '')
    .trim();

/** Appends each choice's votes to its list item. Only a question whose choices are all listed counts. */
export function withRecalledVotes(markdown: string, questions: readonly CustomVote[]): string {
  const lines = markdown.split('\n');
  const items = lines.map(itemTextOf);
  const question = questions.findLast(({ choices }) => choices.every((choice) => items.includes(choice)));
  if (!question) return markdown;
  const votes = Object.values(question.votes);
  const withCount = (line: string, index: number): string => {
    const choice = question.choices.indexOf(items[index] ?? '');
    const count = formatCount(votes.filter((vote) => vote === choice).length, 'vote');
    return choice < 0 ? line : `${line} (${count.replace(' ', '\u00a0')})`;
  };
  return lines.map(withCount).join('\n');
}
