/**
 * Draws the main metric for each day (round) of a scheduler comparison. An invisible slider on top selects
 * the day.
 */

import type { Side } from '@one-pod/simulator/workbench/comparison/figures.ts';
import { Fragment, type VNode } from 'preact';
import { useState } from 'preact/hooks';
import { VIEW_SEPARATOR } from '../../../pictures/close-ups/close-up.ts';
import { DayBars } from '../../../pictures/close-ups/steps/scheduling/day/day-bars.tsx';
import { encodeDayView } from '../../../pictures/close-ups/steps/scheduling/day/facts.ts';
import type { DaysProps } from './days-finding.tsx';

export function DayStrip({ day, report, pick }: DaysProps): VNode {
  const { measure, rule, caption } = report;
  // Remember the requested day, so that the slider doesn't jump back while its result is being computed.
  const [wanted, setWanted] = useState({ day, number: day.number });
  const number = wanted.day === day ? wanted.number : day.number;
  const sides: Side[] = day.outcome === 'unmoved' ? ['without'] : ['without', 'with'];
  const isCaused = (pods: number, at: number): boolean => pods > 0 && measure.without[at] === 0;
  const choose = (next: number): void => {
    setWanted({ day, number: Math.min(next, measure.with.length) });
    pick?.(VIEW_SEPARATOR + encodeDayView(next, day.resource));
  };
  return (
    <div
      class="day-strip"
      data-days={measure.with.length}
      style={{ '--days': day.plannedDays, '--day': number }}
    >
      <p>
        <span class="needs-script">Select a day.</span>
        {measure.countsDays ? (
          <span>
            <span class="missed">A Pod got no node</span>{' '}
            {measure.with.some(isCaused) && (
              <span class="missed" data-caused>
                only with {rule}
              </span>
            )}
          </span>
        ) : (
          <span>Bars: {measure.name}</span>
        )}
      </p>
      {sides.map((side) => (
        <Fragment key={side}>
          <b data-side={side}>{side === 'with' ? `With ${rule}` : 'Default scheduler'}</b>
          {measure.countsDays ? (
            <div class="day-marks">
              {measure[side].map((pods, at) => (
                <i
                  key={at}
                  class={pods > 0 ? 'missed' : undefined}
                  data-caused={isCaused(pods, at) || undefined}
                />
              ))}
            </div>
          ) : (
            <DayBars row={measure} side={side} days={day.plannedDays} />
          )}
        </Fragment>
      ))}
      <div class="day-slider">
        <input
          type="range"
          aria-label="Day"
          aria-valuetext={`Day ${number}${number === day.number ? caption.join(' ') : ''}`}
          min={1}
          max={day.plannedDays}
          value={number}
          onInput={({ currentTarget }) => choose(currentTarget.valueAsNumber)}
          // Clicking the current day fires no `input` event, but should still count as picking it.
          onClick={({ currentTarget }) => report.picked || choose(currentTarget.valueAsNumber)}
        />
      </div>
    </div>
  );
}
