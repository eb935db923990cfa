/**
 * Step 4's drawing: a road from the laptop to the API server, kubectl's discovery cache, and each command's
 * requests.
 */
import type { ComponentChildren } from 'preact';
import { between, eased, mix } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Document, Envelope, Slip } from '../../../shapes/document.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import type { DrawingProps } from '../../close-up.ts';
import { Box, Stamp, Tag } from '../../kit/basic-shapes.tsx';
import { ApiServer } from '../../kit/components.tsx';
import { At, pointAlong, pointOnArc, type Spot } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { Laptop, NEW_POD, ON_SCREEN, Road, Terminal } from '../client/machines.tsx';
import { type Facts, isForSchema, type KubectlCall, type KubectlRequest } from './facts.ts';
import { groupIntoRounds } from './stops.tsx';

/** The y coordinates of the road's two lanes, for requests and for replies. */
const [ROAD, BACK] = [100, 126];
const CACHE = 208;
const LISTS = 218;
const ROWS_ABOVE_STAMP = 2;
/** The values of `Trip.share` at which a request is in the middle of the road, and inside the API server. */
const [MIDWAY, INSIDE] = [0.3, 0.55];
/**
 * Captures the API prefix and the resource in a request's path, such as `/apis/apps/v1` and `deployments`.
 */
const RESOURCE_PATH = /^(\/api\/[^/]+|\/apis\/[^/]+\/[^/]+)(?:\/namespaces\/[^/]+)?\/([^/]+)/;

interface Trip {
  readonly call: KubectlCall;
  readonly request: KubectlRequest;
  /** The round trip's progress, from 0 (not sent yet) to 1 (the reply is back). */
  readonly share: number;
}

function tripsOf({ facts, progress }: DrawingProps<Facts>): Trip[] {
  return groupIntoRounds(facts).flatMap(({ call, requests, stops: [sent, answered] }) => {
    const time = progress(sent) * (requests.length - 1 + MIDWAY) + progress(answered) * (1 - MIDWAY);
    return requests.map((request, index) => ({ call, request, share: between(time, index, index + 1) }));
  });
}

const toneOf = (request: KubectlRequest): Tone =>
  request.isDiscovery || isForSchema(request) ? 'quiet' : 'kubectl';
const isSaved = ({ isDiscovery, status = 500 }: KubectlRequest): boolean => isDiscovery && status < 400;

export function Drawing(props: DrawingProps<Facts>): ComponentChildren {
  const { facts, width } = props;
  const margin = width > 400 ? 30 : 6;
  const [laptop, server] = [margin + 50, width - margin - 56];
  const door: Spot = [server - 26, ROAD + 8];
  const trips = tripsOf(props);
  const moving = trips.find(({ share }) => share > 0.001 && share < 0.999);
  const listWidth = (width - 2 * margin - 14) / 2;
  const cardOf = (path: string): Spot =>
    path === '/api' ? [laptop - 7, CACHE - 44] : [laptop + 7, CACHE - 34];
  const cards = ['/api', '/apis'].filter(
    (path) =>
      facts.calls[0]?.isCached ||
      trips.some(({ request, share }) => request.path === path && isSaved(request) && share >= 0.999),
  );
  const hasCache = cards.length > 0 || trips.some(({ request, share }) => request.isDiscovery && share > 0);
  const podTrip = trips.find(({ request }) => request.method === 'POST' && request.path.endsWith('/pods'));
  return (
    <>
      <Road from={laptop} to={server} y={ROAD} />
      <Road from={server} to={laptop} y={BACK} tone="server" />
      <At spot={[laptop, BACK + 11]} scale={1.1}>
        <Laptop />
      </At>
      {podTrip?.share === 0 && (
        <At spot={[laptop + 62, ROAD + 22]} scale={0.85}>
          <Document bars={NEW_POD} />
        </At>
      )}
      <At spot={[server, BACK + 24]}>
        <At spot={[0, -35]} scale={1.1}>
          <ApiServer />
        </At>
        <Text y={16} tone="server" isBold>
          API server
        </Text>
      </At>
      <At spot={[laptop, CACHE]} opacity={Number(hasCache)}>
        <path data-tone="kubectl" d="M-44-30-38-42H38L44-30Z" fill="var(--body-left)" />
      </At>
      {cards.map((path) => (
        <At key={path} spot={cardOf(path)}>
          <Card />
        </At>
      ))}
      {moving && moving.share > INSIDE && moving.request.status !== undefined && (
        <Reply
          trip={moving}
          from={[door[0], BACK]}
          to={isSaved(moving.request) ? cardOf(moving.request.path) : [laptop + 20, BACK]}
        />
      )}
      <At spot={[laptop, CACHE]} opacity={Number(hasCache)}>
        <path data-tone="kubectl" d="M-44-30H44L41 0H-41Z" fill="var(--pen)" />
        <Text y={-15} color="#fff" isBold>
          cache
        </Text>
      </At>
      <At spot={[laptop + 54, CACHE - 15]}>
        <Lookup trips={trips} width={width - laptop - 60} />
      </At>
      {moving && moving.share <= INSIDE && (
        <Letter trip={moving} way={[[laptop, ROAD], [(laptop + server) / 2, ROAD - 8], door]} />
      )}
      {moving && (
        <At
          spot={moving.request.isDiscovery ? [width / 2, 54] : [Math.max(width / 2 - 48, 128), 14]}
          opacity={between(moving.share, 0.1, 0.25) * (1 - between(moving.share, 0.4, INSIDE))}
        >
          <Text tone={toneOf(moving.request)} width={width - 116} isBold>
            {moving.request.path}
          </Text>
        </At>
      )}
      {facts.calls.map((call, index) => (
        <At key={index} spot={[margin + index * (listWidth + 14), LISTS]}>
          <List
            call={call}
            number={index + 1}
            trips={trips.filter((trip) => trip.call === call)}
            width={listWidth}
          />
        </At>
      ))}
    </>
  );
}

