/** Draws the scheduler's Filter phase as a checklist, with a column per node and a row per plugin. */

import type { ComponentChildren } from 'preact';
import { arrival, between, eased, mix } from '../../../clock/motion.ts';
import { Cordon } from '../../../shapes/cordon.tsx';
import { facing } from '../../../shapes/projection.ts';
import { SmallNode } from '../../../shapes/small-node.tsx';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { Box, CallPill, PassOrFail, Tag, Tower, UpcomingBox } from '../../kit/basic-shapes.tsx';
import { Part } from '../../kit/part.tsx';
import { At, type Spot, Wire } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { formatCpus } from '../scheduling/cpu.ts';
import { MACHINE_HEIGHT, Machine, PodCopy } from '../scheduling/shapes.tsx';
import { ChecklistBox } from './checklist-box.tsx';
import { FailedEvent } from './event.tsx';
import {
  countNodes,
  depthOf,
  type Facts,
  type FilterLane,
  type FilterPluginFacts,
  type UnscheduledFacts,
} from './facts.ts';
import { type ChecklistColumn, layOutColumns, ROWS_END, rowCenterOf, rowHeightOf } from './layout.ts';
import { countReachedPlugins, shortNameOf, toneOf } from './stops.tsx';

const EXIT_ARROW: readonly Spot[] = [
  [0, ROWS_END + 5],
  [0, ROWS_END + 36],
];

export function Drawing({ facts, time, progress, width, call }: DrawingProps<Facts>): ComponentChildren {
  const { plugins, lanes, failure, unscheduled } = facts;
  const [left, right] = [width === WIDE ? 146 : 70, width - 4];
  const columns = layOutColumns(facts, left, right);
  const broken = plugins.findIndex(({ name }) => name === failure?.plugin);
  const called = columns.find(({ lane }) => lane.name === call?.input);
  const sourceOf = (lane: FilterLane | undefined): Spot => [
    columns.find((column) => column.lane === lane)?.x ?? left,
    rowCenterOf(lane ? depthOf(lane, facts) : Math.max(0, broken), facts),
  ];
  /**
   * Returns the animation progress of one checklist box, from 0 to 1. A plugin answers for the remaining
   * nodes one by one.
   */
  const answerProgress = (row: number, lane: FilterLane): number => {
    if (row >= countReachedPlugins(facts)) return failure ? 0 : progress('Result');
    const asked = lanes.filter((each) => depthOf(each, facts) >= row);
    const place = Math.max(0, asked.indexOf(lane));
    return between(arrival(time, row + 1) * asked.length, place, place + 1);
  };
  const ruledOut = (lane: FilterLane): number =>
    lane.result === 'out' ? answerProgress(depthOf(lane, facts), lane) : 0;
  return (
    <>
      {plugins.map((plugin, row) => (
        <At key={plugin.name} spot={[left / 2 + 1, rowCenterOf(row, facts)]}>
          <Question
            {...{ plugin, facts }}
            width={left - 6}
            isBusy={row < countReachedPlugins(facts) && Math.ceil(time) === row + 1}
            isReached={time > row || progress('Result') + progress('Error') > 0}
            failed={row === broken ? progress('Error') : 0}
          />
        </At>
      ))}
      {columns.map((column) => (
        <At key={column.x} spot={[column.x, 0]}>
          <g data-node={column.lane.name}>
            <Candidate {...column} ruledOut={ruledOut(column.lane)} />
            <At opacity={1 - Math.max(ruledOut(column.lane), 2 * progress('Result'), progress('Error'))}>
              <g class="upcoming">
                <Wire way={EXIT_ARROW} hasArrow />
              </g>
              <At spot={[0, HEIGHT - 30]}>
                <UpcomingBox width={column.width - 3} height={MACHINE_HEIGHT} radius={7} />
                <Text size={20} tone="scheduler" isBold>
                  ?
                </Text>
              </At>
            </At>
            {plugins.map((plugin, row) => (
              <At key={plugin.name} spot={[0, rowCenterOf(row, facts)]}>
                <ChecklistBox {...column} {...{ facts, plugin }} shown={answerProgress(row, column.lane)} />
              </At>
            ))}
            {column.lane.result === 'passes' && <Survivor {...column} shown={progress('Result')} />}
          </g>
        </At>
      ))}
      <At spot={[left / 2, HEIGHT - 29]} scale={0.54}>
        <Tower tone="scheduler" awake={unscheduled ? 0 : 1} />
        <At spot={[0, -66]} opacity={unscheduled ? 0 : 1}>
          <PodCopy />
        </At>
      </At>
      <Text x={left / 2} y={HEIGHT - 10} tone="scheduler">
        scheduler
      </Text>
      <At spot={[Math.min(width - 114, Math.max(left + 104, called?.x ?? left)), ROWS_END + 20]}>
        <CallPill call={call} />
      </At>
      {unscheduled && (
        <At spot={[(left + right) / 2, HEIGHT - 30]} opacity={progress('Result')}>
          <UnscheduledPod pod={facts.pod} {...unscheduled} />
        </At>
      )}
      {!unscheduled && countNodes(facts, 'passes') === 0 && (
        <FailedEvent
          facts={facts}
          spot={[(left + right) / 2, HEIGHT - 3]}
          width={Math.min(380, right - left - 12)}
          written={progress('Result')}
          sourceOf={sourceOf}
        />
      )}
    </>
  );
}

