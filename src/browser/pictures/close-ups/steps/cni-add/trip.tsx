/** Animates a packet from the node to the Pod and back, along a cable that represents the veth pair. */
import type { ComponentChildren } from 'preact';
import { between, eased, pop } from '../../../clock/motion.ts';
import { Envelope } from '../../../shapes/document.tsx';
import { type Point, shifted } from '../../../shapes/projection.ts';
import { PassOrFail } from '../../kit/basic-shapes.tsx';
import { Ball } from '../../kit/linux.tsx';
import { At, pointAlong } from '../../kit/place.tsx';
import { CABLE, type NodeCamera, onTray, toScreen } from '../node/floor-plan.ts';
import { Label } from '../node/labels.tsx';
import type { Packet } from './facts.ts';

/** The position of the node's own processes: first the CNI plugin, and later curl or ping. */
export const ON_NODE: Point = [24, 212, 0];

interface TripProps {
  readonly packet: Packet;
  readonly camera: NodeCamera;
  /** Where the packet ends up if a program listens for it. Otherwise, Linux answers at the cable's end. */
  readonly listener: Point;
  readonly sent: number;
  readonly answered: number;
}

export function Trip({ packet, camera, listener, sent, answered }: TripProps): ComponentChildren {
  const { port, outcome, isPluggedIn, missing } = packet;
  const entersCable = isPluggedIn && !missing;
  const isGood = outcome === 'answered';
  const reachesProgram = isGood && port !== undefined;
  const points = entersCable
    ? [
        CABLE.at(0.14),
        ...CABLE.upTo(1).slice(1),
        reachesProgram ? shifted(listener, 0, 0, -8) : onTray(1, 176),
      ]
    : [ON_NODE, shifted(CABLE.at(0), 0, 0, 26)];
  const way = points.map((point) => toScreen(camera, point));
  return (
    <>
      <At spot={toScreen(camera, ON_NODE)} scale={pop(between(sent, 0, 0.2))}>
        <Ball tone="kubectl" radius={22} name={port === undefined ? 'ping' : 'curl'} />
      </At>
      <At
        spot={pointAlong(way, eased(sent, 0.2, 0.95) - eased(answered, 0.1, 0.85))}
        opacity={between(sent, 0.1, 0.2)}
      >
        <At spot={[0, 12]}>
          <Envelope tone={answered < 0.05 ? 'kubectl' : isGood ? 'good' : 'bad'} />
        </At>
        <At spot={[18, -12]} scale={0.85}>
          <PassOrFail
            isGood={isGood}
            shown={outcome === 'lost' ? between(sent, 0.85, 1) : between(answered, 0.8, 1)}
          />
        </At>
      </At>
      {outcome !== 'lost' && !reachesProgram && (
        <Label
          at={toScreen(camera, CABLE.at(1), -8, -28)}
          anchor="start"
          to={toScreen(camera, CABLE.at(1), 0, -6)}
          title={isGood ? 'Linux answers' : 'Linux refuses'}
          tone={isGood ? 'good' : 'bad'}
          opacity={between(answered, 0, 0.2)}
        />
      )}
    </>
  );
}
