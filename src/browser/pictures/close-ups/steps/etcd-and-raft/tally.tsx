/** Draws how many etcd members have the Pod on disk, next to a timer for the request's waiting time. */
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import { formatClusterTime } from '../../../../../runtime/format-time.ts';
import { between, track } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { DrawingProps } from '../../close-up.ts';
import { Box, PassOrFail, UpcomingBox } from '../../kit/basic-shapes.tsx';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { type Facts, votersWithCopy } from './facts.ts';
import { savingStopOf, stops } from './stops.tsx';

/** The fraction of each animation step during which the timer advances. The step's event plays afterward. */
export const WAIT_FRACTION = 0.45;
const RADIUS = 24;
/** Possible durations of one turn of the timer. The shortest one that covers the whole run is used. */
const DIAL_MICROS = [15e6, 60e6];

const stopTimesOf = (facts: Facts): number[] => stops(facts).map(({ at }) => at);

/** Returns the microseconds that the timer shows at a time in the animation. */
export const elapsedAt = (facts: Facts, time: number): number =>
  track(time, stopTimesOf(facts), 0, WAIT_FRACTION);

/** Draws the disk count and the timer, centered on the origin. */
export function Tally({ facts, time, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { majority, answer } = facts;
  // The timer stops when the request succeeds, even if a member catches up later.
  const now = Math.min(
    elapsedAt(facts, time),
    answer && !answer.error ? answer.at : Number.POSITIVE_INFINITY,
  );
  const longest = Math.max(...stopTimesOf(facts));
  const turns = now / (DIAL_MICROS.find((each) => each >= longest) ?? longest);
  const saved = votersWithCopy(facts).filter(
    (member) => progress(savingStopOf(member, facts)) > 0.85 && !(member.hasLostIt && progress('Lost') > 0.5),
  ).length;
  const pitch = Math.min(46, 120 / majority);
  const hasFailed = answer?.error !== undefined && progress('Answer') > WAIT_FRACTION;
  // The timer appears with the first caption that gives a time, and the count when a majority first matters.
  const timed = progress('Back') + progress('Answer');
  return (
    <>
      <At spot={[-width / 4, 0]} opacity={8 * (timed + progress('Majority'))}>
        {Array.from({ length: majority }, (_, place) => (
          <At key={place} spot={[(place - (majority - 1) / 2) * pitch, -12]}>
            {place < saved ? (
              <Box tone="server" width={pitch - 6} height={26} radius={6} fill="var(--solid)" />
            ) : (
              <UpcomingBox width={pitch - 6} height={26} radius={6} />
            )}
          </At>
        ))}
        <At spot={[(majority * pitch) / 2 + 12, -12]}>
          <PassOrFail isGood shown={between(progress('Majority'), 0.3, 1)} />
        </At>
        <Text y={16} color="var(--ink)">
          {saved < majority
            ? `needs ${formatCount(majority, 'disk')}, has ${saved}`
            : `${formatCount(majority, 'disk')} ${majority === 1 ? 'is' : 'are'} enough`}
        </Text>
      </At>
      <At spot={[width / 4 - 42, 0]} opacity={8 * timed}>
        <g data-tone={hasFailed ? 'bad' : 'server'}>
          <Line d={`M0 ${-RADIUS}v-7m-6 0h12`} color="var(--solid)" width={4} />
          <circle r={RADIUS} fill="var(--card)" stroke="var(--solid)" stroke-width="4" />
          <circle
            r={RADIUS / 2 - 2}
            transform="rotate(-90)"
            fill="none"
            stroke="var(--mid)"
            stroke-width={RADIUS - 4}
            stroke-dasharray={`${rounded(turns * Math.PI * (RADIUS - 4))} 999`}
          />
          <At turn={360 * turns}>
            <Line d={`M0 0V${5 - RADIUS}`} color="var(--ink)" width={2.5} />
          </At>
        </g>
        <Text x={RADIUS + 10} anchor="start" color="var(--ink)" size={22} isBold>
          {formatClusterTime(now)}
        </Text>
      </At>
    </>
  );
}
