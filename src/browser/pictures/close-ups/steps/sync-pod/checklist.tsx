/** The kubelet's list: each thing that the Pod needs, the call that makes it, and how long that takes. */
import type { ComponentChildren } from 'preact';
import { memo } from '../../../shapes/memo.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { HEIGHT, NARROW } from '../../close-up.ts';
import { At, slot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { PassOrFail } from '../../kit/things.tsx';
import { EDGE, Plate } from '../node/labels.tsx';
import { type Facts, needsOf, waitOf } from './facts.ts';
import type { Need } from './needs.ts';
import { timeOf } from './stops.tsx';

/** The bars keep their scale unless one takes longer than this. */
const BAR_MILLIS = 350;

interface ChecklistProps {
  readonly facts: Facts;
  readonly needs: readonly Need[];
  /** A wide drawing has the list at its left, and a narrow one at its bottom. */
  readonly isWide: boolean;
}

export function Checklist({ facts, needs, isWide }: ChecklistProps): ComponentChildren {
  const fullMillis = Math.max(BAR_MILLIS, ...facts.phases.map(({ millis }) => millis));
  const current = needs.findLast(({ called }) => called > 0);
  const count = needsOf(facts).length;
  const yOf = (row: number): number => {
    if (!isWide) return slot(row, count, 4, 116);
    return row === 0 ? 38 : 112 + ((row - 1) * 220) / (count - 1);
  };
  return (
    <At spot={[EDGE, isWide ? EDGE : 214]}>
      <Plate width={isWide ? 180 : NARROW - 2 * EDGE} height={isWide ? HEIGHT - 2 * EDGE : 120} />
      {isWide && (
        <>
          <Text x={9} y={16} anchor="start" tone="kubelet">
            The kubelet itself makes
          </Text>
          <Text x={9} y={90} anchor="start" tone="runtime">
            {needs[0]?.isFailed ? 'Not asked for yet' : 'It asks containerd for'}
          </Text>
        </>
      )}
      {needs.map((need, row) => (
        <At key={need.name} spot={[0, yOf(row)]}>
          {need === current && (
            <rect
              data-tone={need.tone}
              x="3"
              y={isWide ? -11 : -10}
              width={isWide ? 174 : 342}
              height={isWide ? 46 : 20}
              rx="5"
              fill="var(--wash)"
            />
          )}
          <Row
            need={need}
            isWide={isWide}
            fullMillis={fullMillis}
            busyMillis={(row === 0 && waitOf(facts)?.mounted) || fullMillis}
          />
        </At>
      ))}
    </At>
  );
}

interface RowProps {
  readonly need: Need;
  readonly isWide: boolean;
  /** The time of a bar that takes all the room. */
  readonly fullMillis: number;
  /** The bar is hollow after this time, because the work is done and the kubelet only waits. */
  readonly busyMillis: number;
}

const Row = memo<RowProps>(({ need, isWide, fullMillis, busyMillis }) => {
  const { title, call, tone, millis, isFailed } = need;
  const lengthOf = (span: number): number => rounded(((isWide ? 140 : 56) * span) / fullMillis);
  return (
    <g data-tone={tone}>
      <At spot={[16, 0]} scale={0.75}>
        <circle r="10" class="upcoming" />
        <PassOrFail isGood={!isFailed} shown={isFailed ? need.answered : need.made} />
      </At>
      <Text x={30} anchor="start" tone={tone} width={94} isBold>
        {title}
      </Text>
      <Text x={isWide ? 30 : 124} y={isWide ? 16 : 0} anchor="start">
        {call}
      </Text>
      {need.called > 0 && !need.isIdle && (
        <>
          <Text x={isWide ? 172 : 341} anchor="end" tone={tone}>
            {isFailed ? need.failure : timeOf(Math.round(millis))}
          </Text>
          <At spot={isWide ? [30, 27] : [234, -3]}>
            <rect width={lengthOf(millis)} height="5" rx="2" fill="none" stroke="var(--solid)" />
            <rect width={lengthOf(Math.min(millis, busyMillis))} height="5" rx="2" fill="var(--solid)" />
          </At>
        </>
      )}
    </g>
  );
});
