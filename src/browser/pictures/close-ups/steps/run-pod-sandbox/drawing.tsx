/** Step 17's drawing: the sandbox's trays rise, and pause drops in. If pause ends, containerd builds new trays. */
import type { ComponentChildren } from 'preact';
import { between, eased } from '../../../clock/motion.ts';
import { Fade, Line } from '../../../shapes/block.tsx';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { At, type Spot, Wire } from '../../kit/place.tsx';
import type { Backdrop } from '../node/backdrop.ts';
import { type Camera, GEAR, KUBELET_ROOF, onTray, PAUSE_SEAT, seatAt, seen } from '../node/floor-plan.ts';
import { EDGE, Label, LeftOut } from '../node/labels.tsx';
import { Seat } from '../node/seat.tsx';
import { Faint, Kubelet, MountedVolumes, NodeStage, Runtime, StoredImage, Trays } from '../node/stage.tsx';
import { type Facts, hasExited, hasOwnNetwork, type Sandbox, typesOf } from './facts.ts';
import { TrayNames } from './tray-names.tsx';

const SNORE = 'M0 0h7l-7 8h7m5-20h10l-10 11h10';
const wide: Camera = { origin: [8, 152], zoom: 1.2 };
const narrow: Camera = { origin: [-16, 126], zoom: 1 };

/** The sandbox that's on the node at a moment of the animation. Each number goes from 0 to 1. */
interface SandboxMoment {
  readonly sandbox: Sandbox;
  readonly isSecond: boolean;
  readonly network: number;
  readonly pause: number;
  readonly joined: number;
  /** The processes that end in this run do so. */
  readonly exited: number;
  /** New containers take their places. */
  readonly restarted: number;
}

function momentOf({ facts: { sandbox, previous }, progress }: DrawingProps<Facts>): SandboxMoment {
  const again = progress('Again');
  if (previous && again > 0)
    return {
      sandbox,
      isSecond: true,
      network: between(again, 0.1, 0.4),
      pause: between(again, 0.4, 0.75),
      joined: between(again, 0.75, 1),
      exited: 0,
      restarted: 0,
    };
  return {
    sandbox: previous ?? sandbox,
    isSecond: false,
    network: progress('Network'),
    pause: progress('pause'),
    joined: progress('Join'),
    exited: progress('Exit'),
    restarted: again,
  };
}

