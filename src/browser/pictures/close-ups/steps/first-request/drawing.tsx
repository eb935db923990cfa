/**
 * Step 24's drawing: the addresses of a Service's Pods become kube-proxy rules on the client's node, and one
 * rule rewrites a packet's destination.
 */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pulse } from '../../../clock/motion.ts';
import type { DrawingProps } from '../../close-up.ts';
import { Box, PassOrFail, Sheet, Tag, Tower, UpcomingBox } from '../../kit/basic-shapes.tsx';
import { KubeProxy } from '../../kit/components.tsx';
import { Ball } from '../../kit/linux.tsx';
import { At, pointAlong, pointOnArc, type Spot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import type { Facts } from './facts.ts';
import { computeLayout, type FirstRequestLayout, NODE_BOTTOM, NODE_TOP, SLICE_WIDTH } from './layout.ts';
import { AddressLabel, NEW_LABEL_Y, PACKET_WIDTH, Packet } from './packet.tsx';
import { Pod, Requests, requestProgressOf, routeOf } from './pods.tsx';

type PartProps = Pick<DrawingProps<Facts>, 'facts' | 'progress'> & { readonly layout: FirstRequestLayout };

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const layout = computeLayout(facts, width);
  const { client, desk, lanes } = layout;
  const parts = { facts, progress, layout };
  const trips = requestProgressOf(facts, progress('Deliver'), progress('Repeat'));
  const arrived = eased(Math.max(progress('DNS'), progress('Rewrite')), 0, 0.15);
  const listed = eased(progress('List'), 0, 0.2);
  const hidden = facts.backends.length - lanes.length;
  return (
    <>
      <At spot={[width / 2, (NODE_TOP + NODE_BOTTOM) / 2]}>
        <Box
          tone="kubelet"
          width={width - 12}
          height={NODE_BOTTOM - NODE_TOP}
          radius={14}
          fill="var(--wash)"
          stroke="var(--mid)"
        />
      </At>
      <Text x={16} y={NODE_TOP + 13} anchor="start" tone="kubelet" width={100} isBold>
        {facts.node}
      </Text>
      <Wire way={[client, desk]} tone="server" width={5} isPale drawn={eased(progress('Rewrite'), 0, 0.3)} />
      <At spot={[14, 6]}>
        <Sheet width={SLICE_WIDTH} height={76} />
        <Text x={8} y={13} anchor="start" tone="server" width={SLICE_WIDTH - 22} isBold>
          {`Service ${facts.service}`}
        </Text>
        <Text x={8} y={38} anchor="start" tone="server" width={SLICE_WIDTH - 8}>
          {`${facts.clusterIP}:${facts.servicePort}`}
        </Text>
        <At opacity={listed}>
          <Text x={8} y={60} anchor="start" width={SLICE_WIDTH - 16}>
            {facts.selector}
          </Text>
        </At>
      </At>
      <At opacity={arrived}>
        <DnsLookup {...parts} />
      </At>
      <Upcoming {...parts} />
      <Rules {...parts} />
      <Slice {...parts} />
      {[...lanes, ...layout.unselected].map((lane) => (
        <Pod key={lane.name} facts={facts} lane={lane} trips={trips} />
      ))}
      <At opacity={facts.selector ? listed - eased(progress('Rules'), 0, 0.2) : 0}>
        {lanes.map(({ name, pod: [x, y] }) => (
          <At key={name} spot={[x, y - 36]}>
            <Tag tone="quiet" width={110}>
              {facts.selector}
            </Tag>
          </At>
        ))}
      </At>
      {hidden > 0 && <Text x={width - 8} y={327} anchor="end">{`+${hidden}`}</Text>}
      <Requests facts={facts} layout={layout} trips={trips} />
      <At spot={[client[0], client[1] + 27]}>
        <Ball tone="good" radius={27} name="client" />
      </At>
      <At opacity={arrived}>
        {(facts.requests.length > 0 || facts.unknownName) && <FirstRequest {...parts} />}
      </At>
    </>
  );
}

/** Draws placeholders for the routes to the Pods, with a "?" where a route is picked. */
function Upcoming({ progress, layout: { client, desk, lanes } }: PartProps): ComponentChildren {
  return (
    <At opacity={1 - eased(progress('Rules'), 0.6, 1)}>
      <g class="upcoming" data-tone="runtime">
        <Wire way={[client, desk]} />
        {lanes.map(({ name, way }) => (
          <Wire key={name} way={way} />
        ))}
      </g>
      <At spot={desk}>
        <Box tone="kubelet" width={PACKET_WIDTH} height={56} fill="var(--wash)" />
        <UpcomingBox tone="runtime" width={PACKET_WIDTH} height={56} />
        <Text size={20} tone="runtime" isBold>
          ?
        </Text>
      </At>
    </At>
  );
}

