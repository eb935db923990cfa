/** The `kubectl run` picture's stops (keyframes): the Pod template, then the arguments that fill it in. */
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { Tone } from '../../../shapes/tone.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import type { Facts, Word } from './facts.ts';

/** Returns the name of the stop at which an argument is copied into the Pod. */
export const stopOf = ({ role }: Word): string =>
  role === 'name' ? 'Name' : role === '--image' ? 'Image' : 'Flags';

/**
 * Returns an argument's color. The image gets the runtime's color, to distinguish it from an identical Pod
 * name.
 */
export const toneOf = ({ role }: Word): Tone => (role === '--image' ? 'runtime' : 'reader');

export function stops(facts: Facts): Stop[] {
  const { words, lines, isSent } = facts;
  const filled = ['Name', 'Image', 'Flags'].flatMap((name): Stop[] => {
    const stopWords = words.filter((word) => stopOf(word) === name);
    const count = stopWords.flatMap(({ paths }) => paths).length;
    const extras = formatExtras(stopWords);
    const isPlural = name === 'Flags' && stopWords.length > 1;
    const flags = isPlural ? 'other flags' : `${stopWords[0]?.role} flag`;
    const addition = `Your ${flags} ${isPlural ? 'add' : 'adds'} ${extras}.`;
    if (extras && count === 0) return [{ name, caption: addition, shows: stopWords, seconds: 1.2 }];
    const caption = stopWords.every(({ role }) => role === '--labels') ? (
      <>
        <Name tone="reader">--labels</Name> replaces the template’s label, “run.”
      </>
    ) : (
      <>
        Your{' '}
        <Name tone={name === 'Image' ? 'runtime' : 'reader'}>
          {name === 'Flags' ? flags : name.toLowerCase()}
        </Name>{' '}
        {isPlural ? 'fill' : 'fills'} {formatCount(count, 'line')}.
      </>
    );
    return count === 0 ? [] : [{ name, caption, shows: stopWords, seconds: count > 1 ? 1.8 : 1.2 }];
  });
  return [
    { name: 'Typed', caption: 'You type one line, but the API server needs a whole Pod.' },
    { name: 'Template', caption: 'kubectl has a template with blanks.', shows: lines.length, seconds: 1.4 },
    ...filled,
    {
      name: 'Send',
      caption: isSent ? sentCaption(facts) : 'kubectl filled in its template, but doesn’t send this Pod.',
      shows: isSent,
      seconds: 1.6,
    },
  ];
}

/** The most characters of YAML that the last caption quotes. Beyond that, it gives the number of lines. */
const QUOTED_MAX = 40;

const formatExtras = (words: readonly Word[]): string =>
  words.flatMap(({ extra }) => extra ?? []).join(' and ');

function sentCaption({ words, lines }: Facts): string {
  const extras = formatExtras(words);
  if (extras) return `kubectl will send the Pod. Outside the Pod, it adds ${extras}.`;
  const flags = words.filter((word) => stopOf(word) === 'Flags' && word.paths.length > 0);
  if (flags.length === 0)
    return 'The Pod is ready to send. The cluster will get these lines, and never see your flags.';
  const written = lines.filter(({ path }) => flags.some(({ paths }) => paths.includes(path)));
  const values = written.map(({ text }) => text.replace(/^[\s-]+/, '')).filter((text) => !text.endsWith(':'));
  const quoted = values.map((text) => `“${text}”`).join(' and ');
  if (flags.every(({ role }) => role === '--'))
    return `kubectl will send the Pod, with ${formatCount(values.length, 'word')} for its container to run.`;
  const what =
    values.length <= 2 && quoted.length <= QUOTED_MAX ? quoted : formatCount(written.length, 'line');
  return `kubectl will send the Pod, with ${what} from your ${flags.length === 1 ? 'flag' : 'flags'}.`;
}
