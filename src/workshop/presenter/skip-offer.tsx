/** Offers to skip the next optional rows when the class is late or hasn't begun, and to bring them back. */
import type { VNode } from 'preact';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { formatCount } from '../../explain/wording/format-count.ts';
import { totalMinutes } from '../agenda/agenda.ts';
import { forecastEnd } from './schedule.ts';
import type { TeachingSession } from './teaching.tsx';

export function SkipOffer({ teaching: { show, now } }: { readonly teaching: TeachingSession }): VNode | null {
  const { minutesLate, rowsToSkip, skippedRows } = forecastEnd(show.state, show.agenda, now.value);
  if (rowsToSkip.length === 0 && skippedRows.length === 0) return null;
  const shouldSkip = rowsToSkip.length > 0;
  const rows = shouldSkip ? rowsToSkip : skippedRows;
  const count = formatCount(rows.length, 'optional row');
  const hasBegun = show.state.clock !== undefined;
  const shortMinutes = rows.reduce((sum, { minutes }) => sum - minutes, totalMinutes(show.agenda));
  const offer = hasBegun
    ? `You’re ${formatCount(minutesLate, 'minute')} late. You could skip:`
    : `Without its optional rows, this agenda takes ${formatCount(shortMinutes, 'minute')}.`;
  return (
    <div class="presenter-notice">
      <p>{shouldSkip ? offer : `Next skips ${count}.`}</p>
      {shouldSkip && hasBegun && (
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