/** Returns the position where the packet waits until its address is rewritten. */
const besideClient = ({ client, desk }: FirstRequestLayout): Spot => [
  Math.min(desk[0], client[0] + 34 + PACKET_WIDTH / 2),
  desk[1],
];

function DnsLookup({ facts, progress, layout }: PartProps): ComponentChildren {
  const { askedFor, unknownName, clusterIP } = facts;
  if (!askedFor && !unknownName) return null;
  const asked = progress('DNS');
  const eye: Spot = [layout.dns[0], layout.dns[1] - 28];
  const [x, y] = besideClient(layout);
  return (
    <>
      <At spot={layout.dns} scale={0.52}>
        <Tower tone="scheduler" awake={pulse(asked)} />
      </At>
      <Text x={layout.dns[0]} y={79} tone="scheduler">
        CoreDNS
      </Text>
      <At spot={[eye[0] + 18, 16]} opacity={unknownName ? 1 : 0}>
        <PassOrFail isGood={false} shown={eased(asked, 0.45, 0.7)} />
      </At>
      {asked > 0 && asked < 0.9 && (
        <At
          spot={pointOnArc(
            [x, y - 50],
            eye,
            eased(asked, 0.15, 0.42) - (unknownName ? 0 : eased(asked, 0.5, 0.9)),
          )}
        >
          {asked < 0.45 || unknownName ? (
            <Tag tone="quiet" width={140}>{`${unknownName ?? askedFor}?`}</Tag>
          ) : (
            <AddressLabel tone="server">{clusterIP}</AddressLabel>
          )}
        </At>
      )}
    </>
  );
}

/** Draws the EndpointSlice, with each Pod's address flying up into it. */
function Slice({ progress, layout: { slice, lanes } }: PartProps): ComponentChildren {
  const listed = progress('List');
  return (
    <At opacity={eased(listed, 0, 0.2)}>
      <At spot={slice}>
        <Sheet width={SLICE_WIDTH} height={76} />
        <Text x={10} y={13} anchor="start" tone="server" isBold>
          EndpointSlice
        </Text>
        {lanes.length === 0 && (
          <Text x={SLICE_WIDTH / 2} y={46} tone="bad">
            empty
          </Text>
        )}
      </At>
      {lanes.map(({ name, address, isReady, pod, row }, index) => (
        <At
          key={name}
          spot={pointOnArc([pod[0], pod[1] + 33], row, eased(listed, 0.1 * index, 0.6 + 0.1 * index))}
        >
          <Text tone="runtime">{address}</Text>
          <At spot={[64, 0]} scale={0.68}>
            <PassOrFail isGood={isReady} shown={eased(listed, 0.8, 1)} />
          </At>
        </At>
      ))}
    </At>
  );
}

/** The labels that replace the routes if no rule leads to a Pod in the drawing. */
const noRouteLabels = {
  reject: 'reject: no endpoints',
  drop: 'drop: no local endpoints',
  forward: 'only to Pods that aren’t shown',
};

/** The arrows from the EndpointSlice to kube-proxy, and on to its rules, relative to kube-proxy's base. */
const FROM_SLICE: readonly Spot[] = [
  [-48, -76],
  [-48, -34],
  [-27, -34],
];
const TO_RULES: readonly Spot[] = [
  [-27, -14],
  [-48, -14],
  [-48, 32],
];

