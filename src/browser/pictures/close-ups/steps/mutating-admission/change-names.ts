/** Says what a plugin or webhook changed: in a word for the drawing, and in a clause for the caption. */
import { counted } from '../../../../base/words/count-words.ts';
import { fitted } from '../../kit/text.tsx';
import { changeWords, type PodChange } from '../admission/changes.ts';
import type { Mutator } from './facts.ts';

/** What the book's webhook does. */
const BOOK_CHANGE = 'added the label team=web';

const ownFirst = (changes: readonly PodChange[]): PodChange[] =>
  changes.toSorted((a, b) => Number(changeWords(a) === BOOK_CHANGE) - Number(changeWords(b) === BOOK_CHANGE));

/** Such as "set image to redis, and added the label team=web". */
export function clauseFor(changes: readonly PodChange[]): string | undefined {
  const [change, ...others] = ownFirst(changes).map(changeWords);
  if (!change) return undefined;
  const words = fitted(change, 400);
  if (others.includes(change)) return `${words} twice`;
  if (others.length === 1 && `${change}${others}`.length < 64) return `${change}, and ${others}`;
  return others.length > 0 ? `${words}, and made ${counted(others.length, 'more change')}` : words;
}

interface ChangeName {
  readonly word: string;
  readonly clause: string;
}

/** The changes of the built-in plugins that the step's text explains. */
const builtIn = new Map<string, ChangeName>([
  ['ServiceAccount', { word: 'account', clause: 'chose the Pod’s account' }],
  ['Priority', { word: 'priority', clause: 'set the Pod’s priority' }],
  ['DefaultTolerationSeconds', { word: 'tolerations', clause: 'added tolerations, in case the node fails' }],
]);

/** Undefined if the mutator changed nothing in that round. */
export function changeNameOf({ name, kind, changes }: Mutator, round: 0 | 1): ChangeName | undefined {
  const [first] = ownFirst(changes[round]);
  const clause = clauseFor(changes[round]);
  if (!first || !clause) return undefined;
  const usual = kind === 'plugin' ? builtIn.get(name) : undefined;
  if (usual && changes[round].some(({ noun }) => noun === 'mount'))
    return { word: 'token', clause: `added a ${round === 0 ? 'volume' : 'mount'} for the token` };
  return usual ?? { word: `${first.verb === 'removed' ? '− ' : ''}${first.noun || first.name}`, clause };
}
