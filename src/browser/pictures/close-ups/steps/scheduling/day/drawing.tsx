/**
 * Draws a busy day (one round of a scheduler comparison): the cluster without and with the reader's plugin or
 * configuration, above the metrics of all days.
 */

import { shortName } from '@one-pod/simulator/workbench/comparison/short-name.ts';
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { type DrawingProps, HEIGHT, WIDE } from '../../../close-up.ts';
import { Box, ErrorBox } from '../../../kit/basic-shapes.tsx';
import { ViewButton } from '../../../kit/openable.tsx';
import { At } from '../../../kit/place.tsx';
import { Text, truncateToWidth, widthOf } from '../../../kit/text.tsx';
import { ClusterSide, PodBlock } from './cluster-side.tsx';
import { formatResourceName } from './columns.ts';
import { type DayFacts, encodeDayView } from './facts.ts';
import { layOutFigures, ROW_HEIGHT } from './figure-layout.ts';
import { FigureRows } from './figure-rows.tsx';

const MARGIN = 5;
const HEADER = 14;

export function DayDrawing({ facts: day, progress, width }: DrawingProps<DayFacts>): ComponentChildren {
  const half = (width - 3 * MARGIN) / 2;
  const { height } = useMemo(() => layOutFigures(day, width), [day, width]);
  const bottom = HEIGHT - 4 - ROW_HEIGHT - height;
  const figures = useMemo(() => <FigureRows day={day} width={width} />, [day, width]);
  return (
    <>
      <Header day={day} width={width} />
      {(['without', 'with'] as const).map((side, index) => (
        <At key={side} spot={[MARGIN + index * (half + MARGIN), 0]}>
          <ClusterSide day={day} side={side} width={half} bottom={bottom} arrived={progress('Pods')} />
        </At>
      ))}
      {day.error ? (
        <At spot={[width / 2, HEIGHT - MARGIN]} opacity={progress('Totals')}>
          <ErrorBox width={width - 2 * MARGIN}>{day.error}</ErrorBox>
        </At>
      ) : (
        <At spot={[0, bottom + 2 + ROW_HEIGHT]} opacity={8 * progress('Pods')}>
          {figures}
        </At>
      )}
    </>
  );
}

/** Draws the legend of the apps' colors, and the buttons that pick the resource and the day. */
function Header({ day, width }: { readonly day: DayFacts; readonly width: number }): ComponentChildren {
  const { number, resource, resources } = day;
  const days = day.figures.with.length;
  const dayWidth = width === WIDE ? 88 : 48;
  const dayX = width - MARGIN - 26 - dayWidth / 2;
  const resourceX = dayX - dayWidth / 2 - 60;
  const nextResource = resources[(resources.indexOf(resource) + 1) % resources.length] ?? resource;
  const button = (x: number, size: number, text: string, label: string, view: string): ComponentChildren => (
    <At spot={[x, HEADER]}>
      <ViewButton view={view} label={label}>
        {/* An invisible box enlarges the touch target. */}
        <Box width={Math.max(size, 34)} height={2 * HEADER} fill="transparent" />
        <Box width={size} height={22} fill="var(--card)" />
        <Text width={size} color="var(--ink)">
          {text}
        </Text>
      </ViewButton>
    </At>
  );
  let right = 10;
  return (
    <>
      {day.apps.map((app, index) => {
        const [name, left] = [truncateToWidth(shortName(app, day.apps), 80), right];
        right += widthOf(name) + 22;
        return (
          right < resourceX - 22 && (
            <At key={app} spot={[left + 5, HEADER]}>
              <PodBlock app={index} width={10} height={10} />
              <Text x={8} anchor="start">
                {name}
              </Text>
            </At>
          )
        );
      })}
      {button(
        resourceX,
        62,
        formatResourceName(resource),
        `Draw ${formatResourceName(nextResource)}`,
        encodeDayView(number, nextResource),
      )}
      {button(dayX - dayWidth / 2 - 12, 24, '‹', 'Previous day', encodeDayView(number - 1 || days, resource))}
      <Text x={dayX} y={HEADER} color="var(--ink)" isBold>
        {width === WIDE ? `Day ${number} of ${days}` : `Day ${number}`}
      </Text>
      {button(dayX + dayWidth / 2 + 12, 24, '›', 'Next day', encodeDayView((number % days) + 1, resource))}
    </>
  );
}
