/** Draws one of the API server's checks, such as authentication, as a gate on a road to the server. */

import type { ComponentChildren } from 'preact';
import { type GateName, gateNames } from '../../../../../explain/questions/requests.ts';
import { between, eased, mix } from '../../../clock/motion.ts';
import { Block, Line } from '../../../shapes/block.tsx';
import { facing, onGround, rounded } from '../../../shapes/projection.ts';
import { gateSigns } from '../../../world/scenery/api-server.tsx';
import { arrowsAlong, wayThrough } from '../../../world/way.ts';
import { PassOrFail } from '../../kit/basic-shapes.tsx';
import { ApiServer } from '../../kit/components.tsx';
import { Part } from '../../kit/part.tsx';
import { Arch, FarPost, GATE_HEIGHT, HALF_WIDTH } from '../validating-admission/gate.tsx';

/** Places along the road. The gate is at 0. */
const [ROAD_START, START, WAITING, THROUGH, TOWER] = [-112, -88, -40, 22, 128];
const arrows = arrowsAlong(
  wayThrough([
    [ROAD_START, 0, 0],
    [TOWER, 0, 0],
  ]),
  31,
);

/** How far the drawing reaches above and below its origin, which is the middle of the gate. */
export const GATE_ROAD = { above: 148, below: 86 };

interface Props {
  readonly gate: GateName;
  /** The progress of the request's approach to the gate, from 0 to 1. */
  readonly arrived: number;
  /** The progress of the decision, from 0 to 1. At 1, the request has passed the gate or been refused. */
  readonly judged: number;
  readonly isRefused: boolean;
  /** Whether the request passes with nothing to check, so that it gets no tick. */
  readonly isUnchecked?: boolean;
  /** The Pod or the envelope that travels. */
  readonly children: ComponentChildren;
}

export function GateRoad({
  gate,
  arrived,
  judged,
  isRefused,
  isUnchecked,
  children,
}: Props): ComponentChildren {
  const passed = isRefused ? 0 : judged;
  const u = mix(mix(START, WAITING, arrived), THROUGH, eased(passed, 0.5, 1));
  const request = <g transform={facing([u, 0, 0])}>{children}</g>;
  return (
    <g data-tone="server">
      <Block
        material="base"
        at={[ROAD_START, -HALF_WIDTH - 16, -8]}
        size={[TOWER - ROAD_START + 50, 2 * HALF_WIDTH + 32, 8]}
        radius={40}
      />
      <rect
        transform={onGround([ROAD_START, -16, 0])}
        width={TOWER - ROAD_START}
        height="32"
        fill="var(--mid)"
      />
      <Line d={arrows} color="var(--paper)" width={2} />
      <g transform={facing([TOWER, 0, 0])}>
        <ApiServer />
      </g>
      <FarPost u={0} tone="server" />
      {u > 0 && request}
      <Arch
        u={0}
        tone="server"
        open={rounded(eased(passed, 0.2, 0.6), 2)}
        isRefusing={isRefused && judged > 0.3}
      />
      {u <= 0 && request}
      <g transform={facing([6, 0, GATE_HEIGHT + 26], 1.5)}>
        <circle r="11" fill="#fff" stroke="var(--pen)" stroke-width="1.5" />
        <path d={gateSigns[gateNames.indexOf(gate)]} fill="var(--pen)" fill-rule="evenodd" />
      </g>
      <g transform={facing([6, HALF_WIDTH + 6, GATE_HEIGHT + 16], 1.2)}>
        <Part name="decision">
          <PassOrFail isGood={!isRefused} shown={isUnchecked ? 0 : between(judged, 0.1, 0.4)} />
        </Part>
      </g>
    </g>
  );
}
