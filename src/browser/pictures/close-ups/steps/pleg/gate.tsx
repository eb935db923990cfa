/** The gate between a Service's requests and a Pod. It stands on the origin, and is open while the Pod is ready. */
import type { ComponentChildren } from 'preact';
import { Line } from '../../../shapes/block.tsx';
import { At } from '../../kit/place.tsx';
import { Box } from '../../kit/things.tsx';

const GATE_HEIGHT = 44;
const GATE_LIFT = 40;

export const Gate = ({ open }: { open: number }): ComponentChildren => (
  <g data-tone="quiet">
    <Line
      d={`M-9 0V${-GATE_HEIGHT - GATE_LIFT}M9 0V${-GATE_HEIGHT - GATE_LIFT}`}
      color="var(--mid)"
      width={2}
    />
    <At spot={[0, -GATE_HEIGHT / 2 - open * GATE_LIFT]}>
      <Box width={13} height={GATE_HEIGHT} radius={3} fill="var(--ink)" />
      <Line d="M-5-9 5-16M-5 3 5-4M-5 15 5 8" color="var(--paper)" width={3} />
    </At>
  </g>
);
