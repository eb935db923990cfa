/** Draws a large cluster's nodes as tiles, grouped by zone. Each tile fills up with its Pods' requests. */

import { type Side, ZONE_LABEL } from '@one-pod/simulator/workbench/comparison/figures.ts';
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../../explain/wording/format-count.ts';
import { rounded } from '../../../../shapes/projection.ts';
import { Text, widthOf } from '../../../kit/text.tsx';
import { formatResourceName, type NodeColumn, shortenNames } from './columns.ts';
import { type DayFacts, unscheduledLabels } from './facts.ts';
import type { LabelCounts } from './labels.ts';

export interface SideProps {
  readonly day: DayFacts;
  readonly side: Side;
  readonly width: number;
  readonly top: number;
  readonly bottom: number;
  /** The progress of the Pods' arrival, from 0 to 1. */
  readonly arrived: number;
}

const PADDING = 8;
const FOOTER = 22;
const ZONE_GAP = 5;
const PITCH_MAX = 40;
/** The most groups of tiles that can be shown before their names overlap. */
const ZONES_MAX = 6;

/** Finds a node label to group by instead of the zone: one with few values that the reader's plugin reads. */
export const findGroupingLabel = ({ labels }: Pick<DayFacts, 'labels'>): LabelCounts | undefined =>
  labels.find(({ label, values }) => label !== ZONE_LABEL && values.length > 1 && values.length <= ZONES_MAX);

export function Tiles({ day, side, width, top, bottom, arrived }: SideProps): ComponentChildren {
  const { columns, resource } = day;
  const label = findGroupingLabel(day);
  const rowOf = ({ zone, node }: NodeColumn): string => label?.ofNodes[node] ?? zone;
  const all = label?.values.map(({ name }) => name) ?? [...new Set(columns.map(rowOf))];
  const zones = all.length > ZONES_MAX ? [''] : all;
  const groups = zones.map((zone) =>
    columns.filter((column) => zones.length === 1 || rowOf(column) === zone),
  );
  const names = label ? zones : zones.length > 1 ? shortenNames(zones) : [''];
  const left =
    PADDING +
    Math.min(label ? width / 3 : 44, Math.max(...names.map((name) => (name ? widthOf(name) + 6 : 0))));
  const [room, height] = [width - left - PADDING, bottom - top - FOOTER - ZONE_GAP * zones.length];
  const rowsOf = (group: readonly NodeColumn[], pitch: number): number =>
    Math.ceil(group.length / Math.floor(room / pitch));
  // Each zone gets one row, unless that would make the tiles small.
  const inOneRow = Math.floor(room / Math.max(...groups.map(({ length }) => length)));
  let pitch = Math.min(PITCH_MAX, inOneRow >= PITCH_MAX / 2 ? inOneRow : PITCH_MAX);
  while (pitch > 4 && groups.reduce((rows, group) => rows + rowsOf(group, pitch), 0) * pitch > height)
    pitch--;
  const [perRow, size] = [Math.floor(room / pitch), pitch - Math.max(1.5, pitch / 8)];
  const tile = (column: NodeColumn, x: number, y: number): ComponentChildren => {
    const { amount = 0, pods = 0 } = day.loads[side][column.node] ?? {};
    const share = Math.min(1, amount / (column.capacity || Number.POSITIVE_INFINITY));
    const filled = arrived * Math.max(1.5, share * size);
    const box = { x: rounded(x), width: rounded(size), rx: rounded(size / 10) };
    const load =
      pods > 0
        ? `${formatCount(pods, 'Pod')}, ${Math.round(100 * share)}% of its ${formatResourceName(resource)}`
        : 'empty';
    return (
      <g key={column.name} data-node={pods > 0 ? 'used' : 'empty'}>
        <title>{`${[column.name, ...column.values].join(', ')}: ${load}`}</title>
        {pods > 0 ? (
          <>
            <rect {...box} y={rounded(y)} height={rounded(size)} fill="var(--tint)" />
            <rect {...box} y={rounded(y + size - filled)} height={rounded(filled)} fill="var(--solid)" />
          </>
        ) : (
          <rect
            {...box}
            y={rounded(y)}
            height={rounded(size)}
            fill="transparent"
            stroke="var(--ink-soft)"
            stroke-dasharray="2 2"
          />
        )}
      </g>
    );
  };
  let next = top;
  return (
    <g data-tone="scheduler">
      {groups.map((group, at) => {
        const y = next;
        next += rowsOf(group, pitch) * pitch + ZONE_GAP;
        return (
          <g key={at}>
            <Text x={PADDING} y={y + size / 2} anchor="start" width={left - PADDING}>
              {names[at] ?? ''}
            </Text>
            {group.map((column, index) =>
              tile(column, left + pitch * (index % perRow), y + pitch * Math.floor(index / perRow)),
            )}
          </g>
        );
      })}
      {arrived === 1 && <Footer day={day} side={side} width={width} y={bottom - FOOTER / 2 - 2} />}
    </g>
  );
}

function Footer({
  day,
  side,
  width,
  y,
}: Pick<SideProps, 'day' | 'side' | 'width'> & { y: number }): ComponentChildren {
  const { emptyNodes = 0, pending = 0, waiting = 0 } = day.figures[side][day.number - 1] ?? {};
  return (
    <>
      {emptyNodes > 0 && <Text x={PADDING} y={y} anchor="start">{`${emptyNodes} empty`}</Text>}
      {pending + waiting > 0 && (
        <Text x={width - PADDING} y={y} anchor="end" tone={pending > 0 ? 'bad' : 'quiet'} isBold>
          {pending > 0
            ? `${pending} ${unscheduledLabels.pending}`
            : `${waiting} ${unscheduledLabels.waiting}`}
        </Text>
      )}
    </>
  );
}
