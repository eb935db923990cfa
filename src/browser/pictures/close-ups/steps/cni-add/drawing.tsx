/**
 * Step 18's drawing: a CNI plugin connects the Pod's network with a veth pair, drawn as a cable, and assigns
 * an address. Later, a packet uses both.
 */
import type { ComponentChildren } from 'preact';
import { between, eased } from '../../../clock/motion.ts';
import { type TrayArea, TrayHalf } from '../../../shapes/tray.tsx';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { ErrorBox } from '../../kit/basic-shapes.tsx';
import { At, type Spot, Wire } from '../../kit/place.tsx';
import { truncateToWidth } from '../../kit/text.tsx';
import {
  CABLE,
  GEAR,
  type NodeCamera,
  PAUSE_SEAT,
  pickForSize,
  seatAt,
  toScreen,
  trayAt,
} from '../node/floor-plan.ts';
import { EDGE, Label, OmittedContainers } from '../node/labels.tsx';
import { Seat } from '../node/seat.tsx';
import { NodeStage, Runtime, Trays, VethPair } from '../node/stage.tsx';
import { type Facts, processNameOf } from './facts.ts';
import { Plugin } from './plugin.tsx';
import { Trip } from './trip.tsx';

interface Layout {
  readonly camera: NodeCamera;
  /** The positions of the four labels. */
  readonly network: Spot;
  readonly address: Spot;
  readonly cable: Spot;
  readonly route: Spot;
}

const layouts: Readonly<Record<'tall' | 'wide' | 'narrow', Layout>> = {
  tall: {
    camera: { origin: [-28, 164], zoom: 1.35 },
    network: [480, 92],
    address: [462, 292],
    cable: [306, 388],
    route: [92, 388],
  },
  wide: {
    camera: { origin: [-6, 122], zoom: 1.15 },
    network: [476, 84],
    address: [462, 222],
    cable: [306, 312],
    route: [90, 312],
  },
  narrow: {
    camera: { origin: [-62, 124], zoom: 1 },
    network: [302, 62],
    address: [289, 210],
    cable: [200, 312],
    route: [74, 312],
  },
};
const NODE_NETWORK: TrayArea = { at: [2, 192, 0], width: 42, depth: 78 };

export function Drawing(props: DrawingProps<Facts>): ComponentChildren {
  const { facts, progress, width, height } = props;
  const { backdrop, cable, failure, packet, running } = facts;
  const layout = pickForSize(props, layouts);
  const { camera } = layout;
  const laying = progress('Cable');
  const started = progress('Start');
  const changed = eased(progress('Send'), 0, 0.3);
  const hasNetwork = Boolean(cable ?? failure);
  const laid = eased(laying, 0, 1) * (failure ? 0.5 : 1);
  const names = [...new Set([...running, ...backdrop.containers])].slice(0, PAUSE_SEAT);
  return (
    <>
      <NodeStage camera={camera} bounds={[0, 0, width, height]}>
        <Runtime turns={progress('Plugin')} />
        {hasNetwork && <Trays grown={[1]} />}
        <NodeNetwork area={hasNetwork ? NODE_NETWORK : trayAt(0)} />
        {hasNetwork && laying > 0 && (
          <VethPair
            laid={packet?.missing === 'cable' ? laid - changed : laid}
            unplugged={packet?.isPluggedIn === false ? changed : 0}
          />
        )}
      </NodeStage>
      {names.map((name, index) => (
        <Seat
          key={name}
          spot={toScreen(camera, seatAt(index, 1))}
          radius={27 * camera.zoom}
          name={processNameOf(facts, name)}
          note={started <= 0.45 ? 'not yet' : running.includes(name) ? undefined : 'absent'}
          started={running.includes(name) ? between(started, 0.45, 1) : 0}
        />
      ))}
      {facts.hasPause && started > 0 && (
        <Seat
          spot={toScreen(camera, seatAt(PAUSE_SEAT, 1))}
          radius={24}
          name="pause"
          tone="quiet"
          started={between(started, 0, 0.55)}
        />
      )}
      <Label
        part="network"
        at={layout.network}
        to={toScreen(camera, [284, 150, 12])}
        title={hasNetwork ? 'Pod’s network' : 'node’s network'}
        tone={hasNetwork ? 'runtime' : 'quiet'}
      />
      <Label at={toScreen(camera, GEAR, 82, -4)} to={toScreen(camera, GEAR, 27, -4)} title="containerd" />
      <CableLabels {...props} layout={layout} isChanged={changed > 0.5} />
      <Plugin facts={facts} progress={progress} camera={camera} laid={laid} />
      <Label
        at={[width - EDGE, 26]}
        anchor="end"
        title="Later"
        note={`kubectl: ${facts.status}`}
        tone="kubectl"
        opacity={between(started, 0, 0.3)}
      />
      <OmittedContainers
        at={[EDGE, width === WIDE ? 26 : 110]}
        anchor="start"
        backdrop={backdrop}
        drawn={names}
      />
      {failure && (
        <At spot={[width / 2, height - EDGE]} opacity={eased(laying, 0.85, 1)}>
          <ErrorBox width={width - 2 * EDGE}>{failure.message}</ErrorBox>
        </At>
      )}
      {packet && (
        <Trip
          packet={packet}
          camera={camera}
          listener={seatAt(running.length > 1 ? 0.5 : 0, 1)}
          sent={progress('Send')}
          answered={progress('Answer')}
        />
      )}
    </>
  );
}

