/**
 * Draws a container's processes as balls, and animates the stop signal (usually SIGTERM) and SIGKILL. If PID
 * 1 has no handler, the stop signal bounces off it.
 */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pulse } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { DrawingProps } from '../../close-up.ts';
import { Ball, TRAY_FLOOR, Tray } from '../../kit/linux.tsx';
import { At, pointOnArc, type Spot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import type { Facts } from './facts.ts';
import { FUSE_Y } from './fuse.tsx';

export const FLOOR = 328;
const BASE = FLOOR - TRAY_FLOOR;
const RADIUS = 46;
const SHIELD = RADIUS + 13;
const MIDDLE = BASE - RADIUS;
/** The fraction of its height that the process's ball keeps when the SIGKILL weight crushes it. */
const FLAT = 0.3;
const WEIGHT_HEIGHT = 50;
/** The point in the signal's animation, from 0 to 1, at which it reaches the process. */
const HIT = 0.4;

/** The props of this file's components. `x` is the horizontal center of the first process. */
type Props = Pick<DrawingProps<Facts>, 'facts' | 'progress'> & { readonly x: number };

export function Processes({ facts: { pod, stop, exit }, progress, x }: Props): ComponentChildren {
  const [first, ...others] = stop?.processes ?? [];
  const other = others.at(-1);
  const [signaled, killed, exited] = [progress('Signal'), progress('Kill'), eased(progress('Exit'), 0, 0.7)];
  const crushed = between(killed, 0.55, 0.7);
  const ended = Math.max(crushed, exited);
  const hasExited = exit !== undefined && ended === 1;
  const tone = ended < 0.5 ? 'good' : 'quiet';
  const shield = stop?.effect === 'dropped' ? eased(signaled, HIT - 0.12, HIT) : 0;
  // The process ID only matters once a signal meets a process without a handler.
  const hasPid = signaled > 0 && stop?.effect !== 'handled';
  const command = first?.command.slice(0, 10) ?? '';
  const name = hasPid ? `PID ${first?.pid}` : command;
  const struck = pulse(between(signaled, HIT, HIT + 0.15));
  return (
    <>
      <At spot={[x + 22, FLOOR]}>
        <Tray width={176} height={52} />
        <Text y={-8} color="#fff" width={160} isBold={hasExited}>
          {hasExited ? `exit code ${exit.code}` : `processes in ${pod}`}
        </Text>
      </At>
      <At spot={[x + 77, BASE]} scale={other ? 1 - ended : 0}>
        <Ball tone="good" radius={23} name={other?.command ?? ''} />
      </At>
      <At spot={[x, MIDDLE]} opacity={shield * (1 - crushed)} scale={1 - 0.07 * struck}>
        <Line d={`M${-SHIELD} 0a1 1 0 0 1 ${2 * SHIELD} 0`} color="var(--accent)" width={5 + 3 * struck} />
        <Text x={0.62 * SHIELD} y={-SHIELD - 4} anchor="start" tone="runtime">
          protected
        </Text>
      </At>
      <At spot={[x, BASE]} scale={stop?.effect === 'handled' ? 1 + 0.1 * struck : 1} opacity={stop ? 1 : 0.4}>
        <g transform={`scale(${rounded(1 + 0.25 * crushed, 2)} ${rounded(mix(1, FLAT, crushed), 2)})`}>
          {crushed > 0 || !first ? (
            <Ball tone={stop ? tone : 'quiet'} radius={RADIUS} name="" />
          ) : (
            <Ball tone={tone} radius={RADIUS} name={name} note={hasPid ? command : undefined} />
          )}
        </g>
        {first && crushed === 1 && (
          <Text y={-RADIUS * FLAT} color="#fff" isBold>
            {name}
          </Text>
        )}
      </At>
    </>
  );
}

/** Draws the deadline as a hanging weight, which falls on the process as SIGKILL. */
export function Weight({ progress, x }: Props): ComponentChildren {
  const hung = eased(progress('Delete'), 0.3, 0.7);
  const fallen = between(progress('Kill'), 0.1, 0.7) ** 2;
  const top = mix(FUSE_Y + 26, BASE - 2 * RADIUS * FLAT - WEIGHT_HEIGHT, fallen);
  return (
    <At opacity={hung}>
      <g data-tone="server">
        <Line d={`M${rounded(x)} ${FUSE_Y}v${fallen > 0 ? 6 : 14}`} color="var(--solid)" width={4} />
      </g>
      <Wire
        way={[
          [x, FUSE_Y + 16],
          [x, top - 12],
        ]}
        tone="bad"
        isDashed
        drawn={fallen > 0.1 ? 1 : 0}
      />
      <At spot={[x, top - 30 * (1 - hung)]}>
        <g data-tone="bad">
          <circle cy="-5" r="8" fill="none" stroke="var(--body-left)" stroke-width="4" />
          <path
            d={`M-31 0H31L45 ${WEIGHT_HEIGHT - 2}H-45Z`}
            fill="var(--pen)"
            stroke="var(--pen)"
            stroke-width="5"
            stroke-linejoin="round"
          />
          <Text y={30} color="#fff" size={16} isBold>
            {progress('Kill') > 0 ? 'SIGKILL' : 'deadline'}
          </Text>
        </g>
      </At>
    </At>
  );
}

const TRAIL_POINTS = 48;

/** Draws the stop signal flying from containerd, at `start`, to the first process. */
export function StopSignal({
  facts,
  progress,
  x,
  start,
}: Props & { readonly start: Spot }): ComponentChildren {
  const { stop } = facts;
  const share = progress('Signal');
  if (!stop || share === 0) return null;
  const isDropped = stop.effect === 'dropped';
  const reach = isDropped ? SHIELD + 14 : RADIUS + 4;
  const hit: Spot = [x - 0.55 * reach, MIDDLE - 0.83 * reach];
  const landing: Spot = [x * 0.62, FLOOR - 14];
  const rest: Spot = [x * 0.48, FLOOR - 14];
  const spotAt = (at: number): Spot => {
    if (at <= HIT || !isDropped) return pointOnArc(start, hit, between(at, 0, HIT), 44);
    return at < 0.8
      ? pointOnArc(hit, landing, between(at, HIT, 0.8), 24)
      : pointOnArc(landing, rest, between(at, 0.8, 1), 14);
  };
  const trail = Array.from({ length: TRAIL_POINTS + 1 }, (_, point) =>
    spotAt((share * point) / TRAIL_POINTS),
  );
  return (
    <>
      <Line
        d={`M${trail.map((spot) => spot.map((value) => rounded(value)).join(' ')).join(' ')}`}
        color="var(--solid)"
        width={2.5}
        dashes=".1 7"
      />
      <At spot={spotAt(share)} opacity={between(share, 0, 0.06)}>
        <At turn={isDropped ? -360 * between(share, HIT, 1) : 0}>
          <circle r="14" fill="var(--accent)" stroke="var(--card)" stroke-width="1.5" />
          <path d="M3-9-5 1.5h5L-3 9l8-10.5H0z" fill="var(--card)" />
        </At>
        <Text x={isDropped ? 0 : -46} y={isDropped ? -26 : 14} tone="runtime" isBold>
          {stop.signal}
        </Text>
        <At opacity={isDropped ? between(share, 0.9, 1) : 0}>
          <Text y={-42}>dropped</Text>
        </At>
      </At>
    </>
  );
}
