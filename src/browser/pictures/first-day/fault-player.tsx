/** Plays a puzzle's picture: each reason for which intranet was stuck, and then the repair. */

import { computed, signal } from '@preact/signals';
import type { ComponentChildren, VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { type Clock, createClock } from '../clock/clock.ts';
import { ClockBar } from '../clock/clock-bar.tsx';
import { stopAt } from '../close-ups/scene.ts';
import { Caption, Stage } from '../close-ups/stage.tsx';
import type { PuzzleStop } from './puzzle-stops.ts';

const SECONDS = { move: 2.5, rest: 3.5 };

/** Creates a clock that stands at the first stop. */
export function createFaultClock(stops: readonly PuzzleStop[]): Clock {
  const named = stops.map(({ name }) => ({ name, seconds: SECONDS.move }));
  const clock = createClock(named, { restSeconds: SECONDS.rest });
  clock.seek(0);
  return clock;
}

interface PictureProps {
  readonly stop: PuzzleStop;
  /** Returns how far the close-up has played towards the stop, from 0 to 1. By default, it's there. */
  readonly share?: () => number;
}

/** Draws one run. Its caption is the one that it rests at, because the others would only flash by. */
export function StopPicture({ stop, share = () => 1 }: PictureProps): ComponentChildren {
  const time = useMemo(() => computed(() => stop.time * share()), [stop]);
  return (
    <>
      <div class="close-up-picture">
        <Stage {...stop} clock={{ time }} />
      </div>
      <p class="close-up-caption" aria-live="polite">
        <span>
          {stop.caption ? (
            <TextWithCode of={stop.caption} />
          ) : (
            <Caption {...stop} clock={{ time: signal(stop.time) }} />
          )}
        </span>
      </p>
    </>
  );
}

export interface FaultPlayerProps {
  readonly stops: readonly PuzzleStop[];
  readonly clock: Clock;
}

/** The stop that a player shows, or is moving to. */
export const currentStopOf = ({ stops, clock }: FaultPlayerProps): PuzzleStop =>
  stops[stopAt(clock.time.value)] as PuzzleStop;

export function FaultPlayer({ stops, clock }: FaultPlayerProps): VNode {
  const stop = currentStopOf({ stops, clock });
  return (
    <>
      <StopPicture stop={stop} share={() => Math.min(1, clock.time.value - stops.indexOf(stop) + 1)} />
      <div class="close-up-clock">{stops.length > 1 && <ClockBar clock={clock} isMain={false} />}</div>
    </>
  );
}
