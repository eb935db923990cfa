/** The items that a 30-day scheduler comparison adds to the result's options menu. */
import type { VNode } from 'preact';
import { VIEW_SEPARATOR } from '../../../pictures/close-ups/close-up.ts';
import { formatResourceName } from '../../../pictures/close-ups/steps/scheduling/day/columns.ts';
import { encodeDayView } from '../../../pictures/close-ups/steps/scheduling/day/facts.ts';
import { AllMetricsButton, type DaysProps } from './days-finding.tsx';

export function DaysOptions(props: DaysProps): VNode {
  const { day, report, pick } = props;
  return (
    <>
      {day.resources
        .filter((resource) => resource !== day.resource)
        .map((resource) => (
          <button
            key={resource}
            type="button"
            onClick={() => pick?.(VIEW_SEPARATOR + encodeDayView(report.picked, resource))}
          >
            Draw {formatResourceName(resource)}
          </button>
        ))}
      {report.picked > 0 && (
        <button type="button" onClick={() => pick?.(VIEW_SEPARATOR + encodeDayView(0, day.resource))}>
          Choose the day for me
        </button>
      )}
      {report.lines.length === 0 && <AllMetricsButton {...props} />}
    </>
  );
}
