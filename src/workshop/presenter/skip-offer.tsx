/** Offers to skip the next optional rows when the class is late, and to bring them back. */
import type { VNode } from 'preact';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { formatCount } from '../../browser/base/words/format-count.ts';
import { forecastEnd } from './schedule.ts';
import type { TeachingSession } from './teaching.tsx';

export function SkipOffer({ teaching: { show, now } }: { readonly teaching: TeachingSession }): VNode | null {
  const { minutesLate, rowsToSkip, skippedRows } = forecastEnd(show.state, show.agenda, now.value);
  if (rowsToSkip.length === 0 && skippedRows.length === 0) return null;
  const shouldSkip = rowsToSkip.length > 0;
  const rows = shouldSkip ? rowsToSkip : skippedRows;
  const count = formatCount(rows.length, 'optional row');
  return (
    <div class="presenter-notice">
      <p>
        {shouldSkip
          ? `You’re ${formatCount(minutesLate, 'minute')} late. You could skip:`
          : `Next skips ${count}.`}
      </p>
      {shouldSkip && (
        <ul>
          {rows.map(({ key, title, minutes }) => (
            <li key={key}>
              <TextWithCode of={title} /> ({minutes} min)
            </li>
          ))}
        </ul>
      )}
      <button type="button" class="plain-button" onClick={() => show.setSkipped(rows, shouldSkip)}>
        {shouldSkip ? `Skip ${count}` : 'Don’t skip'}
      </button>
    </div>
  );
}
