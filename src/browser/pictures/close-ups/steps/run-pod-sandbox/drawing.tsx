/**
 * Draws step 17: the sandbox's Linux namespaces, as a stack of trays. A file holds the network namespace
 * open, and the pause process holds the others.
 */

import type { ComponentChildren } from 'preact';
import { between, eased } from '../../../clock/motion.ts';
import { Fade, Line } from '../../../shapes/block.tsx';
import { type DrawingProps, TALL, WIDE } from '../../close-up.ts';
import { ErrorBox } from '../../kit/basic-shapes.tsx';
import { Part } from '../../kit/part.tsx';
import { At, type Spot, Wire } from '../../kit/place.tsx';
import type { Backdrop } from '../node/backdrop.ts';
import {
  GEAR,
  KUBELET_ROOF,
  type NodeCamera,
  onTray,
  PAUSE_SEAT,
  pickForSize,
  seatAt,
  toScreen,
} from '../node/floor-plan.ts';
import { EDGE, Label, LeaderLine, OmittedContainers } from '../node/labels.tsx';
import { Seat } from '../node/seat.tsx';
import { Kubelet, NodeStage, Runtime, Trays } from '../node/stage.tsx';
import {
  type Facts,
  hasExited,
  hasNoProcesses,
  hasOwnNetwork,
  namespacesOwnedBy,
  type Sandbox,
} from './facts.ts';
import { Holders } from './holders.tsx';
import { PairDrawing } from './pair-drawing.tsx';

const SNORE = 'M0 0h7l-7 8h7m5-20h10l-10 11h10';
const tall: NodeCamera = { origin: [8, 200], zoom: 1.3 };
const wide: NodeCamera = { origin: [24, 158], zoom: 1.1 };
const narrow: NodeCamera = { origin: [-8, 134], zoom: 0.95 };

