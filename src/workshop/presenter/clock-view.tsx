/** Shows the elapsed time in the presenter, and when the class will end. It never advances the slides. */
import type { VNode } from 'preact';
import { formatClock, formatTimeOfDay } from '../agenda/agenda.ts';
import { elapsedMs, forecastEnd, MINUTE_MS } from './schedule.ts';
import type { TeachingSession } from './teaching.tsx';

export function ClockView({ teaching: { show, now } }: { readonly teaching: TeachingSession }): VNode {
  const { state, agenda } = show;
  const isRunning = state.clock?.since !== undefined;
  const { endsAt, minutesLate: late } = forecastEnd(state, agenda, now.value);
  const verdict = late === 0 ? 'on time' : `${Math.abs(late)} min ${late > 0 ? 'late' : 'early'}`;
  return (
    <p class="presenter-clock" data-late={late > 0 || undefined}>
      <b>{formatClock(elapsedMs(state, now.value) / MINUTE_MS)}</b>{' '}
      <span>
        {state.clock && `${isRunning ? verdict : 'paused'}, `}ends at {formatTimeOfDay(endsAt)}
      </span>{' '}
      <button type="button" class="link-button" onClick={() => show.toggleClock()}>
        {isRunning ? 'Pause' : 'Start'}
        <span class="visually-hidden"> the clock</span>
      </button>
    </p>
  );
}
