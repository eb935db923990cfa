/** Step 18's drawing: a plugin carries a cable and an address to the Pod's tray. Later, a packet takes the same way. */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Envelope } from '../../../shapes/document.tsx';
import type { DrawingProps } from '../../close-up.ts';
import { Ball, TRAY_FLOOR, Tray } from '../../kit/linux.tsx';
import { At, along, type Spot, thrown, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, PassOrFail, Reason, Tag } from '../../kit/things.tsx';
import { ballOutline, dropped, Missing } from '../node/scenery.tsx';
import { Cable, cableBetween } from './cable.tsx';
import type { Facts, Packet } from './facts.ts';

const TRAYS_Y = 208;
const INSIDE_Y = TRAYS_Y - TRAY_FLOOR;
const SOCKET_Y = TRAYS_Y + 16;
const DECK_Y = 34;
const CONTAINER_X = 32;
const CONTAINER_RADIUS = 40;
const PLUGIN_RADIUS = 28;

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { cable, failure, packet } = facts;
  if (!cable && !failure)
    return (
      <At spot={[width / 2, TRAYS_Y + 30]}>
        <Tray name="node’s network" width={width - 60} height={110} tone="quiet" isPale />
        <Residents facts={facts} started={progress('Start')} />
      </At>
    );
  const [nodeWidth, podWidth] = [width * 0.36, width * 0.54];
  const [nodeX, podX] = [width * 0.2, width * 0.71];
  const [laying, addressing, sending] = [progress('Cable'), progress('Address'), progress('Send')];
  const laid = eased(laying, 0.2, 1) * (failure ? 0.5 : 1);
  const unplugged = packet?.isPluggedIn === false ? dropped(between(sending, 0, 0.4)) : 0;
  const changed = eased(sending, 0, 0.3);
  const cableLeft = packet?.missing === 'cable' ? 1 - changed : 1;
  // Linux drops a route when its link goes down.
  const routeLeft = packet?.missing || packet?.isPluggedIn === false ? 1 - changed : 1;
  const way = cableBetween([nodeX, SOCKET_Y], [podX, SOCKET_Y], unplugged);
  const deck: Spot = [nodeX, DECK_Y];
  const route: Spot = [nodeX, TRAYS_Y - 106];
  const label: Spot = [podX, TRAYS_Y - 122];
  const [fetched, brought] = [eased(addressing, 0, 0.35), eased(addressing, 0.4, 0.75)];
  const address = thrown(deck, label, brought, 20);
  const tip = way[Math.round(laid * (way.length - 1))] ?? deck;
  const plugin = thrown(
    [tip[0] + 36, Math.min(334, tip[1] + 56)],
    [address[0] + 62, address[1] + 72],
    fetched,
  );

  return (
    <>
      {cable && (
        <At spot={deck}>
          <Deck />
        </At>
      )}
      <At opacity={1 - eased(laying, 0.2, 1)}>
        <Wire way={way} tone="quiet" isDashed />
      </At>
      <At spot={label} opacity={1 - eased(addressing, 0.4, 0.6)}>
        <Tag tone="quiet">no address</Tag>
      </At>
      <At opacity={cableLeft}>
        <Cable way={way} laid={laid} />
      </At>
      <At spot={route} opacity={packet?.missing ? changed : 0}>
        <Tag tone="bad">no route</Tag>
      </At>
      {cable && (
        <At opacity={eased(addressing, 0.75, 0.9) * routeLeft}>
          <Wire way={[route, [nodeX, INSIDE_Y - 4]]} tone="runtime" isDashed hasArrow />
          <At spot={route}>
            <Tag tone="runtime">{`route: ${cable.address}`}</Tag>
          </At>
        </At>
      )}
      <At spot={[podX, DECK_Y]} opacity={eased(progress('Start'), 0.8, 1)}>
        <Tag tone="kubectl" width={podWidth}>{`kubectl: ${facts.status}`}</Tag>
      </At>
      <At spot={[nodeX, TRAYS_Y]}>
        <Socket />
        <Tray name="node’s network" width={nodeWidth} height={96} tone="quiet" isPale />
        {packet && (
          <At spot={[0, -TRAY_FLOOR]} scale={pop(between(sending, 0, 0.2))}>
            <Ball tone="kubectl" radius={26} name={packet.port === undefined ? 'ping' : 'curl'} />
          </At>
        )}
      </At>
      <At spot={[podX, TRAYS_Y]}>
        <Socket />
        <Tray name="Pod’s network" width={podWidth} height={122} isPale />
        <Residents facts={facts} started={progress('Start')} />
        <At spot={[22, 20]} opacity={eased(addressing, 0.1, 0.3) * cableLeft}>
          <Text anchor="start" tone="runtime" isCode>
            {cable?.podEnd ?? ''}
          </Text>
        </At>
      </At>
      <At opacity={eased(addressing, 0.7, 0.85) * cableLeft}>
        <Wire way={[label, [podX + podWidth / 2 - 3, label[1]]]} tone="runtime" />
        <Wire way={[label, [podX - podWidth / 2 + 3, label[1]]]} tone="runtime" />
      </At>
      {cable && (
        <At spot={address} scale={mix(1, 1.25, brought)} opacity={eased(addressing, 0, 0.2) * cableLeft}>
          <Tag tone="runtime" isCode>
            {cable.address}
          </Tag>
        </At>
      )}
      <At spot={plugin} scale={pop(between(laying, 0, 0.2))} opacity={1 - eased(addressing, 0.8, 1)}>
        <Ball tone={failure && laying > 0.9 ? 'bad' : 'runtime'} radius={PLUGIN_RADIUS} name="plugin" />
      </At>
      {failure && (
        <At spot={[width / 2, 80]} opacity={eased(laying, 0.85, 1)}>
          <Reason width={width - 16}>{failure.message}</Reason>
        </At>
      )}
      {packet && (
        <Trip packet={packet} way={way} ends={[nodeX, podX]} sent={sending} answered={progress('Answer')} />
      )}
    </>
  );
}