/** Draws the node's network namespace as a gray tray. */
const NodeNetwork = ({ area }: { area: TrayArea }): ComponentChildren => (
  <>
    <TrayHalf area={area} grown={1} tone="quiet" />
    <TrayHalf area={area} grown={1} tone="quiet" isFront />
  </>
);

interface CableLabelsProps extends DrawingProps<Facts> {
  readonly layout: Layout;
  /**
   * Whether the animation has reached the point where the program's changes to the cable and route take
   * effect.
   */
  readonly isChanged: boolean;
}

/** Labels the cable and its two ends, with an arrow from the node's address range to the Pod's address. */
function CableLabels({ facts, progress, layout, isChanged }: CableLabelsProps): ComponentChildren {
  const { camera } = layout;
  const { node, cable, range, packet } = facts;
  if (!cable) return null;
  const addressing = progress('Address');
  const isGone = isChanged && packet?.missing === 'cable';
  const isDown = isChanged && packet?.isPluggedIn === false;
  // Linux drops a route when its link goes down.
  const isCut = isDown || (isChanged && packet?.missing !== undefined);
  const laid = between(progress('Cable'), 0.8, 1);
  const hasCable = laid > 0 && !isGone;
  const hasAddress = addressing > 0.6 && !isGone;
  const [x, y] = layout.address;
  const cableNote = isGone ? 'deleted' : isDown ? 'unplugged' : 'a virtual cable';
  const route = isCut ? 'no route' : `route: ${cable.address}`;
  return (
    <>
      <Label
        part="address"
        at={layout.address}
        to={toScreen(camera, CABLE.at(1), 7, -1)}
        title={hasAddress ? cable.address : 'no address'}
        note={hasCable ? `${cable.podEnd}, the Pod’s end` : undefined}
        tone={hasAddress ? 'runtime' : 'quiet'}
        isMain={hasAddress}
        opacity={laid}
      />
      {range && (
        <>
          <Wire
            way={[
              [x, y + 42],
              [x, y + 24],
            ]}
            tone="runtime"
            drawn={isGone ? 0 : between(addressing, 0, 0.6)}
            hasArrow
          />
          <Label
            at={[x, y + 62]}
            title={range}
            note={`${truncateToWidth(node, 64)}’s range`}
            tone="quiet"
            opacity={between(addressing, 0, 0.2)}
          />
        </>
      )}
      <Label
        at={layout.cable}
        to={toScreen(camera, CABLE.at(0.6))}
        title="veth pair"
        note={cableNote}
        tone={isGone || isDown ? 'bad' : 'runtime'}
        opacity={laid}
      />
      <Label
        at={layout.route}
        to={toScreen(camera, [2, 236, 6])}
        title={`${truncateToWidth(node, 56)}’s network`}
        note={addressing > 0.75 ? route : undefined}
        tone={isCut ? 'bad' : 'quiet'}
      />
    </>
  );
}
