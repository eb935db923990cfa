/** Draws a node, with a chip for each CPU that the Pod has reserved. */
import type { ComponentChildren } from 'preact';
import { clamp, pop } from '../../../clock/motion.ts';
import { Block, Line, repeatPath, Shadow } from '../../../shapes/block.tsx';
import { memo } from '../../../shapes/memo.tsx';
import { onFront, onGround, rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { At } from '../../kit/place.tsx';
import type { Resource } from './facts.ts';

const PINS = repeatPath(4, (pin) => `M${pin * 6 - 9}-17v34M-17 ${pin * 6 - 9}h34`);

/** Draws a CPU chip. `share` is the fraction that's filled, from 0 to 1. */
const Chip = ({ share }: { share: number }): ComponentChildren => (
  <>
    <Line d={PINS} color="var(--mid)" width={2.4} />
    <rect
      x="-13.5"
      y="-13.5"
      width="27"
      height="27"
      rx="4"
      fill="var(--card)"
      stroke="var(--solid)"
      stroke-width="1.5"
    />
    <rect x="-13.5" y="-13.5" width={rounded(27 * share)} height="27" rx="4" fill="var(--solid)" />
    <rect x="-6" y="-6" width="12" height="12" rx="2" fill="var(--tint)" />
  </>
);

const SIDE = 92;
const NODE_HEIGHT = 26;
/** The maximum number of sockets to draw. On a node with more CPUs, each socket stands for several. */
const MAX_SOCKETS = 16;

interface NodeProps {
  readonly cpus: number;
  /** The fractions of the node's CPUs and memory that are reserved. */
  readonly reserved: Readonly<Record<Resource, number>>;
  readonly tones: Readonly<Record<Resource, Tone>>;
  /** The progress of the animation that shows the reservation, from 0 to 1. */
  readonly landed: number;
}

/** Draws a node with a socket per CPU and a memory gauge. The origin is the center of its top face. */
export const NodeWithSockets = memo<NodeProps>(({ cpus, reserved, tones, landed }) => {
  const sockets = clamp(Math.round(cpus), 1, MAX_SOCKETS);
  const columns = Math.max(2, Math.ceil(Math.sqrt(sockets)));
  const spareRows = columns - Math.ceil(sockets / columns);
  const pitch = (SIDE - 8) / columns;
  const corner = [-SIDE / 2, -SIDE / 2, -NODE_HEIGHT] as const;
  return (
    <g data-tone="quiet">
      <Shadow at={corner} of={[SIDE, SIDE, 8]} length={8} />
      <Block material="base" at={corner} size={[SIDE, SIDE, NODE_HEIGHT]} radius={8} />
      <g transform={onGround([4 - SIDE / 2, 4 - SIDE / 2, 0])}>
        {Array.from({ length: sockets }, (_, socket) => {
          const share = clamp(reserved.cpu * sockets - socket);
          return (
            <At
              key={socket}
              spot={[
                (Math.floor(socket / columns) + 0.5 + spareRows / 2) * pitch,
                ((socket % columns) + 0.5) * pitch,
              ]}
              scale={pitch / 40}
            >
              <rect
                x="-15"
                y="-15"
                width="30"
                height="30"
                rx="4"
                fill="var(--base-front)"
                stroke="var(--base-left)"
              />
              <At scale={share > 0 ? pop(landed) : 0}>
                <g data-tone={tones.cpu}>
                  <Chip share={share} />
                </g>
              </At>
            </At>
          );
        })}
      </g>
      <g transform={onFront([12 - SIDE / 2, SIDE / 2, -7])}>
        <rect width={SIDE - 24} height="12" rx="2" fill="var(--base-left)" />
        {reserved.memory > 0 && (
          <rect
            data-tone={tones.memory}
            width={rounded(landed * Math.max(4, clamp(reserved.memory) * (SIDE - 24)))}
            height="12"
            rx="2"
            fill="var(--solid)"
          />
        )}
      </g>
    </g>
  );
});
