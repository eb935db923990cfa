/**
 * Draws a scheduler comparison's metrics. Each row has both schedulers' averages and, if the values vary, a
 * dot for each day (round of the comparison).
 */

import { meanOf, type Side } from '@one-pod/simulator/workbench/comparison/figures.ts';
import { formatMetricNumber } from '@one-pod/simulator/workbench/comparison/metrics.ts';
import type { MetricRow } from '@one-pod/simulator/workbench/comparison/result.ts';
import type { ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { formatCount } from '../../../../../../explain/wording/format-count.ts';
import { rounded } from '../../../../shapes/projection.ts';
import type { Tone } from '../../../../shapes/tone.ts';
import { VIEW_SEPARATOR } from '../../../close-up.ts';
import { Box } from '../../../kit/basic-shapes.tsx';
import { PickContext, ViewButton } from '../../../kit/openable.tsx';
import { At } from '../../../kit/place.tsx';
import { Text } from '../../../kit/text.tsx';
import { type DayFacts, encodeDayView } from './facts.ts';
import { layOutFigures, PADDING, ROW_HEIGHT } from './figure-layout.ts';

const MARGIN = 7;
const MORE_WIDTH = 72;
const SWING = 11;
const SIDES = ['without', 'with'] as const;

const verdicts: Readonly<Record<MetricRow['verdict'], readonly [Tone, string]>> = {
  better: ['good', 'Better, by more than chance explains'],
  worse: ['bad', 'Worse, by more than chance explains'],
  rises: ['reader', 'Rises, by more than chance explains'],
  falls: ['reader', 'Falls, by more than chance explains'],
  same: ['quiet', 'No difference on any day'],
  'could be chance': ['quiet', 'Chance could explain this difference'],
  'fewer Pods': ['quiet', 'Lower, but fewer Pods got a node'],
  'not tested': ['quiet', 'This says nothing about your rule'],
};

/** Returns the color for a metric's verdict, and a sentence that explains it. */
export function describeVerdict({ verdict, hasHarm }: MetricRow): readonly [Tone, string] {
  if (!hasHarm || verdict === 'worse') return verdicts[verdict];
  return verdict === 'better'
    ? ['reader', 'Better in total, but worse for one of the apps']
    : ['bad', 'One of the apps only has this problem with your rule'];
}

export function FigureRows({
  day,
  width,
}: {
  readonly day: DayFacts;
  readonly width: number;
}): ComponentChildren {
  const pick = useContext(PickContext);
  const { rows, label, mean, height } = layOutFigures(day, width);
  const strip = (width - label) / 2 - mean - MARGIN;
  const pitch = (strip - 4) / day.plannedDays;
  const leftOf = (side: Side): number => (side === 'with' ? width - MARGIN - strip : MARGIN);
  const xOf = (side: Side, index: number): number => leftOf(side) + 2 + pitch * (index + 0.5);
  const sideOf = (row: MetricRow, side: Side): ComponentChildren => {
    const [least, most] = [Math.min(...row.with, ...row.without), Math.max(...row.with, ...row.without)];
    const yOf = (value: number): number =>
      most > least ? SWING * (0.5 - (value - least) / (most - least)) : 0;
    const [tone, tooltip] =
      side === 'with' ? describeVerdict(row) : (['quiet', 'The average of all days'] as const);
    const dots = row[side].map((value, index) => `M${rounded(xOf(side, index))} ${rounded(yOf(value))}h0`);
    return (
      <g key={side} data-tone={tone} data-days={dots.length}>
        {new Set(row[side]).size > 1 && (
          <>
            <At spot={[leftOf(side) + strip / 2, 0]}>
              <Box width={strip} height={ROW_HEIGHT - 2} radius={4} fill="var(--card)" />
            </At>
            <path
              d={dots.join('')}
              stroke="var(--accent)"
              stroke-width={rounded(Math.min(3, 0.9 * pitch))}
              stroke-linecap="round"
            />
          </>
        )}
        <At spot={[width / 2 + ((side === 'with' ? 1 : -1) * (label + mean)) / 2, 0]}>
          <title>{tooltip}</title>
          {tone !== 'quiet' && (
            <Box
              width={mean - 4}
              height={ROW_HEIGHT - 3}
              radius={6}
              stroke="var(--solid)"
              isDashed={tone === 'bad'}
            />
          )}
          <Text tone={tone} isBold>
            {formatMetricNumber(row, meanOf(row[side]))}
          </Text>
        </At>
      </g>
    );
  };
  const folded = day.series.length - rows.length;
  return (
    <>
      <Text x={width / 2} y={-ROW_HEIGHT / 2}>
        {`Averages of ${formatCount(day.figures.with.length, 'day')}`}
      </Text>
      {folded > 0 && (
        <At spot={[width - MARGIN - MORE_WIDTH / 2, -ROW_HEIGHT / 2]}>
          <ViewButton
            view={encodeDayView(day.number, day.resource, 'all')}
            label={`Show ${formatCount(folded, 'more metric')}`}
          >
            <Box width={MORE_WIDTH} height={2 * ROW_HEIGHT} fill="transparent" />
            <Box width={MORE_WIDTH} height={ROW_HEIGHT - 3} fill="var(--card)" />
            <Text color="var(--ink)" isBold>{`${folded} more ›`}</Text>
          </ViewButton>
        </At>
      )}
      {rows.map(({ row, index, lines, middle, height }) => (
        <At key={index} spot={[0, middle]}>
          <At spot={[width / 2, 0]}>
            <ViewButton view={encodeDayView(day.number, day.resource, index)} label={`Open ${row.name}`}>
              <Box width={label - 2} height={height - 2} fill="var(--card)" />
              <Text width={label - PADDING} lines={lines} color="var(--ink)">
                {row.name}
              </Text>
            </ViewButton>
          </At>
          {SIDES.map((side) => sideOf(row, side))}
        </At>
      ))}
      {day.plannedDays > 1 &&
        SIDES.map((side) =>
          day.figures[side].map((_, index) => (
            // biome-ignore lint/a11y/noStaticElementInteractions: The arrows at the top do the same for a keyboard.
            <rect
              key={`${side} ${index}`}
              data-day={index + 1}
              x={rounded(xOf(side, index) - pitch / 2)}
              width={rounded(pitch)}
              height={height}
              rx={2}
              fill="var(--ink)"
              fill-opacity={index + 1 === day.number ? 0.12 : 0}
              onClick={() => pick?.(VIEW_SEPARATOR + encodeDayView(index + 1, day.resource))}
            >
              <title>
                {[
                  `Day ${index + 1}`,
                  ...rows.map(({ row }) => `${row.name}: ${formatMetricNumber(row, row[side][index] ?? 0)}`),
                ].join('\n')}
              </title>
            </rect>
          )),
        )}
    </>
  );
}
