/** The copies of the Pod pile up over time, until they reach the line of the majority. */
import type { ComponentChildren } from 'preact';
import { counted } from '../../../../base/words/count-words.ts';
import { between, during, track } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { DrawingProps } from '../../close-up.ts';
import { At } from '../../kit/place.tsx';
import { LINE_HEIGHT, Text } from '../../kit/text.tsx';
import { PassOrFail } from '../../kit/things.tsx';
import { copiesOf, type Facts } from './facts.ts';
import { stopOf, stops } from './stops.tsx';

/** The axis is the same for every run. Each tick is ten times the one before, from a millisecond on. */
const ticks = ['1\u00a0ms', '10\u00a0ms', '100\u00a0ms', '1\u00a0s', '10\u00a0s'];
const [FIRST_POWER, LAST_POWER] = [2.7, 7.8];
const ROOM = 48;

/** Its axis starts at the origin. */
export function Copies({ facts, time, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { members, majority, answer, storedAt } = facts;
  const xOf = (micros: number): number =>
    rounded(width * between(Math.log10(micros || 1), FIRST_POWER, LAST_POWER));
  const level = ROOM / Math.max(3, members.length);
  const now = track(
    time,
    stops(facts)
      .filter(({ isMissed }) => !isMissed)
      .map(({ at }) => xOf(at)),
    0,
    0.7,
  );
  return (
    <>
      <g data-tone="server" fill="var(--solid)">
        {copiesOf(facts).map((member, row) => {
          const start = xOf(member.savedAt ?? 0);
          const shown = member.hasLostIt ? 1 - progress('Lost') : 1;
          const grown = during(progress(stopOf(member, facts)), 0.7, 1) * shown;
          return (
            grown > 0 &&
            start <= now + 4 && (
              <At key={member.name} spot={[start, -(row + 0.5) * level]} opacity={grown}>
                <rect
                  y={rounded(1 - level / 2)}
                  width={rounded(grown * Math.max(level, now - start))}
                  height={rounded(level - 2)}
                  rx="3"
                />
                {level >= LINE_HEIGHT && (
                  <Text x={-4} anchor="end" tone="server" width={start + 8}>
                    {member.name}
                  </Text>
                )}
              </At>
            )
          );
        })}
      </g>
      <Line
        d={`M0 ${rounded(-majority * level - 0.5)}H${width}`}
        color="var(--ink)"
        width={1.2}
        dashes="4 5"
      />
      <Text x={width / 2} y={-majority * level - 11} color="var(--ink)">
        {`majority: ${counted(majority, 'disk')}`}
      </Text>
      <Line
        d={`M0 1H${width}${ticks.map((_, power) => `M${xOf(1000 * 10 ** power)} 1v5`).join('')}`}
        color="var(--ink-soft)"
        width={1.2}
      />
      {ticks.map((words, power) => (
        <Text key={words} x={xOf(1000 * 10 ** power)} y={16}>
          {words}
        </Text>
      ))}
      {storedAt !== undefined && (
        <At spot={[xOf(storedAt) + level + 8, -majority * level]}>
          <PassOrFail isGood shown={between(progress('Majority'), 0.3, 1)} />
        </At>
      )}
      {answer?.error && (
        <At spot={[xOf(answer.at), -level / 2]}>
          <PassOrFail isGood={false} shown={between(progress('Answer'), 0.7, 1)} />
        </At>
      )}
    </>
  );
}
