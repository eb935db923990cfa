/** The items that a 30-day scheduler comparison adds to the result's options menu. */
import type { VNode } from 'preact';
import { VIEW } from '../../../pictures/close-ups/close-up.ts';
import { resourceWords } from '../../../pictures/close-ups/steps/scheduling/day/columns.ts';
import { viewOf } from '../../../pictures/close-ups/steps/scheduling/day/facts.ts';
import { AllFigures, type DaysProps } from './days-finding.tsx';

export function DaysOptions(props: DaysProps): VNode {
  const { day, report, pick } = props;
  return (
    <>
      {day.resources
        .filter((resource) => resource !== day.resource)
        .map((resource) => (
          <button key={resource} type="button" onClick={() => pick?.(VIEW + viewOf(report.picked, resource))}>
            Draw {resourceWords(resource)}
          </button>
        ))}
      {report.picked > 0 && (
        <button type="button" onClick={() => pick?.(VIEW + viewOf(0, day.resource))}>
          Choose the day for me
        </button>
      )}
      {report.lines.length === 0 && <AllFigures {...props} />}
    </>
  );
}
