/** Says what a plugin or webhook changed: in a word for the drawing, and in a clause for the caption. */

import { describeChange, type PodChange, sortChanges } from '../../../../../explain/change/pod-changes.ts';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import { truncateToWidth } from '../../kit/text.tsx';
import type { Mutator } from './facts.ts';

/** Like `describeChange`, but avoids "added the container cache", which reads as a cache of containers. */
const describeInCaption = (change: PodChange): string =>
  change.verb === 'added' && change.noun === 'container'
    ? `added a container named ${change.name}`
    : describeChange(change);

/** Summarizes changes in a clause, such as "set image to redis, and added the label team=web". */
export function summarizeChanges(changes: readonly PodChange[]): string | undefined {
  const [change, ...others] = sortChanges(changes).map(describeInCaption);
  if (!change) return undefined;
  const shortened = truncateToWidth(change, 400);
  if (others.includes(change)) return `${shortened} twice`;
  if (others.length === 1 && `${change}${others}`.length < 64) return `${change}, and ${others}`;
  return others.length > 0
    ? `${shortened}, and made ${formatCount(others.length, 'more change')}`
    : shortened;
}

interface ChangeName {
  readonly word: string;
  readonly clause: string;
}

/** Fixed descriptions for the changes of the built-in plugins that the step's text explains. */
const builtIn = new Map<string, ChangeName>([
  ['ServiceAccount', { word: 'account', clause: 'chose the Pod’s account' }],
  ['Priority', { word: 'priority', clause: 'set the Pod’s priority' }],
  ['DefaultTolerationSeconds', { word: 'tolerations', clause: 'added tolerations, in case the node fails' }],
]);

/** Describes what a mutator changed in one round of admission. Returns undefined if it changed nothing. */
export function describeMutation({ name, kind, changes }: Mutator, round: 0 | 1): ChangeName | undefined {
  const [first] = sortChanges(changes[round]);
  const clause = summarizeChanges(changes[round]);
  if (!first || !clause) return undefined;
  const usual = kind === 'plugin' ? builtIn.get(name) : undefined;
  if (usual && changes[round].some(({ noun }) => noun === 'mount'))
    return { word: 'token', clause: `added a ${round === 0 ? 'volume' : 'mount'} for the token` };
  const sign = first.verb === 'removed' || first.verb === 'dropped' ? '− ' : '';
  const word = first.path.includes('tolerations') ? 'toleration' : first.noun || first.name;
  return usual ?? { word: `${sign}${word}`, clause };
}
