/** One box of the checklist: what a plugin sees on a node, and whether the node passes. */
import type { ComponentChildren } from 'preact';
import { insufficientResources } from '../../../../../explain/why/messages/refusals.ts';
import { At, type Spot } from '../../kit/place.tsx';
import { Text, type TextProps, widthOf } from '../../kit/text.tsx';
import { Box, PassOrFail, UpcomingBox } from '../../kit/things.tsx';
import { inCpus } from '../scheduling/cpu.ts';
import { depthOf, type Facts, type Lane, type Plugin } from './facts.ts';
import { type Column, rowHeightOf } from './layout.ts';
import { lacksCpu } from './stops.tsx';

interface Props extends Column {
  readonly facts: Facts;
  readonly plugin: Plugin;
  /** How far the plugin has come with its answer, from 0 to 1. */
  readonly shown: number;
}

/** In a narrower box, the tick goes above the words. */
const ONE_LINE_FROM = 84;

export function ChecklistBox({ facts, plugin, lane, width, shown }: Props): ComponentChildren {
  const row = facts.plugins.indexOf(plugin);
  const reached = lane.result === 'none' ? -1 : depthOf(lane, facts);
  const answer = row > reached ? 'unasked' : row < reached ? 'yes' : 'no';
  const size = { width, height: rowHeightOf(facts) - 3, radius: 6 };
  const isOneLine = width >= ONE_LINE_FROM;
  const room = isOneLine ? width - 24 : width - 2;
  const seen = fitting(seenBy(plugin, lane, room), room);
  const markAt: Spot = isOneLine ? [13 - width / 2, 0] : [0, seen ? -8 : 0];
  const words: Partial<TextProps> = isOneLine
    ? { x: 25 - width / 2, anchor: 'start', width: room }
    : { y: 7, width: width + 2 };
  const trait = fitting(traitOf(plugin, lane, room), room);
  return (
    <g data-answer={answer}>
      <At opacity={1 - shown}>
        <UpcomingBox {...size} />
        <At spot={markAt}>
          <circle class="upcoming" r={isOneLine ? 8 : 6} />
        </At>
        {trait && <Text {...words}>{trait}</Text>}
      </At>
      <At opacity={answer === 'unasked' ? 0 : 0.5 * shown}>
        <Box {...size} fill="var(--card)" />
      </At>
      <At opacity={shown}>
        {answer === 'unasked' || plugin.isSkipped ? (
          <Text width={width} lines={2}>
            {answer === 'unasked' ? unaskedIn(width) : fitting(['skipped', 'skip'], width)}
          </Text>
        ) : (
          <>
            <Box {...size} tone="bad" fill={answer === 'yes' ? 'var(--card)' : undefined} />
            <At spot={markAt} scale={isOneLine ? 0.8 : 0.62}>
              <PassOrFail isGood={answer === 'yes'} shown={shown} />
            </At>
            {seen && (
              <Text {...words} tone={answer === 'no' ? 'bad' : undefined}>
                {seen}
              </Text>
            )}
          </>
        )}
      </At>
    </g>
  );
}

/** Ways to say the same thing, from the longest to the shortest. */
type Wordings = readonly string[];

const fitting = (wordings: Wordings, width: number): string =>
  wordings.find((words) => widthOf(words) <= width) ?? wordings.at(-1) ?? '';

const unaskedIn = (width: number): string => (widthOf('checked') <= width ? 'not checked' : '–');

const taints = { none: ['no taint', 'none'], soft: ['soft taint', 'soft'], hard: ['tainted', 'taint'] };

/** What the plugin has found. The free CPU would mislead if the node is short of something else. */
function seenBy(plugin: Plugin, lane: Lane, room: number): Wordings {
  if (plugin.name === 'NodeResourcesFit' && lane.stoppedBy === plugin.name && !lacksCpu(lane))
    return [...insufficientResources(lane.reasons.map(({ text }) => text)).slice(0, 1), 'full'];
  return traitOf(plugin, lane, room);
}

/** Empty if the trace doesn't say what the plugin looks at, or if the lane's nodes differ in that. */
function traitOf({ name }: Plugin, lane: Lane, room: number): Wordings {
  const { isCordoned, taint, labels, cpuMillis, takenMillis } = lane.traits;
  if (name === 'NodeUnschedulable' && isCordoned !== undefined)
    return isCordoned ? ['cordoned', 'shut'] : ['open'];
  if (name === 'TaintToleration' && taint) return taints[taint];
  if (name === 'NodeAffinity' && labels !== undefined) return labels ? [labels] : ['no label', 'none'];
  if (name !== 'NodeResourcesFit' || cpuMillis === undefined || takenMillis === undefined) return [];
  const free = Math.max(0, cpuMillis - takenMillis);
  // The row's label has the unit too. In a narrow row, no box repeats it.
  return [...(widthOf(inCpus(1_500)) <= room ? [inCpus(free)] : []), `${free / 1000}`];
}
