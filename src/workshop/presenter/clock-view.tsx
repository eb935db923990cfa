/**
 * Shows the elapsed time in the presenter, and whether the workshop is on schedule. It never advances the
 * slides.
 */
import type { VNode } from 'preact';
import { formatClock } from '../agenda/agenda.ts';
import { elapsedMs, minutesLate } from './show-state.ts';
import type { TeachingSession } from './teaching.tsx';

export function ClockView({ teaching: { show, now } }: { readonly teaching: TeachingSession }): VNode {
  const { state, agenda } = show;
  const isRunning = state.clock?.since !== undefined;
  const late = minutesLate(state, agenda, now.value);
  const verdict = late === 0 ? 'on time' : `${Math.abs(late)} min ${late > 0 ? 'late' : 'early'}`;
  return (
    <p class="presenter-clock" data-late={late > 0 || undefined}>
      <b>{formatClock(elapsedMs(state, now.value) / 60_000)}</b>{' '}
      <span>{isRunning ? verdict : state.clock && 'paused'}</span>{' '}
      <button type="button" class="link-button" onClick={() => show.toggleClock()}>
        {isRunning ? 'Pause' : 'Start'}
        <span class="visually-hidden"> the clock</span>
      </button>
    </p>
  );
}
