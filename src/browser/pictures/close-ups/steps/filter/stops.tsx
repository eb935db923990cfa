/** Step 13's stops: one for each plugin that a node gets to, and one for the result. */

import type { ComponentChildren } from 'preact';
import { insufficientResources } from '../../../../../explain/why/messages/refusals.ts';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { Tone } from '../../../shapes/tone.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { formatCpus } from '../scheduling/cpu.ts';
import { formatNamesOrCount } from '../scheduling/day/stops.tsx';
import { longNameOf } from '../scheduling/plugin-names.ts';
import {
  countNodes,
  depthOf,
  type Facts,
  type FilterLane,
  type FilterPluginFacts,
  type UnscheduledFacts,
} from './facts.ts';

/** Short names for some built-in plugins, and the caption to show if the plugin rejects no node. */
const builtInLabels: Readonly<Record<string, readonly [name: string, passed?: string]>> = {
  NodeUnschedulable: ['Cordon', 'No node is closed (cordoned) to this Pod.'],
  TaintToleration: ['Taint', 'No taint keeps this Pod away.'],
  NodeAffinity: ['Labels', 'These nodes have the labels that the Pod wants.'],
  NodeResourcesFit: ['Fit', 'These nodes have room for the Pod’s requests.'],
  NodePorts: ['Ports'],
  InterPodAffinity: ['Neighbors'],
  PodTopologySpread: ['Spread'],
  VolumeBinding: ['Volumes'],
};

export const toneOf = ({ isReaders }: FilterPluginFacts): Tone => (isReaders ? 'reader' : 'scheduler');
export const shortNameOf = ({ name }: FilterPluginFacts): string => builtInLabels[name]?.[0] ?? name;

/** Counts the plugins that at least one node reached. Returns 0 if a plugin failed with an error. */
export const countReachedPlugins = (facts: Facts): number =>
  facts.failure || facts.unscheduled
    ? 0
    : Math.min(facts.plugins.length, 1 + Math.max(...facts.lanes.map((lane) => depthOf(lane, facts))));

export function stops(facts: Facts): Stop[] {
  const { pod, plugins, lanes, failure, unscheduled } = facts;
  if (unscheduled) return unscheduledStops(pod, unscheduled);
  const asked = countReachedPlugins(facts);
  const first: Stop = {
    name: 'Nodes',
    caption: `The scheduler checks ${formatCount(countNodes(facts), 'node')} for ${pod}.`,
    shows: lanes.map(({ name }) => name),
  };
  if (failure) {
    const name = <Name tone="bad">{failure.plugin}</Name>;
    return [
      first,
      { name: 'Error', caption: <>{name} failed, so no node gets a result.</>, shows: failure },
      { name: 'Result', caption: `${pod} stays Pending, and the scheduler will try again.`, seconds: 1.4 },
    ];
  }
  return [
    first,
    ...plugins.slice(0, asked).map((plugin): Stop => {
      const stopped = lanes.filter(({ stoppedBy }) => stoppedBy === plugin.name);
      const request = plugin.name === 'NodeResourcesFit' && facts.requestMillis;
      return {
        name: shortNameOf(plugin),
        caption: describePluginResult(plugin, stopped, facts),
        shows: [plugin.isSkipped, stopped.map(({ name }) => name), request],
        plays: ({ callee, event }) => callee === plugin.name && event === facts.event,
        seconds: plugin.isReaders ? 2.6 : 1.3,
      };
    }),
    { name: 'Result', caption: describeResult(facts), seconds: 1.4 },
  ];
}

const unscheduledStops = (pod: string, { nodeName, isNodeMissing }: UnscheduledFacts): Stop[] => [
  { name: 'Nodes', caption: 'The scheduler usually checks these nodes for a new Pod.' },
  {
    name: 'Result',
    caption: nodeName
      ? `${pod} came with nodeName: ${nodeName}, so it skips the scheduler${isNodeMissing ? '. There’s no such node' : ' and its filters'}.`
      : `The scheduler hasn’t looked at ${pod}, so no node is checked.`,
  },
];

