/** Step 14's stops: one for each Score plugin that gives points, and one for the winning node. */
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { Tone } from '../../../shapes/tone.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { formatNamesOrCount } from '../scheduling/day/stops.tsx';
import { longNameOf } from '../scheduling/plugin-names.ts';
import { type Facts, hasOtherRoomStrategy, leadOf, type ScorePluginFacts, type WinnerLead } from './facts.ts';

/** A short name for some built-in plugins, and what they reward. */
const builtInPlugins: Readonly<Record<string, readonly [stop: string, rewards: string]>> = {
  TaintToleration: ['Taint', 'nodes without a soft taint'],
  NodeResourcesFit: ['Fit', 'the CPU and memory that the Pod would leave free'],
  NodeResourcesBalancedAllocation: ['Balance', 'even use'],
  NodeAffinity: ['Affinity', 'nodes that the Pod prefers'],
  InterPodAffinity: ['Neighbors', 'the right neighbors'],
  PodTopologySpread: ['Spread', 'nodes with few similar Pods'],
  ImageLocality: ['Image', 'nodes that have the image'],
};

export const toneOf = ({ isReaders }: ScorePluginFacts): Tone => (isReaders ? 'reader' : 'scheduler');
export const stopNameOf = ({ name, isReaders }: ScorePluginFacts): string =>
  (!isReaders && builtInPlugins[name]?.[0]) || name;

export function stops(facts: Facts): Stop[] {
  const { plugins, nodes, moreNodes, winner, failure, pod } = facts;
  const count = nodes.length + moreNodes;
  return [
    {
      name: 'Nodes',
      caption: count > 0 ? `${count} nodes could run ${pod}.` : `The scheduler looks for a node for ${pod}.`,
      shows: nodes.map(({ name }) => name),
    },
    ...plugins.map(
      (plugin, at): Stop => ({
        name: stopNameOf(plugin),
        caption: (
          <>
            <Name tone={toneOf(plugin)}>{longNameOf(stopNameOf(plugin))}</Name>{' '}
            {describePluginScores(plugin, facts, at)}.
          </>
        ),
        shows: [plugin.weight, nodes.map(({ points }) => points[at])],
        plays: ({ kind, callee, object }) => kind === 'score' && callee === plugin.name && object === pod,
        seconds: plugin.isReaders ? 2.4 : 1.4,
      }),
    ),
    { name: failure ? 'Error' : 'Winner', caption: describeResult(facts), shows: winner, seconds: 1.2 },
  ];
}

function describePluginScores(
  { name, isReaders, weight }: ScorePluginFacts,
  facts: Facts,
  at: number,
): string {
  const { nodes, moreNodes, day } = facts;
  const prefersFuller = nodes.some((a) =>
    nodes.some((b) => a.free < b.free && (a.points[at] ?? 0) > (b.points[at] ?? 0)),
  );
  const isConfigured =
    day?.isConfigured || (name === 'NodeResourcesFit' && (prefersFuller || hasOtherRoomStrategy(facts)));
  // Don't use `builtInPlugins` with a custom scheduler configuration, which can reverse what a plugin
  // rewards. For example, MostAllocated makes NodeResourcesFit prefer full nodes.
  const rewards = isReaders || isConfigured ? undefined : builtInPlugins[name]?.[1];
  if (rewards) return `${weight < 0 ? 'has a negative weight, so it penalizes' : 'rewards'} ${rewards}`;
  const most = Math.max(...nodes.map(({ points }) => points[at] ?? 0));
  const [best, ...others] = nodes.filter(({ points }) => points[at] === most);
  if (others.length === nodes.length - 1)
    return `gives each ${moreNodes > 0 ? 'of these nodes' : 'node'} ${formatCount(most, 'point')}`;
  const times =
    weight === 1
      ? ''
      : `, which ${weight < 0 ? 'its negative weight turns into a penalty' : `count ${weight} times`}`;
  return `gives ${others.length > 0 ? `${others.length + 1} ${moreNodes > 0 ? 'of these ' : ''}nodes` : best?.name} ${formatCount(most, 'point')}${times}`;
}

