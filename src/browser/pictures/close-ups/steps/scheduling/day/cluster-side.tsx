/**
 * Draws one scheduler's result on a busy day (one round of a comparison of two schedulers). Each node is a
 * column as tall as its capacity, and Pods fall into it as blocks.
 */

import type { ComponentChildren } from 'preact';
import { between, mix } from '../../../../clock/motion.ts';
import { Box } from '../../../kit/basic-shapes.tsx';
import { Openable } from '../../../kit/openable.tsx';
import { At } from '../../../kit/place.tsx';
import { Text, widthOf } from '../../../kit/text.tsx';
import { COLUMNS_MAX, type NodeColumn, shortenNames, sum } from './columns.ts';
import { type ChartBlock, unscheduledLabels } from './facts.ts';
import { type SideProps, Tiles } from './tiles.tsx';

const TOP = 28;
const PADDING = 3;
/** The fraction of the animation that one Pod's fall takes. */
const FALLING = 0.2;
/** The apps' colors. They differ in lightness, and avoid amber, red and green, which have other meanings. */
const APP_COLORS = ['#a98af0', '#1fa99c', '#86b4fb', '#f6a8d5', '#c9a88f', '#8fdde8', '#5f86d8', '#c673b4'];
const OTHER_APPS = '#b4bac6';

/** The minimum width at which Pods without a node get two columns, with their label below. */
const TWO_LANES_MIN_WIDTH = 280;

export const colorOfApp = (app: number): string => APP_COLORS[app] ?? OTHER_APPS;

export const PodBlock = ({
  app,
  ...size
}: {
  app: number;
  width: number;
  height: number;
}): ComponentChildren => <Box {...size} radius={2.5} fill={colorOfApp(app)} />;

interface Layout {
  readonly pitch: number;
  readonly ceiling: number;
  readonly floor: number;
  /** The drawn height of one unit of the charted resource, such as a millicore or a byte. */
  readonly scale: number;
  readonly zones: readonly string[];
  /** The height of the nodes' names if they have to be rotated to fit, and otherwise 0. */
  readonly turned: number;
  /**
   * Returns the text lines above a node. Label values are truncated, but prices only appear if they all fit.
   */
  notesOf(column: NodeColumn): string[];
  /** How many columns the Pods without a node have. */
  readonly lanes: number;
  xOf(column: ChartBlock['column']): number;
}

/**
 * Truncates text to a column's width, with no room for an ellipsis. The full value is below the chart, and in
 * the node's tooltip.
 */
function truncate(value: string, width: number): string {
  return value.length > 1 && widthOf(value) > width + 3 ? truncate(value.slice(0, -1), width) : value;
}

function computeLayout({ day: { columns }, width, top, bottom }: SideProps): Layout {
  const lanes = width >= TWO_LANES_MIN_WIDTH ? 2 : 1;
  const zones = [...new Set(columns.map(({ zone }) => zone))];
  const gap = columns.length > 8 ? 1 : width / 50;
  const pitch = (width - 2 * PADDING - gap * zones.length) / (columns.length + lanes);
  const longest = Math.max(...columns.map(({ shortName }) => widthOf(shortName)));
  const turned = longest > pitch - 1 ? Math.min(52, longest) : 0;
  const hasPrices = columns.every(({ price = '' }) => widthOf(price) <= pitch + 1);
  const notesOf = ({ values, price }: NodeColumn): string[] => [
    ...values.map((value) => truncate(value, pitch)),
    ...(hasPrices && price ? [price] : []),
  ];
  const ceiling = top + 13 * Math.max(...columns.map((column) => notesOf(column).length));
  const floor = bottom - 27 - Math.max(12, turned);
  const scale = (floor - ceiling) / Math.max(1, ...columns.map(({ capacity }) => capacity));
  // Pods without a node have the column after the nodes.
  const xOf: Layout['xOf'] = (column) =>
    typeof column === 'number'
      ? PADDING + pitch * (column + 0.5) + gap * zones.indexOf(columns[column]?.zone ?? '')
      : width - PADDING - (lanes * pitch) / 2;
  return { pitch, ceiling, floor, scale, zones, turned, notesOf, lanes, xOf };
}

export function ClusterSide(props: Omit<SideProps, 'top'>): ComponentChildren {
  const { day, side, width, bottom } = props;
  const isYours = side === 'with';
  return (
    <g data-side={side} data-tone="quiet">
      <At spot={[width / 2, (TOP + bottom) / 2]}>
        <Box
          tone="reader"
          width={width}
          height={bottom - TOP}
          fill="var(--card)"
          stroke={isYours ? 'var(--solid)' : undefined}
        />
      </At>
      <Text x={width / 2} y={TOP + 13} tone={isYours ? 'reader' : undefined} isBold>
        {isYours ? `With ${day.ruleName}` : 'Without'}
      </Text>
      <NodesAndPods {...props} top={TOP + 28} />
    </g>
  );
}

export function NodesAndPods(props: SideProps): ComponentChildren {
  if (props.day.columns.length > COLUMNS_MAX) return <Tiles {...props} />;
  const layout = computeLayout(props);
  return (
    <>
      <Nodes {...props} {...layout} />
      <Pods {...props} {...layout} />
    </>
  );
}

