/**
 * Draws step 22's timeline: a bar for each container, a cross for each failed probe, and an arch for each
 * back-off before a restart.
 */

import type { ComponentChildren } from 'preact';
import { between, mix } from '../../../clock/motion.ts';
import { Line, repeatPath } from '../../../shapes/block.tsx';
import { Process } from '../../../shapes/process.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { HEIGHT } from '../../close-up.ts';
import { At, type Spot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { EDGE, Plate } from '../node/labels.tsx';
import { spansOf } from '../pod-status/spans.ts';
import { type ContainerLife, type Facts, isSuccess } from './facts.ts';
import { CHECK_PERIOD_MILLIS } from './moment.ts';

/** The height of the time axis's panel, at the bottom of the drawing. */
export const HISTORY_HEIGHT = 70;
const TOP = HEIGHT - HISTORY_HEIGHT;
const AXIS = 308;
const SHORTEST_AXIS_MS = 65_000;
const MARGIN = 20;
/**
 * The most checks (the kubelet's polls of containerd) to mark. More would overlap, so then none are drawn.
 */
const MAX_CHECKS = 120;

const lengthOf = (facts: Facts): number =>
  Math.max(SHORTEST_AXIS_MS, endOfWait(facts, facts.lives.length - 1));

interface HistoryProps {
  readonly facts: Facts;
  readonly now: number;
  readonly width: number;
}

export function History({ facts, now, width }: HistoryProps): ComponentChildren {
  const x = (at: number): number => rounded(mix(MARGIN, width - MARGIN, at / lengthOf(facts)));
  const minutes = Math.ceil(lengthOf(facts) / 180_000);
  const ticks = [0, 1, 2]
    .map((tick) => tick * minutes)
    .filter((tick) => tick * 60_000 < 0.96 * lengthOf(facts));
  const { seenAt = facts.end, outages, lives } = facts;
  // Only mark the checks in an uneventful run, because arches and crosses use the same space.
  const isUneventful =
    lives.every(({ wait, failureTimes }) => !wait && failureTimes.length === 0) && outages.length === 0;
  const hasChecks = isUneventful && facts.end <= MAX_CHECKS * CHECK_PERIOD_MILLIS && now >= seenAt;
  const mark = (check: number): string => `M${x(seenAt + check * CHECK_PERIOD_MILLIS)} ${AXIS - 15}v6`;
  return (
    <g data-tone="quiet">
      <At spot={[EDGE, TOP]}>
        <Plate width={width - 2 * EDGE} height={HEIGHT - EDGE - TOP} />
      </At>
      {hasChecks && (
        <g data-tone="kubelet">
          <Text x={MARGIN} y={TOP + 12} anchor="start" tone="kubelet">
            each mark is a check
          </Text>
          <Line
            d={repeatPath(1 + Math.floor((now - seenAt) / CHECK_PERIOD_MILLIS), mark)}
            color="var(--solid)"
            width={1.5}
          />
        </g>
      )}
      <Line
        d={`M${MARGIN} ${AXIS}H${width - MARGIN}${ticks.map((tick) => `M${x(tick * 60_000)} ${AXIS}v9`).join('')}`}
        color="var(--solid)"
        width={1.2}
      />
      {ticks.map((tick) => (
        <Text key={tick} x={x(tick * 60_000)} y={AXIS + 17}>
          {tick === 0 ? '0' : `${tick} min`}
        </Text>
      ))}
      {facts.lives.map((life, index) => {
        const { exit, wait } = life;
        // Keep the arches to scale: the restart can come a few seconds after the back-off ends.
        const until = Math.min(endOfWait(facts, index), (exit?.at ?? 0) + 1000 * (wait?.seconds ?? 0));
        return (
          <g key={index}>
            {exit && wait && now > wait.at && (
              <Arch
                from={x(exit.at)}
                to={x(until)}
                drawn={between(now, wait.at, until)}
                label={`${wait.seconds} s`}
              />
            )}
            {life.failureTimes
              .filter((at) => at <= now)
              .map((at) => (
                <g key={at} data-tone="bad">
                  <Line d={`M${x(at) - 3} ${AXIS - 18}l6 6m0-6l-6 6`} color="var(--solid)" width={2} />
                </g>
              ))}
            {barsOf(life, now).map(({ from, to, state }) => (
              <rect
                key={from}
                data-tone={state}
                x={x(from)}
                y={AXIS - 6}
                width={Math.max(2, rounded(x(to) - x(from)))}
                height="12"
                rx="3"
                fill="var(--solid)"
              />
            ))}
          </g>
        );
      })}
      <circle cx={x(now)} cy={AXIS} r="3.5" fill="var(--ink)" />
      {lives.map(
        ({ exit }) =>
          exit &&
          now >= exit.at && (
            <At key={exit.at} spot={[x(exit.at), AXIS + 7]}>
              <Process
                tone={isSuccess(exit) ? 'quiet' : 'bad'}
                radius={7}
                mark={isSuccess(exit) ? 'tick' : 'cross'}
              />
            </At>
          ),
      )}
    </g>
  );
}

/** Returns when the back-off after `lives[life]` ends, which can be after the end of the run. */
export function endOfWait({ lives, end }: Facts, life: number): number {
  const { exit, wait } = lives[life] ?? {};
  return lives[life + 1]?.startedAt ?? Math.max(end, (exit?.at ?? 0) + 1000 * (wait?.seconds ?? 0));
}

/** Splits a container's bar into spans: green while it answers, and gray while it runs without answering. */
const barsOf = ({ startedAt, answers, exit }: ContainerLife, now: number) =>
  spansOf(
    (answers.length > 0 ? answers : [{ at: startedAt, works: true }]).map(({ at, works }) => ({
      at,
      state: works ? 'good' : 'quiet',
    })),
    { from: startedAt, to: Math.min(now, exit?.at ?? now) },
  );

interface ArchProps {
  readonly from: number;
  readonly to: number;
  readonly drawn: number;
  readonly label: string;
}

function Arch({ from, to, drawn, label }: ArchProps): ComponentChildren {
  const half = Math.max(1, (to - from) / 2);
  const height = half > 28 ? Math.min(33, 20 + 0.14 * half) : 14;
  const [x, y]: Spot = [mix(from, to, drawn), AXIS - height * Math.sqrt(1 - (2 * drawn - 1) ** 2)];
  const curve = `M${from} ${AXIS}A${rounded(half)} ${rounded(height)} 0 0 1 ${rounded(x)} ${rounded(y)}`;
  return (
    <g data-tone="kubelet">
      <path d={`${curve}V${AXIS}Z`} fill="var(--solid)" fill-opacity=".16" />
      <Line d={curve} color="var(--solid)" width={2.5} />
      <At
        spot={[from + half, half > 28 ? AXIS - height / 2 + 3 : AXIS - height - 11]}
        opacity={between(drawn, 0.4, 0.6)}
      >
        {half > 9 && (
          <Text tone="kubelet" size={half > 55 ? 17 : 15} isBold>
            {label}
          </Text>
        )}
      </At>
    </g>
  );
}
