/**
 * Animates the CNI plugin: it comes out of containerd, lays the cable (a veth pair) to the Pod, and exits.
 */
import type { ComponentChildren } from 'preact';
import { between, eased, mix } from '../../../clock/motion.ts';
import { Fade } from '../../../shapes/block.tsx';
import { mixPoints, type Point } from '../../../shapes/projection.ts';
import type { DrawingProps } from '../../close-up.ts';
import { Tag } from '../../kit/basic-shapes.tsx';
import { Ball } from '../../kit/linux.tsx';
import { At, pointAlong, pointOnArc, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { GEAR, type NodeCamera, toScreen } from '../node/floor-plan.ts';
import { ballOutline, Missing } from '../node/scenery.tsx';
import type { Facts } from './facts.ts';
import { ON_NODE } from './trip.tsx';

const RADIUS = 29;
/** Where the plugin stands once the cable has reached the Pod. */
const AT_THE_POD: Point = [226, 254, 0];

interface PluginProps extends Pick<DrawingProps<Facts>, 'facts' | 'progress'> {
  readonly camera: NodeCamera;
  /** The fraction of the cable that has been laid, from 0 to 1. */
  readonly laid: number;
}

export function Plugin({
  facts: { cable, failure },
  progress,
  camera,
  laid,
}: PluginProps): ComponentChildren {
  const arrived = eased(progress('Plugin'), 0, 0.9);
  const exiting = progress('Exit');
  const exited = between(exiting, 0.6, 1);
  const corner = toScreen(camera, [50, 80, 0]);
  const way = [toScreen(camera, [126, 70, 6]), corner, toScreen(camera, ON_NODE, -22, -56)];
  const spot =
    laid > 0
      ? toScreen(camera, mixPoints(ON_NODE, AT_THE_POD, laid))
      : pointAlong([...way.slice(0, 2), toScreen(camera, ON_NODE)], arrived);
  return (
    <Fade to={1 - between(progress('Start'), 0, 0.3)}>
      <Fade to={1 - between(laid, 0, 0.3)}>
        <Wire way={way} tone="runtime" width={3} drawn={arrived} hasArrow />
        <At spot={corner} opacity={between(arrived, 0.6, 0.9)}>
          <Tag tone="runtime" isCode>
            ADD
          </Tag>
        </At>
      </Fade>
      <At spot={spot} opacity={exited}>
        <path d={ballOutline(RADIUS)} fill="var(--card)" />
        <Missing d={ballOutline(RADIUS)} />
        <Text y={-RADIUS - 9} color="var(--ink)" isBold>
          plugins
        </Text>
        <Text y={9 - RADIUS} color="var(--ink)">
          exited
        </Text>
      </At>
      <At spot={spot} scale={mix(0.3, 1, arrived)} opacity={between(arrived, 0, 0.2) - exited}>
        <Ball
          tone={failure && progress('Cable') > 0.9 ? 'bad' : 'runtime'}
          radius={RADIUS}
          name="CNI"
          note="plugins"
        />
      </At>
      {cable && (
        <At
          spot={pointOnArc(spot, toScreen(camera, GEAR, -6, 62), eased(exiting, 0, 0.7), 30)}
          opacity={between(exiting, 0, 0.15)}
        >
          <Tag tone="runtime">{`result: ${cable.address}`}</Tag>
        </At>
      )}
    </Fade>
  );
}
