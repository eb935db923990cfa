/**
 * Draws one Pod of a rollout as a column: its EndpointSlice entry, its kube-proxy rule, and its process.
 * Requests reach the column along a horizontal line, called the belt.
 */
import type { ComponentChildren } from 'preact';
import { between, ease, mix } from '../../../clock/motion.ts';
import { Envelope } from '../../../shapes/document.tsx';
import { Ball } from '../../kit/linux.tsx';
import { At, pointOnArc, type Spot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import type { Period } from '../pod-status/spans.ts';
import { isDuring, type RolloutBackend, type RolloutRequest } from './facts.ts';

export const SLICE_Y = 24;
export const BELT_Y = 102;
const FLOOR = 254;
/** The speed of a request on the belt, in pixels per simulated ms. A real one would be too fast to see. */
const BELT_SPEED = 0.7;
const DESCENT_MS = 55;
const BOUNCE_MS = 140;
/** How long a rule takes to appear or vanish in the drawing, in simulated ms. The real change is instant. */
const CHANGE_MS = 14;
const PILE_MAX = 6;

/** Returns 1 during the periods and 0 outside them, easing over `CHANGE_MS` after each edge. */
const presence = (periods: readonly Period[], now: number): number =>
  periods.reduce(
    (sum, { from, to }) =>
      sum + ease(between(now, from, from + CHANGE_MS)) - ease(between(now, to, to + CHANGE_MS)),
    0,
  );

interface Props {
  readonly backend: RolloutBackend;
  readonly requests: readonly RolloutRequest[];
  readonly now: number;
  readonly x: number;
  readonly radius: number;
  /** The x coordinate of the client, where requests start. */
  readonly client: number;
  /** The x coordinate of the first Pod. A request beyond it is visibly heading for another Pod. */
  readonly fork: number;
}

/**
 * Returns the x of a request that arrives at the time `at`. It doesn't pass `fork` before its Pod has a rule.
 */
function xOnBelt(at: number, { backend, now, x, client, fork }: Props): number {
  const departure = at - (x - client) / BELT_SPEED;
  const routedAt = backend.routed.findLast(({ from }) => from <= at)?.from ?? departure;
  const end = routedAt > departure ? mix(fork, x, between(now, routedAt, at)) : x;
  return mix(client, end, between(now, departure, at));
}

export function BackendColumn(props: Props): ComponentChildren {
  const { backend, requests, now, x, radius, client } = props;
  const { label, createdAt, deletedAt = Infinity, listening, ready, routed } = backend;
  const created = ease(between(now, createdAt, createdAt + 150));
  const listens = isDuring(listening, now);
  const hasStopped = !listens && (now >= deletedAt || listening.some(({ to }) => to <= now));
  const state = hasStopped
    ? 'stopped'
    : !listens
      ? 'starting'
      : now > deletedAt + CHANGE_MS
        ? 'deleted'
        : 'listens';
  const rule = presence(routed, now);
  const isStale = isDuring(ready, now) !== isDuring(routed, now);
  const top: Spot = [x, FLOOR - 2 * radius + 8];
  const lost = requests.filter(([, , isAnswered]) => !isAnswered);
  return (
    <>
      <At opacity={created}>
        <Wire
          way={[
            [x, SLICE_Y + 17],
            [x, BELT_Y],
          ]}
          drawn={isStale || rule > 0 ? 1 : 0}
          tone={isStale ? 'bad' : 'server'}
          isDashed={isStale}
          isPale={!isStale}
        />
        <Text x={x} y={SLICE_Y} tone={isDuring(ready, now) ? 'good' : undefined} isBold>
          {isDuring(ready, now) ? 'ready' : 'not ready'}
        </Text>
      </At>
      {requests
        .filter(([at]) => (at - now) * BELT_SPEED < x - client && now < at + DESCENT_MS)
        .map(([at]) => (
          <At
            key={at}
            spot={
              now < at
                ? [xOnBelt(at, props), BELT_Y - 4]
                : pointOnArc([x, BELT_Y - 4], top, between(now, at, at + DESCENT_MS))
            }
            scale={0.85}
          >
            <Envelope tone="kubectl" />
          </At>
        ))}
      <At spot={[x, BELT_Y + 4]} scale={rule}>
        <g data-tone={listens ? 'runtime' : 'bad'}>
          <path
            d="M-30 0H30L18 26V50H-18V26Z"
            fill="var(--pen)"
            stroke="var(--pen)"
            stroke-width="3"
            stroke-linejoin="round"
          />
          <Text y={13} color="#fff" isBold>
            rule
          </Text>
        </g>
      </At>
      <At spot={[x, FLOOR]} scale={created}>
        <Ball
          tone={listens ? 'good' : hasStopped ? 'quiet' : 'runtime'}
          radius={radius}
          name={label}
          note={radius < 32 ? undefined : state}
        />
      </At>
      {lost.map(([at], index) => {
        const place = Math.min(index, PILE_MAX - 1);
        const pile: Spot = [x - radius - 12, FLOOR - 13 * place];
        const bounced = between(now, at + DESCENT_MS, at + DESCENT_MS + BOUNCE_MS);
        return (
          <At
            key={at}
            spot={pointOnArc(top, pile, bounced, 22)}
            scale={mix(0.85, 0.7, bounced)}
            turn={bounced * (place % 2 ? 8 : -8)}
            opacity={now < at + DESCENT_MS || (index > place && bounced === 1) ? 0 : 1}
          >
            <Envelope tone="bad" />
          </At>
        );
      })}
    </>
  );
}
