/** A busy day's stops, with what the reader's plugin changed or why it changed nothing, and its goal. */
import { nameOf } from '../../../../../../explain/questions/run.ts';
import { counted } from '../../../../../base/words/count-words.ts';
import type { Goal, Stop } from '../../../close-up.ts';
import { Name } from '../../../kit/text.tsx';
import { type Day, figuresOf, movedPods } from './facts.ts';

export type ExtensionPoint = 'filter' | 'score';

/** "node-1", "node-1 and node-2", "3 nodes". */
export const namedOrCounted = (names: readonly string[], thing: string): string =>
  names.length > 2 ? counted(names.length, thing) : names.map(nameOf).join(' and ');

const stay = (names: readonly string[], thing: string): string =>
  `${namedOrCounted(names, thing)} ${names.length === 1 ? 'stays' : 'stay'}`;

export const dayStops = (day: Day, point: ExtensionPoint): Stop[] => [
  { name: 'Empty', caption: 'The same day runs twice: without your plugin, and with it.' },
  {
    name: 'Pods',
    caption: `${counted(day.pods.length, 'Pod')} arrive in turn. Taller ones request more CPU.`,
    shows: day.pods.map(({ node }) => node),
    seconds: 2.4,
  },
  {
    name: 'Totals',
    caption: (
      <>
        <Name tone="reader">Your plugin</Name> {resultOf(day, point)}
      </>
    ),
    shows: day,
    seconds: 0.5,
  },
];

function resultOf(day: Day, point: ExtensionPoint): string {
  const failed = day.pods.filter(({ error }) => error).map(({ key }) => key);
  if (failed.length > 0) return `failed, so ${stay(failed, 'Pod')} Pending.`;
  const moved = movedPods(day).filter(({ node }) => node.with).length;
  if (movedPods(day).length === 0)
    return point === 'score' ? whyScoresMovedNothing(day) : whyFilterMovedNothing(day);
  const [before, now] = [figuresOf(day, 'without'), figuresOf(day, 'with')];
  if (moved === 0)
    return `left ${namedOrCounted(
      movedPods(day).map(({ key }) => key),
      'Pod',
    )} without a node.`;
  const changes = [
    now.pending.length > 0 && `${stay(now.pending, 'Pod')} Pending`,
    now.emptyNodes.length > before.emptyNodes.length && `${stay(now.emptyNodes, 'node')} empty`,
    now.pending.length === 0 && 'every Pod fits',
    now.atRisk.length === 0
      ? 'every app spans zones'
      : `${namedOrCounted(now.atRisk, 'app')} ${now.atRisk.length > 1 ? 'lack' : 'lacks'} a second zone`,
  ];
  return `moved ${counted(moved, 'Pod')}: ${changes.filter(Boolean).slice(0, 2).join(', and ')}.`;
}

function whyScoresMovedNothing({ pods }: Day): string {
  const effects = pods.flatMap(({ effect }) => effect ?? []);
  if (effects.length === 0) return 'wasn’t asked for a score, so no Pod moved.';
  if (effects.some(({ kind }) => kind === 'outweighed'))
    return 'was outweighed, so no Pod moved. Give more points, or raise its weight.';
  if (effects.some(({ kind }) => kind !== 'equal'))
    return 'preferred the nodes that win anyway, so no Pod moved.';
  const [points, ...others] = new Set(effects.map((effect) => effect.kind === 'equal' && effect.points));
  return `gave every node ${others.length > 0 ? 'the same score' : points}. Edit it, or try a starter.`;
}

const whyFilterMovedNothing = ({ pods }: Day): string =>
  pods.some(({ ruledOut }) => ruledOut.length > 0)
    ? 'only ruled out nodes that lose anyway, so no Pod moved.'
    : 'let every node through. Edit it, or try a starter.';

/** Every Pod has to fit, and each app has to be in two zones, with this many nodes left empty. */
export function dayGoal(text: string, empty: number): Goal<{ readonly day?: Day }> {
  const whatsMissing = (day: Day): string | undefined => {
    const { pending, atRisk, emptyNodes } = figuresOf(day, 'with');
    if (pending.length > 0) return `Keep room for ${namedOrCounted(pending, 'Pod')}, too.`;
    if (atRisk.length > 0) return `Get ${namedOrCounted(atRisk, 'app')} into a second zone.`;
    if (emptyNodes.length < empty) return 'Reward nodes that already have Pods.';
    return undefined;
  };
  return {
    text,
    isMet: ({ day }) => day !== undefined && movedPods(day).length > 0 && !whatsMissing(day),
    finding: ({ day: { pods = [] } = {} }) =>
      `All ${pods.length} Pods fit on ${new Set(pods.map(({ node }) => node.with)).size} nodes, and each app spans zones.`,
    hint: ({ day }) =>
      day && movedPods(day).length > 0 && !day.pods.some(({ error }) => error)
        ? whatsMissing(day)
        : undefined,
  };
}
