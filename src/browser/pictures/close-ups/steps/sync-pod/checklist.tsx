/**
 * Draws a checklist of what a Pod needs to start, with the kubelet's call and a duration bar for each item.
 */
import type { ComponentChildren } from 'preact';
import { between, mix } from '../../../clock/motion.ts';
import { memo } from '../../../shapes/memo.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { HEIGHT, NARROW, WIDE } from '../../close-up.ts';
import { PassOrFail } from '../../kit/basic-shapes.tsx';
import { Part } from '../../kit/part.tsx';
import { At, slot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { EDGE, Plate } from '../node/labels.tsx';
import { type Facts, needsOf } from './facts.ts';
import type { Need } from './needs.ts';
import { formatMillis } from './stops.tsx';

/** The duration of a full-length bar. If a phase takes longer, all bars are scaled down. */
const BAR_MILLIS = 350;

interface ChecklistProps {
  readonly facts: Facts;
  readonly needs: readonly Need[];
  /** The checklist opens with only a "?". This goes from 0 to 1 while its rows fade in. */
  readonly compared: number;
  /** How far the rows below the volumes have replaced their placeholder, "everything else", from 0 to 1. */
  readonly expanded: number;
  /** The drawing's size. The list is at the left of a wide, short drawing, and at the bottom of any other. */
  readonly width: number;
  readonly height: number;
}

/** The list's width when it's at the left, and its height when it's at the bottom. */
export const LIST_WIDTH = 186;
export const LIST_HEIGHT = 126;

export function Checklist({
  facts,
  needs,
  compared,
  expanded,
  width,
  height,
}: ChecklistProps): ComponentChildren {
  const isColumn = width === WIDE && height === HEIGHT;
  const indent = isColumn ? 0 : width - NARROW;
  const fullMillis = Math.max(BAR_MILLIS, ...facts.phases.map(({ millis }) => millis));
  const isPreview = needs.some(({ millisToCome }) => millisToCome > 0);
  const current = isPreview ? undefined : needs.findLast(({ called }) => called > 0);
  const listed = between(compared, 0.2, 0.8);
  const count = needsOf(facts).length;
  const yOf = (row: number): number => {
    if (!isColumn) return slot(row, count, 4, 116);
    return row === 0 ? 38 : 112 + ((row - 1) * 220) / (count - 1);
  };
  return (
    <At spot={[EDGE, isColumn ? EDGE : height - LIST_HEIGHT]}>
      <Plate
        width={isColumn ? LIST_WIDTH - EDGE : width - 2 * EDGE}
        height={isColumn ? mix(132, HEIGHT - 2 * EDGE, expanded) : LIST_HEIGHT - EDGE}
      />
      {width === WIDE && (
        <>
          <Text x={9} y={isColumn ? 16 : yOf(0)} anchor="start" tone="kubelet">
            {expanded > 0 ? 'The kubelet itself makes' : 'The Pod needs'}
          </Text>
          <At opacity={expanded}>
            <Text x={9} y={isColumn ? 90 : yOf(1)} anchor="start" tone="runtime">
              It asks containerd for
            </Text>
          </At>
        </>
      )}
      <At spot={[(isColumn ? LIST_WIDTH : width - EDGE) / 2 - 3, 66]} opacity={1 - between(compared, 0, 0.2)}>
        <Text color="var(--ink)" size={24} isBold>
          ?
        </Text>
      </At>
      <At spot={[indent, yOf(1)]} opacity={needs.length > 1 ? listed - expanded : 0}>
        <circle cx="16" r="7.5" class="upcoming" />
        <Text x={30} anchor="start" isBold>
          everything else
        </Text>
      </At>
      {needs.map((need, row) => (
        <At key={need.name} spot={[indent, yOf(row)]} opacity={need.name === 'volumes' ? listed : expanded}>
          {need === current && (
            <rect
              data-tone={need.tone}
              x="3"
              y={isColumn ? -11 : -10}
              width={isColumn ? 174 : 342}
              height={isColumn ? 46 : 20}
              rx="5"
              fill="var(--wash)"
            />
          )}
          <Part name={need.name}>
            <Row need={need} isColumn={isColumn} fullMillis={fullMillis} />
          </Part>
        </At>
      ))}
    </At>
  );
}

interface RowProps {
  readonly need: Need;
  readonly isColumn: boolean;
  /** The duration that a full-length bar represents. */
  readonly fullMillis: number;
}

const Row = memo<RowProps>(({ need, isColumn, fullMillis }) => {
  const { title, call, tone, millis, millisToCome, isFailed } = need;
  const lengthOf = (span: number): number => rounded(((isColumn ? 140 : 48) * span) / fullMillis);
  return (
    <g data-tone={tone}>
      <At spot={[16, 0]} scale={0.75}>
        <circle r="10" class="upcoming" />
        <PassOrFail isGood={!isFailed} shown={isFailed ? need.answered : need.made} />
      </At>
      <Text x={30} anchor="start" tone={tone} width={94} isBold>
        {title}
      </Text>
      <Text x={isColumn ? 30 : 124} y={isColumn ? 16 : 0} anchor="start">
        {call}
      </Text>
      {need.called + millisToCome > 0 && !need.isIdle && (
        <>
          <Text x={isColumn ? 172 : 341} anchor="end" tone={millisToCome > 0 ? undefined : tone}>
            {isFailed
              ? need.failure
              : `${millisToCome > 0 ? '+' : ''}${formatMillis(Math.round(millis + millisToCome))}`}
          </Text>
          <At spot={isColumn ? [30, 27] : [234, -3]}>
            <rect
              width={lengthOf(millis + millisToCome)}
              height="5"
              rx="2"
              fill="none"
              stroke="var(--solid)"
            />
            <rect width={lengthOf(millis)} height="5" rx="2" fill="var(--solid)" />
          </At>
        </>
      )}
    </g>
  );
});