const Socket = (): ComponentChildren => (
  <At spot={[0, 2]}>
    <Box width={34} height={10} radius={3} fill="var(--ink-soft)" />
  </At>
);

/** The node's free addresses are a deck of cards. */
const Deck = (): ComponentChildren => (
  <>
    {[3, 2, 1, 0].map((depth) => (
      <At key={depth} spot={[0, 5 * depth]} turn={depth % 2 ? -2 : 2}>
        <Box width={100} height={24} radius={8} tone="runtime" fill="var(--card)" stroke="var(--solid)" />
      </At>
    ))}
    <Line d="M-32 0h10m7 0h16m7 0h6m7 0h10" color="var(--mid)" width={4} />
    <Text y={42} tone="runtime">
      free addresses
    </Text>
  </>
);

/** pause and a container drop into the tray that stands on the origin. */
function Residents({
  facts: { hasPause, container },
  started,
}: {
  facts: Facts;
  started: number;
}): ComponentChildren {
  const height = (from: number, to: number): number =>
    mix(-70, -TRAY_FLOOR, dropped(between(started, from, to)));
  return (
    <>
      <At spot={[-46, height(0, 0.55)]} opacity={hasPause ? between(started, 0, 0.15) : 0}>
        <Ball tone="quiet" radius={26} name="pause" />
      </At>
      <At spot={[CONTAINER_X, height(0.45, 1)]} opacity={between(started, 0.45, 0.6)}>
        {container ? (
          <Ball tone="good" radius={CONTAINER_RADIUS} name={container} />
        ) : (
          <>
            <Missing d={ballOutline(CONTAINER_RADIUS)} />
            <Text y={-CONTAINER_RADIUS} width={70} lines={2}>
              no container
            </Text>
          </>
        )}
      </At>
    </>
  );
}

interface TripProps {
  readonly packet: Packet;
  readonly way: readonly Spot[];
  readonly ends: readonly [nodeX: number, podX: number];
  readonly sent: number;
  readonly answered: number;
}

/** A packet only goes past the tray's floor if a program listens there. Otherwise, Linux answers it. */
function Trip({ packet, way, ends: [nodeX, podX], sent, answered }: TripProps): ComponentChildren {
  const { port, outcome, isPluggedIn, missing } = packet;
  const entersCable = isPluggedIn && !missing;
  const sender: Spot = [nodeX, INSIDE_Y - 66];
  const reachesProgram = outcome === 'answered' && port !== undefined;
  const last: Spot[] = reachesProgram
    ? [
        [podX, INSIDE_Y],
        [podX + CONTAINER_X, INSIDE_Y - 14],
      ]
    : [];
  const astray: Spot[] = missing
    ? [[nodeX - 44, INSIDE_Y - 52]]
    : [
        [nodeX, SOCKET_Y],
        [nodeX - 14, 318],
      ];
  const trip: Spot[] = [sender, ...(entersCable ? [...way, ...last] : astray)];
  const back = eased(answered, 0.1, 0.85);
  const isGood = outcome === 'answered';
  const out = eased(sent, entersCable ? 0.15 : 0.4, 0.95);
  return (
    <>
      <At spot={along(trip, out - back)} turn={entersCable ? 0 : -25 * out} opacity={between(sent, 0.1, 0.2)}>
        <At spot={[0, 12]}>
          <Envelope tone={answered < 0.05 ? 'kubectl' : isGood ? 'good' : 'bad'} />
        </At>
      </At>
      {isPluggedIn && outcome !== 'lost' && !reachesProgram && (
        <At spot={[podX - 50, SOCKET_Y + 4]} scale={pop(between(answered, 0, 0.2))}>
          <Tag tone={isGood ? 'good' : 'bad'}>Linux</Tag>
        </At>
      )}
      <At spot={[nodeX + 30, INSIDE_Y - 62]}>
        <PassOrFail
          isGood={isGood}
          shown={outcome === 'lost' ? between(sent, 0.85, 1) : between(answered, 0.8, 1)}
        />
      </At>
    </>
  );
}
