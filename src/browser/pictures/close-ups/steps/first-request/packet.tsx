/** Draws a packet as an envelope, and the label with its new destination. Both are centered on the origin. */
import type { ComponentChildren } from 'preact';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { Box } from '../../kit/basic-shapes.tsx';
import { At } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';

export const PACKET_WIDTH = 124;
const PACKET_HEIGHT = 76;
/** How far below the envelope's middle a new label goes. */
export const NEW_LABEL_Y = 20;

export const AddressLabel = ({ tone, children }: { tone: Tone; children: string }): ComponentChildren => (
  <>
    <Box tone={tone} width={102} height={22} radius={4} fill="var(--pen)" />
    <Text color="#fff" width={100} isBold>
      {children}
    </Text>
  </>
);

interface PacketProps {
  readonly to: string;
  readonly port: number;
  readonly tone: Tone;
  /** How much of the destination is crossed out, from 0 to 1. */
  readonly struck?: number;
  /** The address that has replaced the original destination. */
  readonly rewritten?: string | undefined;
  /** Whether to use a dashed outline, which marks where the packet was before it moved on. */
  readonly isTrace?: boolean;
}

export function Packet({ to, port, tone, struck = 0, rewritten, isTrace }: PacketProps): ComponentChildren {
  const [side, top] = [PACKET_WIDTH / 2, -PACKET_HEIGHT / 2];
  const length = Math.min(widthOf(to), 100) + 8;
  return (
    <g data-tone={tone}>
      <Box
        width={PACKET_WIDTH}
        height={PACKET_HEIGHT}
        radius={7}
        fill="var(--card)"
        stroke="var(--ink-soft)"
        isDashed={isTrace}
      />
      <Line d={`M${5 - side} ${top + 4} 0 ${top + 24}l${side - 5}-20`} color="var(--ink-soft)" width={1.3} />
      <Text y={top + 9} tone={tone}>{`:${port}`}</Text>
      <At spot={[0, 10 - 14 * struck]}>
        <Text tone={tone} width={110} isBold>
          {to}
        </Text>
        {struck > 0 && (
          <Line
            d={`M${rounded(-length / 2)} 0h${rounded(struck * length)}`}
            color="var(--accent)"
            width={1.2}
          />
        )}
      </At>
      {rewritten && (
        <At spot={[0, NEW_LABEL_Y]}>
          <AddressLabel tone="runtime">{rewritten}</AddressLabel>
        </At>
      )}
    </g>
  );
}
