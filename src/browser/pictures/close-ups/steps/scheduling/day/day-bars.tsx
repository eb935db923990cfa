/**
 * Draws one scheduler's values for a metric, with a bar for each day (round) of the comparison. Both
 * schedulers' charts use the same scale.
 */

import type { Side } from '@one-pod/simulator/workbench/comparison/figures.ts';
import type { MetricRow } from '@one-pod/simulator/workbench/comparison/result.ts';
import type { VNode } from 'preact';
import { rounded } from '../../../../shapes/projection.ts';

const HEIGHT = 20;

export function DayBars({ row, side, days }: { row: MetricRow; side: Side; days: number }): VNode {
  const least = Math.min(0, ...row.with, ...row.without);
  const range = Math.max(...row.with, ...row.without) - least || 1;
  const bars = row[side].map(
    (value, day) => `M${day + 0.5} ${HEIGHT}v-${rounded(1 + ((HEIGHT - 1) * (value - least)) / range)}`,
  );
  return (
    <svg class="day-bars" viewBox={`0 0 ${days} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
      <path
        d={bars.join('')}
        stroke={side === 'with' ? 'var(--amber-line)' : 'var(--rule-strong)'}
        stroke-width={0.7}
      />
    </svg>
  );
}
