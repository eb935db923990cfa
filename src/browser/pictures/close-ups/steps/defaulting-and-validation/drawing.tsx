/**
 * Draws defaulting and validation (step 8): the Pod's spec as YAML, next to a gate that represents
 * validation. If the Pod requests resources, its node replaces the gate at the end.
 */

import type { ComponentChildren } from 'preact';
import { between, eased } from '../../../clock/motion.ts';
import { Document } from '../../../shapes/document.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { ErrorBox } from '../../kit/basic-shapes.tsx';
import { POD_BARS } from '../../kit/components.tsx';
import { Part } from '../../kit/part.tsx';
import { At, type Spot } from '../../kit/place.tsx';
import { LINE_HEIGHT, Text, wrapText } from '../../kit/text.tsx';
import { GATE_ROAD, GateRoad } from '../gate/gate-road.tsx';
import type { Facts, Resource, ResourceAmount } from './facts.ts';
import { NodeWithSockets } from './hardware.tsx';
import { SHEET_PADDING, SpecSheet, selectVisibleLines, TITLE_HEIGHT } from './spec-sheet.tsx';

const MARGIN = 8;
/** The height reserved for the gate in the narrow drawing, where it's below the YAML. */
const GATE_ROOM = 88;

const toneOf = (amount: ResourceAmount | undefined): Tone =>
  amount?.origin === 'sent' ? 'kubectl' : 'server';

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const isWide = width === WIDE;
  const error = errorOf(facts);
  const errorHeight = error ? wrapText(error, width - 28, 8).length * LINE_HEIGHT + 14 : 0;
  const room = HEIGHT - 2 * (MARGIN + SHEET_PADDING) - TITLE_HEIGHT - errorHeight - (isWide ? 0 : GATE_ROOM);
  const lines = selectVisibleLines(facts, Math.floor(room / LINE_HEIGHT));
  const pitch = isWide ? Math.min(26, room / lines.length) : LINE_HEIGHT;
  const below = MARGIN + 2 * SHEET_PADDING + TITLE_HEIGHT + lines.length * pitch + 6;
  const scale = isWide
    ? 0.68
    : Math.min(0.72, (HEIGHT - errorHeight - below) / (GATE_ROAD.above + GATE_ROAD.below));
  const gate: Spot = isWide ? [418, 190] : [140, below + GATE_ROAD.above * scale];
  const judged = progress('Check') + progress('Read');
  const placed = facts.node ? progress('Node') : 0;
  return (
    <>
      <At spot={[MARGIN, MARGIN]}>
        <SpecSheet
          facts={facts}
          lines={lines}
          progress={progress}
          width={isWide ? 332 : width - 2 * MARGIN}
          pitch={pitch}
        />
      </At>
      <At spot={gate} opacity={1 - between(placed, 0, 0.3)}>
        <At scale={scale}>
          <GateRoad
            gate="validation"
            arrived={eased(progress('Check'), 0, 0.3)}
            judged={between(judged, 0.2, 1)}
            isRefused={error !== undefined}
          >
            <Document bars={POD_BARS.slice(0, 3 + Math.round(3 * progress('Defaults')))} />
          </GateRoad>
        </At>
        <Text x={isWide ? 70 : 140} y={isWide ? -120 : -24} tone="server" isBold>
          API server
        </Text>
      </At>
      <At spot={isWide ? [436, 140] : [96, (below + HEIGHT) / 2 - 10]} opacity={between(placed, 0.3, 0.5)}>
        <NodeReservation facts={facts} landed={between(placed, 0.5, 1)} isWide={isWide} />
      </At>
      {error !== undefined && (
        <At spot={[width / 2, HEIGHT - 4]} opacity={eased(judged, 0.4, 0.9)}>
          <ErrorBox width={width - 12}>{error}</ErrorBox>
        </At>
      )}
    </>
  );
}

function NodeReservation(props: { facts: Facts; landed: number; isWide: boolean }): ComponentChildren {
  const {
    facts: { node, requests, qosClass },
    landed,
    isWide,
  } = props;
  if (!node) return null;
  const share = (resource: Resource): number => (requests[resource]?.value ?? 0) / (node[resource] || 1);
  return (
    <>
      <At scale={isWide ? 1.25 : 0.78}>
        <NodeWithSockets
          cpus={node.cpu}
          reserved={{ cpu: share('cpu'), memory: share('memory') }}
          tones={{ cpu: toneOf(requests.cpu), memory: toneOf(requests.memory) }}
          landed={landed}
        />
      </At>
      <At spot={isWide ? [0, 100] : [156, requests.memory ? -20 : -8]}>
        <Part name="requests" padding={6}>
          <Text color="var(--ink)" width={180}>
            {share('cpu') >= 1 ? `${node.name} is full` : node.name}
          </Text>
          <Text
            y={19}
            tone={toneOf(requests.cpu)}
            isBold
          >{`${requests.cpu?.value ?? 0} of ${node.cpu} CPUs reserved`}</Text>
          {requests.memory && (
            <>
              <Text
                y={38}
                tone={toneOf(requests.memory)}
                width={180}
                isBold
              >{`and ${requests.memory.text} of memory`}</Text>
              <Text y={57}>{`QoS class: ${qosClass}`}</Text>
            </>
          )}
        </Part>
      </At>
    </>
  );
}

/**
 * Returns the API server's error if it couldn't decode or validate the Pod. Only the first mistake is
 * included.
 */
function errorOf({ unreadable, mistakes: [first] = [] }: Facts): string | undefined {
  if (unreadable !== undefined) return `400: ${unreadable}`;
  return first && `422: ${first.field}: ${first.message}`;
}