/** The longest reason that a caption quotes. Longer ones only appear in the event and on the card. */
const MAX_REASON_LENGTH = 50;

function describePluginResult(
  plugin: FilterPluginFacts,
  stopped: readonly FilterLane[],
  facts: Facts,
): ComponentChildren {
  const name = <Name tone={toneOf(plugin)}>{longNameOf(plugin.name)}</Name>;
  const [first] = stopped;
  if (plugin.isSkipped && plugin.name === 'NodeAffinity') return 'This Pod doesn’t ask for any node labels.';
  if (plugin.isSkipped) return <>{name} has nothing to check for this Pod.</>;
  if (!first) return builtInLabels[plugin.name]?.[1] ?? <>{name} lets these nodes through.</>;
  const count = stopped.reduce((sum, lane) => sum + lane.count, 0);
  const nodes = <Name tone="bad">{count === 1 ? first.name : `${count} nodes`}</Name>;
  const [is, has] = count === 1 ? ['is', 'has'] : ['are', 'have'];
  const [reason = '', ...others] = new Set(stopped.flatMap(({ reasons }) => reasons.map(({ text }) => text)));
  // Check that the nodes really are tainted, because a reader can change what a built-in plugin does.
  const isTainted = stopped.every(({ traits }) => traits.taint === 'hard');
  if (plugin.name === 'NodeUnschedulable')
    return (
      <>
        {nodes} {is} cordoned (closed to new Pods).
      </>
    );
  if (plugin.name === 'TaintToleration' && isTainted)
    return (
      <>
        {nodes} {has} a taint, which keeps Pods away.
      </>
    );
  if (plugin.name === 'NodeAffinity')
    return (
      <>
        {nodes} {has} the wrong labels for this Pod.
      </>
    );
  if (stopped.every(lacksCpu))
    return (
      <>
        {nodes} {has} less than {formatCpus(facts.requestMillis)} left.
      </>
    );
  if (others.length > 0)
    return (
      <>
        {name} stops {nodes}, for {others.length + 1} reasons.
      </>
    );
  return (
    <>
      {name} stops {nodes}
      {reason.length > MAX_REASON_LENGTH ? '.' : `: “${reason}”`}
    </>
  );
}

export const lacksCpu = ({ reasons }: FilterLane): boolean =>
  insufficientResources(reasons.map(({ text }) => text)).includes('cpu');

function describeResult(facts: Facts): ComponentChildren {
  const left = countNodes(facts, 'passes');
  const { ruledOut, pod } = facts;
  if (ruledOut) {
    const rest = left === 0 ? 'No node is left' : `That leaves ${formatCount(left, 'node')}`;
    return (
      <>
        <Name tone="reader">Your plugin</Name> {describeReaderEffect(ruledOut, facts)}. {rest} for {pod}.
      </>
    );
  }
  const stoppers = new Set(facts.lanes.map(({ stoppedBy }) => stoppedBy));
  if (left === 0 && stoppers.size > 1 && stoppers.size === countNodes(facts))
    return `Each node failed a different filter for ${pod}. Only its first failure counts.`;
  const last = facts.plugins.findLast(({ name }) => stoppers.has(name));
  const stopped = facts.lanes.filter(({ stoppedBy }) => stoppedBy === last?.name);
  if (left === 0)
    return (
      <>
        {last && describePluginResult(last, stopped, facts)} No node is left for {pod}.
      </>
    );
  return (
    <>
      <Name tone="good">
        {left} of {formatCount(countNodes(facts), 'node')}
      </Name>{' '}
      {left === 1 ? 'passes' : 'pass'} every filter, and could run {facts.pod}.
    </>
  );
}

function describeReaderEffect(ruledOut: readonly string[], facts: Facts): string {
  if (ruledOut.length > 0) return `ruled out ${formatNamesOrCount(ruledOut, 'node')}`;
  if (facts.seen) return `let every node through${facts.seen < countNodes(facts) ? ' that it saw' : ''}`;
  const hasSkipped = facts.plugins.some(({ isReaders, isSkipped }) => isReaders && isSkipped);
  return hasSkipped ? 'skipped this Pod' : 'was never called, as no node got that far';
}