/** Draws kube-proxy and its rules. Each rule is an address label on the route from the node to a Pod. */
function Rules({ facts, progress, layout: { proxy, desk, lanes } }: PartProps): ComponentChildren {
  const written = progress('Rules');
  const roof: Spot = [proxy[0], proxy[1] - 46];
  const usable = lanes.filter(({ isInRules }) => isInRules);
  const chance = `${Math.round(100 / (facts.rules?.endpointCount || 1))}%`;
  return (
    <>
      {usable.map(({ name, way }) => (
        <Wire key={name} way={way.slice(1)} tone="runtime" width={5} isPale drawn={eased(written, 0.6, 1)} />
      ))}
      <At spot={proxy} opacity={eased(written, 0, 0.15)}>
        <At scale={0.54}>
          <KubeProxy awake={pulse(written)} />
        </At>
        <Text y={23} tone="runtime">
          kube-proxy
        </Text>
        <Wire way={FROM_SLICE} tone="server" drawn={eased(written, 0, 0.4)} hasArrow />
        <Wire way={TO_RULES} tone="runtime" drawn={facts.rules ? eased(written, 0.4, 0.8) : 0} hasArrow />
      </At>
      <At opacity={eased(written, 0.8, 1)}>
        <At spot={[desk[0], 193]} opacity={usable.length > 0 ? 1 : 0}>
          <Tag tone="server">{`${facts.clusterIP}:${facts.servicePort}`}</Tag>
        </At>
        <Text x={16} y={213} anchor="start" tone="runtime">
          rules
        </Text>
        {usable.map(({ name, rule: [x] }) => (
          <Text key={name} x={x + 8} y={213} anchor="start" tone="runtime" isBold>
            {chance}
          </Text>
        ))}
      </At>
      {usable.map(({ name, address, port, row, rule }, index) => (
        <At
          key={name}
          spot={pointOnArc(
            pointOnArc(row, roof, eased(written, 0.1 * index, 0.35 + 0.1 * index)),
            rule,
            eased(written, 0.4 + 0.1 * index, 0.8 + 0.1 * index),
          )}
          opacity={eased(written, 0.1 * index, 0.1 + 0.1 * index)}
        >
          <AddressLabel tone="runtime">{`${address}:${port}`}</AddressLabel>
        </At>
      ))}
      <At spot={[desk[0], 232]} opacity={usable.length === 0 ? eased(written, 0.6, 1) : 0}>
        <Tag tone="bad">{facts.rules ? noRouteLabels[facts.rules.action] : 'none for this Service'}</Tag>
      </At>
    </>
  );
}

/** How many times the highlight jumps between rules before it settles on the chosen one. */
const JUMPS = 5;

function FirstRequest({ facts, progress, layout }: PartProps): ComponentChildren {
  const { askedFor, unknownName, clusterIP, requests, hasRule } = facts;
  const [first = { isAnswered: false }] = requests;
  const [rewrite, deliver] = [progress('Rewrite'), progress('Deliver')];
  const name = unknownName ?? (progress('DNS') < 0.9 ? askedFor : undefined);
  const spot = pointOnArc(besideClient(layout), layout.desk, eased(rewrite, 0, 0.3));
  const usable = layout.lanes.filter(({ isInRules }) => isInRules);
  const picked = usable.findIndex(({ address }) => address === first.address);
  const jump = Math.floor(JUMPS * between(rewrite, 0.2, 0.55));
  const considered = picked < 0 ? undefined : usable.at((picked + jump - JUMPS) % usable.length);
  const stuck = considered ? eased(rewrite, 0.6, 0.95) : 0;
  const target = `${considered?.address}:${considered?.port}`;
  const packet = {
    to: name ?? clusterIP,
    port: facts.port,
    tone: unknownName && progress('DNS') > 0.5 ? 'bad' : name ? 'quiet' : 'server',
    struck: stuck,
    rewritten: stuck === 1 ? target : undefined,
  } as const;
  const way = routeOf(facts, layout, first);
  const isLost = !hasRule || facts.rules?.action === 'drop';
  return (
    <>
      {isLost && <Wire way={way} tone="bad" isDashed drawn={eased(deliver, 0, 0.85)} />}
      <At spot={spot} opacity={deliver > 0 ? 1 : 0}>
        <Packet {...packet} isTrace />
      </At>
      <At spot={considered?.rule ?? spot} opacity={considered && rewrite > 0.2 && stuck < 1 ? 1 : 0}>
        <Box width={110} height={30} radius={7} fill="none" stroke="var(--ink)" />
      </At>
      <At
        spot={deliver > 0 ? pointAlong(way, eased(deliver, 0, 0.85)) : spot}
        scale={mix(1, 0.3, eased(deliver, 0, 0.6))}
        opacity={1 - eased(deliver, 0.85, 1)}
      >
        <Packet {...packet} />
      </At>
      {considered && stuck > 0 && stuck < 1 && (
        <At
          spot={pointOnArc(considered.rule, [spot[0], spot[1] + NEW_LABEL_Y], stuck, 16)}
          scale={1 + 0.2 * pulse(stuck)}
        >
          <AddressLabel tone="runtime">{target}</AddressLabel>
        </At>
      )}
      <At
        spot={isLost ? (way.at(-1) ?? spot) : [layout.client[0] + 22, layout.client[1] - 22]}
        opacity={first.address ? 0 : 1}
      >
        <PassOrFail isGood={false} shown={eased(deliver, 0.8, 1)} />
      </At>
    </>
  );
}