export function Drawing(props: DrawingProps<Facts>): ComponentChildren {
  const { facts, time, progress, width } = props;
  const { backdrop, isDeleted } = facts;
  const camera = width === WIDE ? wide : narrow;
  const moment = momentOf(props);
  const { sandbox, network, pause, joined, exited, restarted } = moment;
  const closed = sandbox.isReady ? 0 : eased(exited, 0.5, 1);
  const grown = typesOf(sandbox, 'pod').map((type, level) =>
    type === 'network' ? between(network, 0, 0.8) : between(pause, 0.1 * level, 0.1 * level + 0.3),
  );
  const trays = grown.reduce((sum, share) => sum + share, 0);
  const seat = (index: number): Spot => seen(camera, seatAt(index, trays));
  const radius = 27 * camera.zoom;
  const names = namesToDraw(sandbox, backdrop);
  const pauseEnded = sandbox.isReady ? 0 : between(exited, 0, 0.4);
  const isCalling = exited === 0 || restarted > 0;
  const callLeft = width === WIDE ? 30 : EDGE;
  const holder = holderOf(moment, pauseEnded > 0);
  return (
    <>
      <NodeStage camera={camera}>
        <Faint>
          <StoredImage made={backdrop.isCached ? 1 : between(progress('Join'), 0, 0.3)} />
        </Faint>
        <Runtime turns={time} />
        <Kubelet />
        <Fade to={1 - 0.75 * closed}>
          <Trays grown={grown} />
        </Fade>
        <MountedVolumes backdrop={backdrop} />
      </NodeStage>
      <Fade to={Number(isCalling)}>
        <Wire
          way={[
            [callLeft + 60, 18],
            [callLeft + 228, 18],
          ]}
          tone="kubelet"
          width={3}
          hasArrow
        />
        <Label
          at={[callLeft + 144, 18]}
          title={joined > 0 && !moment.isSecond ? 'StartContainer' : 'RunPodSandbox'}
          tone="kubelet"
        />
      </Fade>
      <Label
        at={[callLeft, 18]}
        anchor="start"
        to={seen(camera, KUBELET_ROOF, -10)}
        title="kubelet"
        tone="kubelet"
      />
      <Label at={[callLeft + 232, 18]} anchor="start" to={seen(camera, GEAR, 26, -2)} title="containerd" />
      {names.map((name, index) => (
        <Resident
          key={name}
          name={name}
          spot={seat(index)}
          radius={radius}
          moment={moment}
          isDeleted={isDeleted}
        />
      ))}
      <Seat
        spot={seat(PAUSE_SEAT)}
        radius={radius}
        name="pause"
        note={pause <= 0.4 ? 'not yet' : undefined}
        tone="quiet"
        started={between(pause, 0.4, 1)}
        ended={pauseEnded}
        isFailed={pauseEnded > 0 && !isDeleted}
      />
      <At
        spot={seen(camera, seatAt(PAUSE_SEAT, trays), 2, -66)}
        opacity={between(pause, 0.9, 1) - pauseEnded}
      >
        <Line d={SNORE} color="var(--ink)" width={1.8} />
      </At>
      {holder && (
        <Label
          {...holder}
          at={[width === WIDE ? 40 : EDGE, 310]}
          anchor="start"
          to={seen(camera, seatAt(PAUSE_SEAT, trays), pause > 0.5 ? -18 : -40, -8)}
          isMain
        />
      )}
      <Label
        at={[width - EDGE, 310]}
        anchor="end"
        tone={trays === 0 ? 'quiet' : 'runtime'}
        note={network > 0.6 ? sandbox.address : undefined}
        to={network === 0 ? seen(camera, onTray(0, 200)) : undefined}
        title={
          trays === 0 && pause === 0
            ? 'no sandbox yet'
            : closed > 0.5
              ? 'stopped sandbox'
              : moment.isSecond
                ? 'new sandbox'
                : 'sandbox'
        }
      />
      <TrayNames
        sandbox={sandbox}
        camera={camera}
        width={width}
        hasNetwork={network > 0.6}
        hasOthers={pause > 0.5}
      />
      <LeftOut at={[EDGE, 250]} anchor="start" backdrop={backdrop} drawn={names} />
    </>
  );
}

/** The sandbox's containers, and as many of those that haven't started as there are seats for. */
function namesToDraw(sandbox: Sandbox, { containers }: Backdrop): string[] {
  const names = new Set([...sandbox.containers.map(({ name }) => name), ...containers]);
  return [...names].slice(0, PAUSE_SEAT).sort((a, b) => containers.indexOf(a) - containers.indexOf(b));
}

/** The words that point to pause, or to its empty seat. */
function holderOf(
  { sandbox, network, pause }: SandboxMoment,
  hasEnded: boolean,
): { title: string; note: string } | undefined {
  if (hasEnded) return { title: 'pause has ended', note: 'with its sandbox' };
  if (pause > 0.5)
    return {
      title: 'pause sleeps',
      note: typesOf(sandbox, 'pod').length > 0 ? 'to hold the sandbox' : 'with nothing to hold',
    };
  return network > 0.6 && hasOwnNetwork(sandbox)
    ? { title: 'a Linux namespace', note: 'with no process yet' }
    : undefined;
}

interface ResidentProps {
  readonly name: string;
  readonly spot: Spot;
  readonly radius: number;
  readonly moment: SandboxMoment;
  readonly isDeleted: boolean;
}

/** A container's process, which may end and be replaced. */
function Resident({ moment, isDeleted, ...seat }: ResidentProps): ComponentChildren {
  const { sandbox, joined, exited, restarted } = moment;
  const container = sandbox.containers.find(({ name }) => name === seat.name);
  if (!container || joined === 0) return <Seat {...seat} started={0} note="not yet" />;
  if (container.isFinishedInit) return <Seat {...seat} started={0} note="done" />;
  if (container.isRunning && container.isReplacement && restarted > 0)
    return <Seat {...seat} started={restarted} note="new" />;
  const ended = hasExited(container) ? between(exited, 0.3, 0.9) : 0;
  return (
    <Seat
      {...seat}
      started={joined}
      ended={ended}
      note={ended > 0 ? 'ended' : undefined}
      isFailed={ended > 0 && !isDeleted}
    />
  );
}
