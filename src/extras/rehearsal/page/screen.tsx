/** The animation of the event that's selected on the rehearsal page. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { TextWithCode } from '../../../browser/base/code/text-with-code.tsx';
import { useSize } from '../../../browser/base/dom/use-size.ts';
import { browserDisplay, createClock } from '../../../browser/pictures/clock/clock.ts';
import { ClockBar } from '../../../browser/pictures/clock/clock-bar.tsx';
import { FleetPicture } from '../../../browser/pictures/fleet/fleet-picture.tsx';
import { formatClusterTime } from '../../../runtime/format-time.ts';
import type { Shot } from '../core/report.ts';

/** If more simulated time than this passes between two shots, the caption says "skips …". */
const SKIP_MICROS = 10e6;

/**
 * Plays an event's shots (keyframes). It ignores changes to `shots`, because every progress report has a new
 * copy of them. Change its `key` to play others.
 */
export function EventAnimation(props: {
  readonly shots: readonly Shot[];
  readonly service: string | undefined;
}): ComponentChildren {
  const { current: shots } = useRef(props.shots);
  const clock = useMemo(() => createClock(shots), [shots]);
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  useLayoutEffect(() => {
    if (!browserDisplay.prefersReducedMotion()) clock.play();
    return () => clock.pause();
  }, [clock]);
  const time = clock.time.value;
  const index = Math.ceil(time);
  const { caption = '', micros = 0 } = shots[index] ?? {};
  const skipped = micros - (shots[index - 1]?.micros ?? 0);
  return (
    <>
      <p class="caption">
        <span>
          <TextWithCode of={caption} />
        </span>
        <time>
          {micros > 0 ? formatClusterTime(micros) : '0 s'}
          {skipped > SKIP_MICROS && <small>skips {formatClusterTime(skipped)}</small>}
        </time>
      </p>
      <div class="fleet-box" ref={box}>
        {size && <FleetPicture stops={shots} time={time} service={props.service} {...size} />}
      </div>
      {shots.length > 1 ? <ClockBar clock={clock} /> : <div class="clock" />}
    </>
  );
}
