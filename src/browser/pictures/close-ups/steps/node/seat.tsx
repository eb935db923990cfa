import { between } from '../../../clock/motion.ts';
import { memo } from '../../../shapes/memo.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import { Ball } from '../../kit/linux.tsx';
import { At, type Spot } from '../../kit/place.tsx';
import { Text, truncateToWidth } from '../../kit/text.tsx';
import { type NodeCamera, PAUSE_SEAT, seatAt, toScreen } from './floor-plan.ts';
import { ballOutline, easeDrop } from './scenery.tsx';
import { Outline } from './stage.tsx';

/** A name may stick out of a small outline. */
const NAME_WIDTH_MIN = 60;

interface SeatProps {
  readonly spot: Spot;
  readonly radius: number;
  readonly name: string;
  readonly note?: string | undefined;
  readonly tone?: Tone;
  /** The progress of the start animation, in which the process drops into place, from 0 to 1. */
  readonly started: number;
  /** The progress of the fade-out after the process exits, from 0 to 1. */
  readonly ended?: number;
  readonly isFailed?: boolean | undefined;
}

/** Draws a process on the node as a ball, or as an outline before it starts and after it exits. */
export const Seat = memo<SeatProps>(
  ({ spot, radius, name, note, tone = 'good', started, ended = 0, isFailed }) => {
    const presence = between(started, 0, 0.3) * (1 - ended);
    const textTone = isFailed ? 'bad' : undefined;
    return (
      <At spot={spot}>
        {(started < 1 || ended > 0) && <Outline d={ballOutline(radius)} isFailed={isFailed} />}
        <At spot={[0, -radius]} opacity={1 - presence}>
          <Text y={note ? -9 : 0} tone={textTone} width={Math.max(NAME_WIDTH_MIN, 2 * radius - 2)} isBold>
            {name}
          </Text>
          {note && (
            <Text y={9} tone={textTone}>
              {note}
            </Text>
          )}
        </At>
        <At spot={[0, -40 * (1 - easeDrop(started))]} opacity={presence}>
          <Ball tone={tone} radius={radius} name={truncateToWidth(name, 1.86 * radius)} note={note} />
        </At>
      </At>
    );
  },
);

const PAUSE_RADIUS = 22;

/** Draws the sandbox's pause process with its name. It isn't zoomed, so that the name stays readable. */
export const PauseBall = memo<{ camera: NodeCamera; trays: number }>(({ camera, trays }) => {
  const [x, y] = toScreen(camera, seatAt(PAUSE_SEAT, trays));
  return (
    <At spot={[Math.max(x + 7, PAUSE_RADIUS + 2), y + 16]}>
      <Ball tone="quiet" radius={PAUSE_RADIUS} name="pause" />
    </At>
  );
});
