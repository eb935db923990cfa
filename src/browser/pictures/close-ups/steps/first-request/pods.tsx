/** Draws a Service's Pods, and the client's requests to them. drawing.tsx draws the first request. */
import type { ComponentChildren } from 'preact';
import { between, eased } from '../../../clock/motion.ts';
import { Envelope } from '../../../shapes/document.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import { Ball } from '../../kit/linux.tsx';
import { At, pointAlong, type Spot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import type { Backend, Facts, ServiceRequest } from './facts.ts';
import { type FirstRequestLayout, NODE_BOTTOM } from './layout.ts';

/** The fraction of the last stop's animation that one request takes. */
const TRIP_FRACTION = 0.3;

/**
 * Returns each request's progress, from 0 to 1. `delivered` is the first request's progress. The others start
 * one after another as `repeated` goes from 0 to 1.
 */
export function requestProgressOf({ requests }: Facts, delivered: number, repeated: number): number[] {
  return requests.map((_, index) => {
    const start = ((index - 1) / Math.max(1, requests.length - 2)) * (1 - TRIP_FRACTION);
    return index === 0 ? delivered : between(repeated, start, Math.min(1, start + TRIP_FRACTION));
  });
}

/**
 * Returns a request's route after kube-proxy's rules have handled it. It leads nowhere if no rule matches,
 * and back to the client if a rule rejects the request.
 */
export function routeOf(
  { hasRule, rules }: Facts,
  { lanes, desk, client }: FirstRequestLayout,
  { address }: ServiceRequest,
): readonly Spot[] {
  const lane = lanes.find((each) => each.address === address);
  if (lane) return lane.way;
  if (hasRule && rules?.action === 'drop') return [desk, [desk[0], 206]];
  // A request without a drawn Pod leaves the node through the gap between the first two rules.
  const gap = (desk[0] * 2) / 3 - 3;
  return hasRule && !address ? [desk, client] : [desk, [gap, desk[1]], [gap, NODE_BOTTOM + 12]];
}

interface Props {
  readonly facts: Facts;
  readonly layout: FirstRequestLayout;
  readonly trips: readonly number[];
}

/** Draws the later requests as small envelopes, which change color when their address is rewritten. */
export function Requests({ facts, layout, trips }: Props): ComponentChildren {
  return facts.requests.map((request, index) => {
    const trip = trips[index] ?? 0;
    const isPast = trip > 0.35;
    const spot = isPast
      ? pointAlong(routeOf(facts, layout, request), between(trip, 0.35, 0.9))
      : pointAlong([layout.client, layout.desk], trip / 0.35);
    return (
      <At
        key={index}
        spot={[spot[0], spot[1] + 12]}
        opacity={index > 0 && trip > 0 ? 1 - eased(trip, 0.85, 1) : 0}
      >
        <Envelope tone={isPast && request.address ? 'runtime' : 'server'} />
      </At>
    );
  });
}

export function Pod({
  facts,
  lane,
  trips,
}: Omit<Props, 'layout'> & { lane: Backend & { pod: Spot; mismatch?: string } }): ComponentChildren {
  const { name, address, isReady, pod, mismatch } = lane;
  const requests = facts.requests.flatMap((request, index) =>
    request.address === address ? { ...request, hasArrived: (trips[index] ?? 0) > 0.85 } : [],
  );
  const isRefusing =
    !facts.areDropped && requests.length > 0 && requests.every(({ isAnswered }) => !isAnswered);
  const arrived = requests.filter(({ hasArrived }) => hasArrived);
  const answered = arrived.filter(({ isAnswered }) => isAnswered).length;
  return (
    <At spot={pod}>
      <At spot={[0, 22]}>
        <Ball
          tone={isReady && !isRefusing ? 'good' : 'quiet'}
          radius={25}
          name={name.length > 6 ? name.slice(-5) : name}
        />
      </At>
      <Text y={33} tone={mismatch ? 'bad' : 'runtime'} width={112}>
        {mismatch ?? address}
      </Text>
      <RequestCount x={42} tone="good" count={answered} />
      <RequestCount x={-42} tone="bad" count={arrived.length - answered} />
    </At>
  );
}

/** Draws an envelope above a number of requests, or nothing for 0. */
const RequestCount = ({ x, tone, count }: { x: number; tone: Tone; count: number }): ComponentChildren => (
  <At spot={[x, -4]} opacity={count > 0 ? 1 : 0}>
    <At scale={0.7}>
      <Envelope tone={tone} />
    </At>
    <Text y={12} tone={tone} size={16} isBold>{`×${count}`}</Text>
  </At>
);