/** Draws a request as an envelope, which grows and opens midway, and then shrinks into the API server. */
function Letter({
  trip: { request, share },
  way,
}: {
  trip: Trip;
  way: readonly [Spot, Spot, Spot];
}): ComponentChildren {
  const [left, entered] = [eased(share, 0, MIDWAY), eased(share, MIDWAY, INSIDE)];
  const open = left - entered;
  const spot = entered > 0 ? pointOnArc(way[1], way[2], entered) : pointOnArc(way[0], way[1], left);
  return (
    <At spot={spot} scale={mix(0.2, 0.85, open)}>
      <g data-tone={toneOf(request)}>
        {request.hasBody && (
          <>
            <path d="M-48-28 0-58 48-28Z" fill="var(--body-left)" />
            <At spot={[0, mix(30, request.method === 'PATCH' ? -14 : 0, open)]} scale={1.45}>
              {request.method === 'PATCH' ? <Slip tone="kubectl" /> : <Document bars={NEW_POD} />}
            </At>
          </>
        )}
        <path
          d={request.hasBody ? 'M-48-28 0-4 48-28V32H-48Z' : 'M-48-28H48V32H-48Z'}
          fill="var(--pen)"
          stroke="#fff"
          stroke-width="2"
          stroke-linejoin="round"
        />
        <Line d="M-48-28 0-4 48-28" color="#fff" width={2} />
        <Text y={14} size={19} color="#fff" isBold>
          {request.method}
        </Text>
      </g>
    </At>
  );
}

/** Draws a reply. A discovery reply is an index card that drops into the cache. Others go to the laptop. */
function Reply({
  trip: { request, share },
  from,
  to,
}: {
  trip: Trip;
  from: Spot;
  to: Spot;
}): ComponentChildren {
  const back = eased(share, INSIDE, 1);
  if (isSaved(request))
    return (
      <At
        spot={pointAlong([from, [to[0] + 70, from[1]], [to[0], to[1] - 20], to], back)}
        scale={Math.min(1, 0.3 + 5 * back)}
      >
        <Card />
      </At>
    );
  return (
    <At spot={pointOnArc(from, to, back)} opacity={Math.min(8 * back, 8 * (1 - back))}>
      <Tag tone="server">{`${request.status}`}</Tag>
    </At>
  );
}

/** Shows the discovery cache's entry for the latest request, such as "pods → /api/v1", or "not found". */
function Lookup({ trips, width }: { trips: readonly Trip[]; width: number }): ComponentChildren {
  const trip = trips.findLast(({ share }) => share > 0);
  if (!trip) return null;
  const { unknownKind } = trip.call;
  const [, prefix, kind] = RESOURCE_PATH.exec(trip.request.path) ?? [];
  if (!unknownKind && !kind) return null;
  return (
    <At opacity={unknownKind ? 1 : between(trip.share, 0, 0.1)}>
      <Text anchor="start" tone={unknownKind ? 'bad' : 'server'} width={width} isBold>
        {unknownKind ? `${unknownKind} → not found` : `${kind} → ${prefix}`}
      </Text>
    </At>
  );
}

const Card = (): ComponentChildren => (
  <g data-tone="server">
    <Box width={58} height={38} radius={3} fill="#fff" stroke="var(--pen)" />
    <Line
      d="M-21-12h14M-1-12h22M-21-5h18M3-5h14M-21 2h11M-4 2h24M-21 9h16M1 9h17"
      color="var(--pen)"
      width={2.5}
    />
  </g>
);

/** Draws a command and the requests that it has sent so far. The second command also shows its outcome. */
function List(props: {
  call: KubectlCall;
  number: number;
  trips: readonly Trip[];
  width: number;
}): ComponentChildren {
  const { call, number, trips, width } = props;
  const hasStarted = number === 1 || trips.some(({ share }) => share > 0);
  if (!hasStarted) return null;
  return (
    <>
      <Terminal width={width} height={28} />
      <Text x={10} y={14} anchor="start" color={ON_SCREEN} width={width - 14} isCode>
        {`${number}: ${call.line.replace(/^kubectl /, '').replace(/ (?:--|-f ).*/, ' …')}`}
      </Text>
      {call.outcome && number > 1 && trips.length <= ROWS_ABOVE_STAMP && (
        <At spot={[width - widthOf(call.outcome, { size: 17 }) / 2 - 18, 56 + 21 * trips.length]}>
          <Stamp tone={call.hasFailed ? 'bad' : 'good'} shown={between(trips.at(-1)?.share ?? 0, 0.9, 1)}>
            {call.outcome}
          </Stamp>
        </At>
      )}
      {trips.map(({ request, share }, row) => (
        <At key={row} spot={[0, 42 + 21 * row]} opacity={between(share, MIDWAY + 0.1, INSIDE)}>
          <At spot={[13, 8]} scale={0.66}>
            <Envelope tone={toneOf(request)} />
          </At>
          <Text x={30} anchor="start" tone={toneOf(request)} width={width - 60}>
            {`${request.method} ${request.path.replace(/^(\/openapi).*/, '$1').replace(/^\/apis?\/.+\//, '…/')}`}
          </Text>
          <At opacity={between(share, 0.9, 1)}>
            <Text x={width - 4} anchor="end" tone={(request.status ?? 500) < 400 ? 'good' : 'bad'} isBold>
              {`${request.status ?? '–'}`}
            </Text>
          </At>
        </At>
      ))}
    </>
  );
}