const creditOf = (plugin: ScorePluginFacts): string =>
  longNameOf(plugin.name) === plugin.name
    ? `its ${stopNameOf(plugin)} score`
    : longNameOf(plugin.name).toLowerCase();

function describeResult(facts: Facts): ComponentChildren {
  const { unasked = [], whyUnasked, effect, winner, day, tied = [] } = facts;
  if (!whyUnasked || day) return describeWinner(facts);
  const isIdle = effect?.kind === 'equal' && tied.length === 0;
  return (
    <>
      {isIdle ? (
        <>
          <Name tone="good">{winner}</Name> wins.
        </>
      ) : (
        describeWinner(facts)
      )}{' '}
      {unasked.length > 0 && `Your score was never asked about ${formatNamesOrCount(unasked, 'node')}. `}
      {whyUnasked}
    </>
  );
}

function describeWinner(facts: Facts): ComponentChildren {
  const { failure, winner, pod, plugins, effect, tied = [] } = facts;
  if (failure && !failure.plugin)
    return `No node passed Filter, so there’s nothing to score. ${pod} stays Pending.`;
  if (failure?.plugin)
    return (
      <>
        <Name tone="bad">{longNameOf(failure.plugin)}</Name>{' '}
        {failure.message.includes('invalid score') ? 'gave a score outside 0 to 100' : 'failed'}, so {pod}{' '}
        stays Pending until a retry works.
      </>
    );
  const lead = leadOf(facts);
  if (!lead) return `Only ${winner} can run ${pod}, so it needs no points.`;
  const name = <Name tone="good">{winner}</Name>;
  if (tied.length > 0)
    return (
      <>
        {name} wins a tie with {formatNamesOrCount(tied, 'other node')}.
      </>
    );
  const readerPlugins = plugins.filter(({ isReaders }) => isReaders);
  const yours = (
    <Name tone="reader">
      {readerPlugins.length > 1 ? 'Your plugins' : longNameOf(readerPlugins[0]?.name ?? '')}
    </Name>
  );
  if (effect?.kind === 'equal' && readerPlugins.length === 1)
    return facts.day ? (
      <>
        {yours} gave every node {effect.points}. {winner} wins without its help.
      </>
    ) : (
      <>
        {describeLead(facts, lead)} {yours} gave every node {effect.points}.
      </>
    );
  if (effect?.kind === 'outweighed')
    return (
      <>
        {yours} preferred {effect.favorite}, but not by enough. {name} still wins.
      </>
    );
  if (effect?.kind === 'agreed')
    return (
      <>
        {yours} backed {name}, which would have won anyway.
      </>
    );
  if (effect?.kind === 'broke a tie')
    return (
      <>
        {yours} broke a tie between {name} and {effect.rival}.
      </>
    );
  if (effect?.kind === 'decided')
    return (
      <>
        {name} beats {effect.rival} by {formatCount(effect.lead, 'point')}, thanks to{' '}
        {readerPlugins.length === 1 && readerPlugins[0] ? creditOf(readerPlugins[0]) : 'your plugins'}.
      </>
    );
  return describeLead(facts, lead);
}

function describeLead(facts: Facts, lead: WinnerLead): ComponentChildren {
  const name = <Name tone="good">{facts.winner}</Name>;
  const credited = lead.thanksTo;
  const isForRoom = credited?.name === 'NodeResourcesFit' && !facts.day?.isConfigured;
  if (isForRoom && lead.extraRoom < 0 && hasOtherRoomStrategy(facts))
    return (
      <>
        {name} wins by {formatCount(lead.points, 'point')}, because Fit prefers the fuller node.
      </>
    );
  if (isForRoom && lead.extraRoom > 0 && !hasOtherRoomStrategy(facts))
    return (
      <>
        {name} wins by {formatCount(lead.points, 'point')}, because more of its CPU and memory stay free.
      </>
    );
  return (
    <>
      {name} beats {lead.second} by {formatCount(lead.points, 'point')}
      {credited && `, thanks to ${creditOf(credited)}`}.
    </>
  );
}