function Nodes({
  day: { columns, loads },
  side,
  bottom,
  pitch,
  floor,
  scale,
  zones,
  turned,
  notesOf,
  lanes,
  xOf,
}: SideProps & Layout): ComponentChildren {
  const notes = columns.map(notesOf);
  const spans = zones.map((zone) => columns.flatMap((column, at) => (column.zone === zone ? xOf(at) : [])));
  const zoneNames = spans.every((xs, at) => widthOf(zones[at] ?? '') <= xs.length * pitch)
    ? zones
    : shortenNames(zones);
  return (
    <>
      {columns.map(({ name, shortName, capacity, values, price, node }, at) => (
        <At key={at} spot={[xOf(at), floor]}>
          <title data-column={name}>
            {[name, ...values, ...(price ? [`${price} a day`] : [])].join(', ')}
          </title>
          <At spot={[0, (-scale * capacity) / 2]}>
            <Box
              width={pitch - 2}
              height={scale * capacity + 3}
              radius={4}
              fill={loads[side][node]?.pods ? 'var(--wash)' : 'transparent'}
              isDashed={!loads[side][node]?.pods}
              stroke="var(--mid)"
            />
          </At>
          {notes[at]?.map((note, line) => (
            <Text key={line} y={-scale * capacity - 10 - 13 * line}>
              {note}
            </Text>
          ))}
          <At spot={[0, turned ? 5 : 11]} turn={turned ? -90 : 0}>
            <Text
              color="var(--ink)"
              anchor={turned ? 'end' : 'middle'}
              width={turned || pitch}
              isBold={!turned}
            >
              {shortName}
            </Text>
          </At>
        </At>
      ))}
      {spans.map((xs, at) => (
        <At key={at} spot={[sum(xs) / xs.length, bottom - 19]}>
          {lanes === 1 && <Box width={xs.length * pitch - 3} height={1.5} fill="var(--mid)" />}
          <Text y={9} width={xs.length * pitch + 3}>
            {zoneNames[at] ?? ''}
          </Text>
        </At>
      ))}
    </>
  );
}

function Pods(props: SideProps & Layout): ComponentChildren {
  const { day, side, top, arrived, pitch, ceiling, floor, scale, lanes, xOf } = props;
  const blocks = day.blocks[side];
  const unplaced = blocks.filter(({ column }) => typeof column !== 'number');
  const used = Math.min(lanes, unplaced.length);
  const laneXs = Array.from({ length: used }, (_, lane) => xOf('pending') + pitch * (lane - (used - 1) / 2));
  const tallest = Math.max(
    0,
    ...laneXs.map((_, lane) => sum(unplaced.map(({ amount }, at) => (at % used === lane ? amount : 0)))),
  );
  const unplacedScale = Math.min(scale, Math.max(10, floor - top - (lanes > 1 ? 0 : 64)) / tallest);
  const first = blocks.find(({ pod, amount }) => pod && amount > 0);
  const stacks = new Map<number, number>();
  const drawn = blocks.map((block, index) => {
    const { pod, title, app, amount, column } = block;
    const start = ((1 - FALLING) * index) / blocks.length;
    const fallen = between(arrived, start, start + FALLING);
    if (fallen === 0) return null;
    const x = typeof column === 'number' ? xOf(column) : (laneXs[unplaced.indexOf(block) % used] ?? 0);
    const height = amount * (typeof column === 'number' ? scale : unplacedScale);
    const below = stacks.get(x) ?? 0;
    stacks.set(x, below + height);
    if (amount === 0) return null;
    const name = day.apps[app] ?? '';
    const shape = (
      <At
        key={index}
        spot={[x, mix(ceiling - 10 + height, floor - below, fallen ** 2) - height / 2]}
        opacity={4 * fallen}
      >
        {!pod && <title>{title}</title>}
        <PodBlock app={app} width={pitch - 3 - 2 * lanes} height={Math.max(1, height - lanes)} />
        {height > 16 && widthOf(name, { isCode: true }) < pitch - 4 * lanes && (
          <Text y={-1} color="#1b2030" isCode>
            {name}
          </Text>
        )}
      </At>
    );
    if (!pod) return shape;
    return (
      <Openable key={pod} subject={pod} isFirst={block === first} label={title}>
        {shape}
      </Openable>
    );
  });
  const height = Math.max(-1, ...laneXs.map((x) => stacks.get(x) ?? -1));
  const state = unplaced.some(({ column }) => column === 'pending') ? 'pending' : 'waiting';
  const tone = state === 'pending' ? 'bad' : 'quiet';
  return (
    <>
      {height >= 0 && (
        <At spot={[xOf(state), floor - height / 2]}>
          <Box
            tone={tone}
            width={used * pitch - 1}
            height={height + 4}
            radius={4}
            stroke="var(--solid)"
            isDashed
          />
          <At spot={[0, lanes > 1 ? height / 2 + 11 : -height / 2 - 7]} turn={lanes > 1 ? 0 : -90}>
            <Text tone={tone} anchor={lanes > 1 ? 'middle' : 'start'}>
              {unscheduledLabels[state]}
            </Text>
          </At>
        </At>
      )}
      {drawn}
    </>
  );
}
