/**
 * The summary above a scheduler comparison, which runs 30 simulated days. Until the reader has written a
 * plugin or configuration, it describes the default scheduler's results.
 */

import { formatDays } from '@one-pod/simulator/workbench/comparison/change-words.ts';
import type { ComponentChildren, VNode } from 'preact';
import { formatCount, spellCount } from '../../../../explain/wording/format-count.ts';
import { BUSY_DAY, VIEW_SEPARATOR } from '../../../pictures/close-ups/close-up.ts';
import { type DayFacts, encodeDayView } from '../../../pictures/close-ups/steps/scheduling/day/facts.ts';
import { Finding, Gain, Harm } from '../finding.tsx';
import { countDaysAllPodsFit } from './measure.ts';
import type { Phrase } from './outcome.ts';
import type { DaysReport } from './with-report.ts';

export interface DaysProps {
  readonly day: DayFacts;
  readonly report: DaysReport;
  /** Selects what the picture shows, such as another day. Undefined until the page's script has loaded. */
  readonly pick: ((subject: string) => void) | undefined;
}

interface Props extends DaysProps {
  /** The button "Paste your cluster". */
  readonly paste: ComponentChildren;
}

export function DaysFinding(props: Props): VNode {
  const { day, report, pick, paste } = props;
  const { headline, lines, caveats, unplaced } = report;
  const usual = `The default scheduler fits all Pods on ${countDaysAllPodsFit(unplaced.without)} of ${formatDays(unplaced.without.length)}.`;
  if (!report.isEdited && !day.isConfigured && day.outcome === 'unmoved')
    return (
      <Finding headline={usual}>
        <p class="caveat">
          Each day, it places the same {formatCount(day.arrivals, 'Pod')} on{' '}
          {spellCount(day.columns.length, 'node')}, in a new order. {paste}
        </p>
      </Finding>
    );
  return (
    <Finding headline={headline} caveat={caveats.join(' ')}>
      {lines.map(({ phrases, day: example }, index) => (
        <p key={index}>
          {phrases.map(renderPhrase)}{' '}
          {example && (
            <button
              type="button"
              onClick={() => pick?.(BUSY_DAY + VIEW_SEPARATOR + encodeDayView(example, day.resource))}
            >
              Show such a day
            </button>
          )}{' '}
          {index === 0 && <AllMetricsButton {...props} />}
        </p>
      ))}
    </Finding>
  );
}

function renderPhrase(phrase: Phrase): ComponentChildren {
  if (typeof phrase === 'string') return phrase;
  return phrase.isGain ? <Gain>{phrase.words}</Gain> : <Harm>{phrase.words}</Harm>;
}

export const AllMetricsButton = ({ day, report, pick }: DaysProps): VNode => (
  <button
    type="button"
    class="all-figures"
    aria-expanded={day.unfolded !== undefined}
    onClick={() =>
      pick?.(
        BUSY_DAY +
          VIEW_SEPARATOR +
          encodeDayView(report.picked, day.resource, day.unfolded ? undefined : 'all'),
      )
    }
  >
    All metrics
  </button>
);
