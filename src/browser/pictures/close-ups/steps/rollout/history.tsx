/**
 * Draws a timeline for each Pod: when it had a kube-proxy rule, when it listened, and the requests it lost.
 */
import type { ComponentChildren } from 'preact';
import { between, mix } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { At } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import type { Period } from '../pod-status/spans.ts';
import { type Facts, gapsOf } from './facts.ts';

const TOP = 263;
const BOTTOM = 325;
const LEFT = 50;
const LEGEND_WIDTH = 66;
/** The minimum duration of the axis, so that most runs are drawn at the same scale. */
const AXIS_MS = 3000;
const TICKS_MAX = 10;

export function History({
  facts,
  now,
  width,
  shown,
}: {
  facts: Facts;
  now: number;
  width: number;
  /** The chart's opacity. */
  shown: number;
}): ComponentChildren {
  const { axis, backends, requests } = facts;
  // With more than two Pods, the bars are too thin for labels, so show a legend instead.
  const hasLegend = backends.length > 2;
  const right = width - (hasLegend ? LEGEND_WIDTH + 8 : 20);
  const length = Math.max(AXIS_MS, axis.to - axis.from);
  const xOf = (at: number): number =>
    rounded(mix(LEFT, right, between(Math.min(at, now), axis.from, axis.from + length)));
  const pitch = (BOTTOM - TOP) / Math.max(2, backends.length);
  const bars = (
    periods: readonly Period[],
    tone: Tone,
    top: number,
    height: number,
    fill = 'var(--pen)',
  ): ComponentChildren =>
    periods
      .filter(({ from, to }) => xOf(to) > xOf(from))
      .map(({ from, to }) => (
        <rect
          key={from}
          data-tone={tone}
          x={xOf(from)}
          y={rounded(top)}
          width={rounded(xOf(to) - xOf(from))}
          height={rounded(height)}
          rx="2"
          fill={fill}
        />
      ));
  const label = ([first]: readonly Period[], y: number, text: string): ComponentChildren =>
    first &&
    !hasLegend &&
    xOf(first.to) - xOf(first.from) > widthOf(text) + 6 && (
      <Text x={xOf(first.from) + 4} y={y} anchor="start" color="#fff">
        {text}
      </Text>
    );
  const every = Math.ceil(length / 1000 / TICKS_MAX);
  const ticks = Array.from({ length: Math.floor(length / 1000 / every) + 1 }, (_, tick) => ({
    second: tick * every,
    x: rounded(mix(LEFT, right, (1000 * every * tick) / length)),
  }));
  return (
    <At opacity={shown}>
      <rect x={-width} y={TOP - 4} width={3 * width} height={200} fill="var(--card)" />
      <Line d={ticks.map(({ x }) => `M${x} ${TOP - 3}V${BOTTOM}`).join('')} color="var(--rule)" width={1} />
      {ticks.map(({ second, x }, index) => (
        <Text key={second} x={x} y={BOTTOM + 7}>
          {index === ticks.length - 1 ? `${second}\u00a0s` : `${second}`}
        </Text>
      ))}
      {backends.map((backend, index) => {
        const top = TOP + index * pitch;
        const thick = 0.45 * pitch;
        const lost = requests.filter(
          ([at, target, isAnswered]) => target === index && !isAnswered && at <= now,
        );
        return (
          <g key={backend.label}>
            <Text x={LEFT - 8} y={top + thick + 1} anchor="end" color="var(--ink)">
              {backend.label}
            </Text>
            {bars(backend.routed, 'runtime', top, thick)}
            {bars(backend.listening, 'good', top + thick + 1, thick)}
            {label(backend.routed, top + thick / 2, 'rule')}
            {label(backend.listening, top + 1.5 * thick + 1, 'listens')}
            <g data-tone="bad">
              {bars(gapsOf(backend), 'bad', top + thick + 1, thick, 'var(--tint)')}
              <Line
                d={lost
                  .map(([at]) => `M${xOf(at) - 3} ${rounded(top + 1.5 * thick - 2)}l6 6m0-6-6 6`)
                  .join('')}
                color="var(--solid)"
                width={2}
              />
            </g>
          </g>
        );
      })}
      <Line d={`M${xOf(now)} ${TOP - 4}V${BOTTOM}`} color="var(--ink)" width={1.5} />
      {hasLegend && (
        <>
          <Text x={right + 10} y={TOP + 8} anchor="start" tone="runtime" isBold>
            rule
          </Text>
          <Text x={right + 10} y={TOP + 24} anchor="start" tone="good" isBold>
            listens
          </Text>
        </>
      )}
    </At>
  );
}
