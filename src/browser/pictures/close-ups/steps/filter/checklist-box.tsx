/** Draws one box in the grid of Filter plugins and nodes: what the plugin saw, and if the node passed. */

import type { ComponentChildren } from 'preact';
import { insufficientResources } from '../../../../../explain/why/messages/refusals.ts';
import { Box, PassOrFail, UpcomingBox } from '../../kit/basic-shapes.tsx';
import { Part } from '../../kit/part.tsx';
import { At, type Spot } from '../../kit/place.tsx';
import { Text, type TextProps, widthOf } from '../../kit/text.tsx';
import { formatCpus } from '../scheduling/cpu.ts';
import { depthOf, type Facts, type FilterLane, type FilterPluginFacts } from './facts.ts';
import { type ChecklistColumn, rowHeightOf } from './layout.ts';
import { lacksCpu } from './stops.tsx';

interface Props extends ChecklistColumn {
  readonly facts: Facts;
  readonly plugin: FilterPluginFacts;
  /** The progress of the animation that reveals the plugin's answer, from 0 to 1. */
  readonly shown: number;
}

/** The minimum box width for putting the check mark beside the text. In a narrower box, it goes above. */
const ONE_LINE_FROM = 84;

export function ChecklistBox({ facts, plugin, lane, width, shown }: Props): ComponentChildren {
  const row = facts.plugins.indexOf(plugin);
  const reached = lane.result === 'none' ? -1 : depthOf(lane, facts);
  const answer = row > reached ? 'unasked' : row < reached ? 'yes' : 'no';
  const size = { width, height: rowHeightOf(facts) - 3, radius: 6 };
  const isOneLine = width >= ONE_LINE_FROM;
  const room = isOneLine ? width - 24 : width - 2;
  const seen = pickFitting(describeFinding(plugin, lane, room), room);
  const markAt: Spot = isOneLine ? [13 - width / 2, 0] : [0, seen ? -8 : 0];
  const textProps: Partial<TextProps> = isOneLine
    ? { x: 25 - width / 2, anchor: 'start', width: room }
    : { y: 7, width: width + 2 };
  return (
    <g data-answer={answer}>
      <At opacity={1 - shown}>
        <UpcomingBox {...size} />
        <At spot={markAt}>
          <circle class="upcoming" r={isOneLine ? 8 : 6} />
        </At>
      </At>
      <At opacity={answer === 'unasked' ? 0 : 0.5 * shown}>
        <Box {...size} fill="var(--card)" />
      </At>
      <At opacity={shown}>
        {answer === 'unasked' || plugin.isSkipped ? (
          <Text width={width} lines={2}>
            {answer === 'unasked' ? uncheckedLabel(width) : pickFitting(['skipped', 'skip'], width)}
          </Text>
        ) : (
          <>
            <Part name={`${lane.name} ${plugin.name}`} padding={0}>
              <Box {...size} tone="bad" fill={answer === 'yes' ? 'var(--card)' : undefined} />
            </Part>
            <At spot={markAt} scale={isOneLine ? 0.8 : 0.62}>
              <PassOrFail isGood={answer === 'yes'} shown={shown} />
            </At>
            {seen && (
              <Text {...textProps} tone={answer === 'no' ? 'bad' : undefined}>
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

const pickFitting = (wordings: Wordings, width: number): string =>
  wordings.find((text) => widthOf(text) <= width) ?? wordings.at(-1) ?? '';

const uncheckedLabel = (width: number): string => (widthOf('checked') <= width ? 'not checked' : '–');

const taints = { none: ['no taint', 'none'], soft: ['soft taint', 'soft'], hard: ['tainted', 'taint'] };

/**
 * Describes what the plugin found on a node. If the node lacks a resource other than CPU, names that
 * resource, because showing its free CPU would mislead.
 */
export function describeFinding(plugin: FilterPluginFacts, lane: FilterLane, room: number): Wordings {
  if (plugin.name !== 'NodeResourcesFit' || lane.stoppedBy !== plugin.name || lacksCpu(lane))
    return describeTrait(plugin, lane, room);
  const [resource] = insufficientResources(lane.reasons.map(({ text }) => text));
  // The only other reason is "Too many pods".
  if (!resource) return ['full'];
  const name = resource.replace(/.*\/|^ephemeral-/, '').replace(/^gpu$/, 'GPU');
  return lane.traits.resources?.split(' ').includes(resource) === false
    ? [`no ${name}`, 'none']
    : [name, 'low'];
}

/**
 * Describes the node property that the plugin checks, such as "cordoned". Returns `[]` if the property is
 * unknown, or differs between the column's nodes.
 */
function describeTrait({ name }: FilterPluginFacts, lane: FilterLane, room: number): Wordings {
  const { isCordoned, taint, labels, cpuMillis, takenMillis } = lane.traits;
  if (name === 'NodeUnschedulable' && isCordoned !== undefined)
    return isCordoned ? ['cordoned', 'shut'] : ['open'];
  if (name === 'TaintToleration' && taint) return taints[taint];
  if (name === 'NodeAffinity' && labels !== undefined) return labels ? [labels] : ['no label', 'none'];
  if (name !== 'NodeResourcesFit' || cpuMillis === undefined || takenMillis === undefined) return [];
  const free = Math.max(0, cpuMillis - takenMillis);
  // Leave out the unit in all boxes if a typical value wouldn't fit with it. The row's label has the unit,
  // too.
  return [...(widthOf(formatCpus(1_500)) <= room ? [formatCpus(free)] : []), `${free / 1000}`];
}
