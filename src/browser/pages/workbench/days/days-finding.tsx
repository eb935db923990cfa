/**
 * The summary above a 30-day scheduler comparison. Until the reader has written a rule, it says how the
 * default scheduler does.
 */
import type { ComponentChildren, VNode } from 'preact';
import { inDays } from '../../../../engine/workbench/comparison/change-words.ts';
import { counted, countOf } from '../../../base/words/count-words.ts';
import { BUSY_DAY, VIEW } from '../../../pictures/close-ups/close-up.ts';
import { type Day, viewOf } from '../../../pictures/close-ups/steps/scheduling/day/facts.ts';
import { Finding, Gain, Harm } from '../finding.tsx';
import { fittingDays } from './measure.ts';
import type { Phrase } from './outcome.ts';
import type { DaysReport } from './with-report.ts';

export interface DaysProps {
  readonly day: Day;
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
  const usual = `The default scheduler fits all Pods on ${fittingDays(unplaced.without)} of ${inDays(unplaced.without.length)}.`;
  if (!report.isEdited && !day.isConfigured && day.outcome === 'unmoved')
    return (
      <Finding headline={usual}>
        <p class="caveat">
          Each day, it places the same {counted(day.arrivals, 'Pod')} on {countOf(day.columns.length, 'node')}
          , in a new order. {paste}
        </p>
      </Finding>
    );
  return (
    <Finding headline={headline} caveat={caveats.join(' ')}>
      {lines.map(({ phrases, day: example }, index) => (
        <p key={index}>
          {phrases.map(renderPhrase)}{' '}
          {example && (
            <button type="button" onClick={() => pick?.(BUSY_DAY + VIEW + viewOf(example, day.resource))}>
              Show such a day
            </button>
          )}{' '}
          {index === 0 && <AllFigures {...props} />}
        </p>
      ))}
    </Finding>
  );
}

function renderPhrase(phrase: Phrase): ComponentChildren {
  if (typeof phrase === 'string') return phrase;
  return phrase.isGain ? <Gain>{phrase.words}</Gain> : <Harm>{phrase.words}</Harm>;
}

export const AllFigures = ({ day, report, pick }: DaysProps): VNode => (
  <button
    type="button"
    class="all-figures"
    aria-expanded={day.unfolded !== undefined}
    onClick={() =>
      pick?.(BUSY_DAY + VIEW + viewOf(report.picked, day.resource, day.unfolded ? undefined : 'all'))
    }
  >
    All metrics
  </button>
);