const nameIn = ({ lane, width }: ChecklistColumn): string =>
  width < 44 ? lane.name.replace(/^node-/, '') : lane.name;

/** The node at the top of a column. */
function Candidate({ ruledOut, ...column }: ChecklistColumn & { ruledOut: number }): ComponentChildren {
  return (
    <>
      <Text y={12} tone={ruledOut > 0 ? 'bad' : 'quiet'} width={column.width + 2} isBold>
        {nameIn(column)}
      </Text>
      <At spot={[0, 48]} scale={Math.min(1, column.width / 66)}>
        <g data-tone="quiet" transform={facing([-19, -19, 0])}>
          <SmallNode />
          {column.lane.traits.isCordoned && <Cordon at={[-3, -3, 0]} width={44} depth={44} />}
        </g>
        <At spot={[0, -14]}>
          <PassOrFail isGood={false} shown={ruledOut} />
        </At>
      </At>
    </>
  );
}

/** Draws a node that passed all filters sliding below its column, to where the Score picture shows it. */
function Survivor({ shown, ...column }: ChecklistColumn & { shown: number }): ComponentChildren {
  const moved = eased(shown, 0, 0.8);
  return (
    <>
      <Wire way={EXIT_ARROW} tone="good" drawn={moved} hasArrow />
      <At spot={[0, mix(ROWS_END + 30, HEIGHT - 30, moved)]} opacity={moved}>
        <Part name={column.lane.name} padding={2}>
          <Machine name={nameIn(column)} width={column.width - 3} tone="good">
            {widthOf('passed') <= column.width - 3 ? 'passed' : 'OK'}
          </Machine>
        </Part>
      </At>
    </>
  );
}

/** Draws a Pod that the scheduler never looked at, with an arrow to the node that it names, if any. */
const UnscheduledPod = ({
  pod,
  nodeName,
  isNodeMissing,
}: UnscheduledFacts & { pod: string }): ComponentChildren => (
  <Part name="unscheduled" padding={4}>
    <At spot={[-92, 0]}>
      <Tag tone="kubectl" width={76}>
        {pod}
      </Tag>
    </At>
    <Wire
      way={[
        [-50, 0],
        [20, 0],
      ]}
      tone="quiet"
      isDashed={!nodeName}
      hasArrow
    />
    <Text x={-16} y={-14}>
      nodeName
    </Text>
    <At spot={[78, 0]}>
      {nodeName ? (
        <Machine name={nodeName} width={104} tone={isNodeMissing ? 'bad' : 'quiet'}>
          {isNodeMissing ? 'doesn’t exist' : undefined}
        </Machine>
      ) : (
        <Tag tone="bad">not set</Tag>
      )}
    </At>
  </Part>
);

interface QuestionProps {
  readonly plugin: FilterPluginFacts;
  readonly facts: Facts;
  readonly width: number;
  readonly isBusy: boolean;
  readonly isReached: boolean;
  readonly failed: number;
}

/** Draws a row's heading: what the plugin checks on each node, and its name once the row has been reached. */
function Question({ plugin, facts, width, isBusy, isReached, failed }: QuestionProps): ComponentChildren {
  const height = rowHeightOf(facts) - 3;
  const question = height > 30 && questionsOf(plugin, facts)[width > 100 ? 0 : 1];
  const textProps = { color: isBusy ? 'var(--paper)' : 'var(--accent)', width: width - 2 };
  return (
    <g data-plugin={plugin.name} data-tone={failed > 0.3 ? 'bad' : toneOf(plugin)}>
      <Box width={width} height={height} radius={6} fill={isBusy ? 'var(--accent)' : undefined} />
      {(isReached || !question) && (
        <Text {...textProps} y={question ? -8 : 0} lines={question ? 1 : 2} isBold>
          {shortNameOf(plugin)}
        </Text>
      )}
      {question && (
        <Text {...textProps} y={isReached ? 7 : 0}>
          {question}
        </Text>
      )}
      <At spot={[width / 2 - 8, -8]}>
        <PassOrFail isGood={false} shown={eased(failed, 0.6, 1)} />
      </At>
    </g>
  );
}

function questionsOf(
  { name }: FilterPluginFacts,
  { selects, requestMillis }: Facts,
): [wide?: string, narrow?: string] {
  if (name === 'NodeUnschedulable') return ['Open to new Pods?'];
  if (name === 'TaintToleration') return ['Open to this Pod?'];
  if (name === 'NodeAffinity')
    return selects ? [`${selects}?`, selects.replace(/^[^=]*=/, '')] : ['The right kind?'];
  if (name !== 'NodeResourcesFit') return [];
  const cpus = formatCpus(requestMillis);
  return requestMillis > 0 ? [`${cpus} left?`, cpus] : ['Is there room?'];
}