/** The sandbox at one moment of the animation. Each number is the progress of a phase, from 0 to 1. */
interface SandboxMoment {
  readonly sandbox: Sandbox;
  readonly isSecond: boolean;
  readonly network: number;
  readonly pause: number;
  readonly joined: number;
  /** The progress of the phase in which processes exit. */
  readonly exited: number;
  /** The progress of the phase in which new containers replace those that exited. */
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
  const { facts, time, progress, width, height } = props;
  const { backdrop, isDeleted } = facts;
  const camera = pickForSize(props, { tall, wide, narrow });
  if (facts.pair) return <PairDrawing {...props} pair={facts.pair} camera={camera} />;
  const moment = momentOf(props);
  const { sandbox, network, pause, joined, exited, restarted } = moment;
  const closed = hasNoProcesses(sandbox) ? eased(exited, 0.6, 1) : 0;
  const removed = isDeleted && !facts.previous ? closed : progress('Remove');
  const grown = namespacesOwnedBy(sandbox, 'pod').map((type, level) =>
    sandbox.inFiles.includes(type)
      ? between(network, 0, 0.8) - removed
      : between(pause, 0.1 * level, 0.1 * level + 0.3) - closed,
  );
  const trays = grown.reduce((sum, share) => sum + share, 0);
  const seat = (index: number): Spot => toScreen(camera, seatAt(index, trays));
  const radius = 27 * camera.zoom;
  const names = namesToDraw(sandbox, backdrop);
  const pauseEnded = sandbox.isReady ? 0 : between(exited, 0, 0.4);
  const isCalling = exited === 0 || restarted > 0;
  const callLeft = width === WIDE ? 30 : EDGE;
  const callY = height === TALL ? 40 : 18;
  return (
    <>
      <NodeStage camera={camera} bounds={width === WIDE ? undefined : [0, -40, width, height]}>
        <Runtime turns={time} />
        <Kubelet />
        <Trays grown={grown} />
      </NodeStage>
      <Fade to={Number(isCalling)}>
        <Wire
          way={[
            [callLeft + 60, callY],
            [callLeft + 228, callY],
          ]}
          tone="kubelet"
          width={3}
          hasArrow
        />
        <Label
          at={[callLeft + 144, callY]}
          title={joined > 0 && !moment.isSecond ? 'StartContainer' : 'RunPodSandbox'}
          tone="kubelet"
        />
      </Fade>
      <Label
        at={[callLeft, callY]}
        anchor="start"
        to={toScreen(camera, KUBELET_ROOF, -10)}
        title="kubelet"
        tone="kubelet"
      />
      <Label
        at={[callLeft + 232, callY]}
        anchor="start"
        to={toScreen(camera, GEAR, 26, -2)}
        title="containerd"
      />
      {names.map((name, index) => (
        <Part name={name} key={name}>
          <ContainerProcess
            name={name}
            spot={seat(index)}
            radius={radius}
            moment={moment}
            isDeleted={isDeleted}
          />
        </Part>
      ))}
      <Seat
        spot={seat(PAUSE_SEAT)}
        radius={radius}
        name="pause"
        note={pause <= 0.4 ? 'not yet' : pauseEnded > 0.5 ? 'ended' : undefined}
        tone="quiet"
        started={between(pause, 0.4, 1)}
        ended={pauseEnded}
        isFailed={pauseEnded > 0 && !isDeleted}
      />
      <At
        spot={toScreen(camera, seatAt(PAUSE_SEAT, trays), 2, -66)}
        opacity={between(pause, 0.9, 1) - pauseEnded}
      >
        <Line d={SNORE} color="var(--ink)" width={1.8} />
      </At>
      <Label
        at={[width - EDGE, toScreen(camera, onTray(0, 270), 0, 52)[1]]}
        anchor="end"
        part="namespaces"
        tone={trays === 0 ? 'quiet' : 'runtime'}
        to={toScreen(camera, onTray(0, 250))}
        title={nameTrays(moment, closed > 0.5)}
        note={hasOwnNetwork(sandbox) && network > 0.5 && removed < 0.5 ? sandbox.address : undefined}
      />
      {/* Extend the label's line across all the trays, which together are the sandbox. */}
      {trays > 1 && (
        <LeaderLine
          way={[0, trays - 1].map((level) => toScreen(camera, onTray(level, 250)))}
          tone="runtime"
        />
      )}
      <Holders
        sandbox={sandbox}
        camera={camera}
        width={width}
        height={height}
        file={between(network, 0.5, 1)}
        pause={between(pause, 0.8, 1)}
        isFileRemoved={removed > 0.5}
        hasPauseEnded={pauseEnded > 0.5}
        isEmpty={closed > 0.5}
      />
      <OmittedContainers at={[width - EDGE, callY + 36]} anchor="end" backdrop={backdrop} drawn={names} />
      {facts.error && (
        <At spot={[width / 2, height - EDGE]} opacity={progress('Error')}>
          <ErrorBox width={332}>{facts.error}</ErrorBox>
        </At>
      )}
    </>
  );
}

/** Labels the sandbox's namespaces, drawn as trays. Before pause starts, only the network's exists. */
function nameTrays({ sandbox, isSecond, network, pause }: SandboxMoment, isStopped: boolean): string {
  if (pause === 0) return network > 0 && hasOwnNetwork(sandbox) ? 'network' : 'no sandbox yet';
  if (isStopped) return 'stopped sandbox';
  return isSecond ? 'new sandbox' : 'sandbox';
}

/** Picks the containers to draw next to the pause process, preferring those already in the sandbox. */
function namesToDraw(sandbox: Sandbox, { containers }: Backdrop): string[] {
  const names = new Set([...sandbox.containers.map(({ name }) => name), ...containers]);
  return [...names].slice(0, PAUSE_SEAT).sort((a, b) => containers.indexOf(a) - containers.indexOf(b));
}

interface ContainerProcessProps {
  readonly name: string;
  readonly spot: Spot;
  readonly radius: number;
  readonly moment: SandboxMoment;
  readonly isDeleted: boolean;
}

/** Draws a container's process as it starts, exits or is replaced. */
function ContainerProcess({ moment, isDeleted, ...seat }: ContainerProcessProps): ComponentChildren {
  const { sandbox, joined, exited, restarted } = moment;
  const container = sandbox.containers.find(({ name }) => name === seat.name);
  if (!container || joined === 0) return <Seat {...seat} started={0} note="not yet" />;
  if (container.isFinishedInit) return <Seat {...seat} started={0} note="done" />;
  if (container.isRunning && container.isReplacement && restarted > 0)
    return <Seat {...seat} started={restarted} note="new" />;
  const ended = hasExited(container) ? between(exited, 0.3, 0.6) : 0;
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
