/**
 * Draws a scheduler comparison: a strip of all days (rounds), and the nodes on the selected day with and
 * without the reader's plugin. Until the plugin moves a Pod, buttons for examples replace its chart.
 */

import { formatList } from '@one-pod/simulator/display/listed.ts';
import type { Side } from '@one-pod/simulator/workbench/comparison/figures.ts';
import { shortName } from '@one-pod/simulator/workbench/comparison/short-name.ts';
import type { ComponentChildren, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { unbroken } from '../../../base/dom/unbroken.tsx';
import { useSize } from '../../../base/dom/use-size.ts';
import type { Clock } from '../../../pictures/clock/clock.ts';
import { arrival } from '../../../pictures/clock/motion.ts';
import { VIEW_SEPARATOR } from '../../../pictures/close-ups/close-up.ts';
import { colorOfApp, NodesAndPods } from '../../../pictures/close-ups/steps/scheduling/day/cluster-side.tsx';
import { COLUMNS_MAX, formatResourceName } from '../../../pictures/close-ups/steps/scheduling/day/columns.ts';
import { type DayFacts, encodeDayView } from '../../../pictures/close-ups/steps/scheduling/day/facts.ts';
import { FigurePanel } from '../../../pictures/close-ups/steps/scheduling/day/figure-panel.tsx';
import {
  type ExtensionPoint,
  explainNoMoves,
} from '../../../pictures/close-ups/steps/scheduling/day/stops.tsx';
import { findGroupingLabel } from '../../../pictures/close-ups/steps/scheduling/day/tiles.tsx';
import { ByLabel } from './by-label.tsx';
import type { DaysProps } from './days-finding.tsx';
import { DayStrip } from './strip.tsx';

interface Props extends DaysProps {
  readonly point: ExtensionPoint;
  readonly clock: Clock;
  readonly starters: ComponentChildren;
  /** Adds an example metric to the program. Undefined unless the program has an empty `figures` object. */
  readonly onAddFigure: (() => void) | undefined;
}

export function DaysPicture(props: Props): VNode {
  const { day, report, pick, point, clock, starters, onAddFigure } = props;
  const closeFigures = (): void => {
    document.querySelector<HTMLElement>('.finding .all-figures, .result-options summary')?.focus();
    pick?.(VIEW_SEPARATOR + encodeDayView(report.picked, day.resource));
  };
  if (day.unfolded)
    return (
      <FigurePanel day={day} onClose={closeFigures}>
        {onAddFigure && (
          <button type="button" class="tool" onClick={onAddFigure}>
            Add your own metric
          </button>
        )}
      </FigurePanel>
    );
  const isUnmoved = day.outcome === 'unmoved';
  return (
    <div class="days">
      <DayStrip day={day} report={report} pick={pick} />
      <p class="day-caption">
        <b>Day {day.number}</b>
        {report.caption[0]} <small>{unbroken(report.caption[1])}</small>
      </p>
      <div class="day-charts">
        <div>
          <h3>Default scheduler</h3>
          {/* If no Pod moved, both sides are equal. Draw `with`, because only its Pods are clickable. */}
          <Chart day={day} side={isUnmoved ? 'with' : 'without'} clock={clock} />
        </div>
        <div class={isUnmoved ? 'yours unmoved' : 'yours'}>
          <h3>With {report.rule}</h3>
          {isUnmoved ? (
            <div class="invitation">
              <p>{explainNoMoves(day, point).join('\n')}</p>
              {starters}
            </div>
          ) : (
            <Chart day={day} side="with" clock={clock} />
          )}
        </div>
      </div>
      {report.isEdited && <ByLabel day={day} />}
      {report.rejections && <p class="day-rejections">{report.rejections}</p>}
      <Legend day={day} />
    </div>
  );
}

/** A chart's size on a typical laptop. It's used until the chart can be measured, such as at build time. */
const DEFAULT_SIZE = { width: 322, height: 310 };

function Chart({ day, side, clock }: { day: DayFacts; side: Side; clock: Clock }): VNode {
  const box = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(box) ?? DEFAULT_SIZE;
  return (
    <div ref={box} class="day-chart">
      {/* biome-ignore lint/a11y/useSemanticElements: SVG has no fieldset. */}
      <svg
        viewBox={`0 0 ${width} ${height}`}
        role="group"
        aria-label="Nodes and their Pods"
        data-tone="quiet"
      >
        <NodesAndPods
          day={day}
          side={side}
          width={width}
          top={8}
          bottom={height}
          arrived={arrival(clock.time.value, 1)}
        />
      </svg>
    </div>
  );
}

function Legend({ day }: Pick<Props, 'day'>): VNode {
  const { apps, columns, resource, blocks, outcome, chartLabels } = day;
  const labels = formatList([
    ...(columns.some(({ price }) => price) ? ['price per day'] : []),
    ...chartLabels.map((label) => shortName(label, chartLabels)),
  ]);
  const rows = findGroupingLabel(day)?.label;
  return (
    <div class="day-legend">
      <ul translate={false}>
        {apps.map((app, index) => (
          <li key={app} style={{ '--app': colorOfApp(index) }}>
            {shortName(app, apps)}
          </li>
        ))}
      </ul>
      <p>
        {columns.length > COLUMNS_MAX
          ? `Each tile is a node, filled by the ${formatResourceName(resource)} that its Pods request.${rows ? ` They’re grouped by ${rows}.` : ''}`
          : `Each bar is a node’s ${formatResourceName(resource)}${labels && `, with its ${labels} on top`}.`}{' '}
        {blocks.with.some(({ pod }) => pod) && (
          <span class="needs-script">
            Select a Pod{outcome === 'unmoved' ? '' : ' on the right'} to see why it went there.
          </span>
        )}
      </p>
    </div>
  );
}
