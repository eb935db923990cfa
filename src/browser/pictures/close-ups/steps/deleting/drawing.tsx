/** Draws a Pod's deletion: the stored Pod and its kubelet on the left, and the container on the right. */
import type { ComponentChildren } from 'preact';
import { between, eased, pulse } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Document, Slip } from '../../../shapes/document.tsx';
import { type DrawingProps, HEIGHT } from '../../close-up.ts';
import { Box, Tag, Tower } from '../../kit/basic-shapes.tsx';
import { At, pointOnArc, type Spot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Containerd } from '../node/scenery.tsx';
import { type Facts, formatWholeSeconds } from './facts.ts';
import { Fuse } from './fuse.tsx';
import { FLOOR, Processes, StopSignal, Weight } from './signals.tsx';

const POD = ['kubectl', 'kubectl', 'server', 'server', 'kubelet', 'kubelet'] as const;

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const x = width * 0.68;
  const kubelet = width * 0.145;
  const containerd: Spot = [width * 0.385, 162];
  const parts = { facts, progress, x };
  return (
    <>
      <rect
        x={-width}
        y={FLOOR}
        width={3 * width}
        height={HEIGHT}
        data-tone="quiet"
        fill="var(--mid)"
        opacity=".5"
      />
      <Runtime progress={progress} spot={containerd} kubelet={kubelet} />
      <StoredPod {...parts} x={kubelet} />
      <Processes {...parts} />
      <Weight {...parts} />
      <Fuse facts={facts} progress={progress} end={x} />
      <StopSignal {...parts} start={[containerd[0] + 20, containerd[1] - 16]} />
    </>
  );
}

interface RuntimeProps extends Pick<DrawingProps<Facts>, 'progress'> {
  readonly spot: Spot;
  readonly kubelet: number;
}

/** Draws containerd and the kubelet's call to it. containerd's gear icon turns when it sends a signal. */
function Runtime({ progress, spot, kubelet }: RuntimeProps): ComponentChildren {
  const called = eased(progress('Kubelet'), 0.6, 1);
  const way: Spot[] = [
    [kubelet + 28, 256],
    [spot[0], 256],
    [spot[0], spot[1] + 38],
  ];
  return (
    <>
      <Wire way={way} tone="kubelet" drawn={called} hasArrow />
      <At spot={spot}>
        <At spot={[0, 2]} scale={0.7}>
          <Containerd turns={progress('Signal') + progress('Kill')} />
        </At>
        <Text y={26} tone="runtime">
          containerd
        </Text>
      </At>
    </>
  );
}

function StoredPod({
  facts,
  progress,
  x,
}: Pick<DrawingProps<Facts>, 'facts' | 'progress'> & { x: number }): ComponentChildren {
  const { goneAt, isConfirmed, finalizers } = facts;
  const [marked, seen, removal] = [progress('Delete'), progress('Kubelet'), progress('Remove')];
  const pod: Spot = [x, 174];
  const roof: Spot = [x, FLOOR - 72];
  const gone = goneAt === undefined ? 0 : eased(removal, 0.55, 0.9);
  return (
    <>
      <At spot={[x, 118]}>
        <Box tone="server" width={98} height={124} radius={10} />
      </At>
      <Text x={x} y={68} tone="server">
        Pod in the
      </Text>
      <Wire way={[pod, roof]} tone="kubelet" width={7} isPale />
      <At spot={[x, FLOOR - 22]} scale={0.62}>
        <Tower tone="kubelet" awake={eased(seen, 0.2, 0.4) - eased(removal, 0.3, 0.6)} />
      </At>
      <Text x={x} y={85} tone="server" isBold>
        API server
      </Text>
      <Text x={x} y={FLOOR + 5} tone="kubelet" isBold>
        kubelet
      </Text>
      <At opacity={isConfirmed ? eased(removal, 0.3, 0.55) : 0}>
        <Wire
          way={[
            [x, 236],
            [x, pod[1] + 6],
          ]}
          tone="kubelet"
          width={3}
          hasArrow
        />
        <Text x={x + 9} y={216} anchor="start" tone="kubelet">
          stopped
        </Text>
      </At>
      <At spot={[x, pod[1] - 39]} opacity={gone}>
        <Box tone="server" width={57} height={78} radius={3} fill="none" stroke="var(--solid)" isDashed />
        <Text y={-9} tone="server">
          gone
        </Text>
        <Text y={9} tone="server" isBold>
          {formatWholeSeconds(goneAt ?? 0)}
        </Text>
      </At>
      <At spot={[pod[0], pod[1] - 30 * gone]} opacity={1 - gone}>
        <At scale={1.5}>
          <Document bars={POD} />
        </At>
        <At spot={[0, -36]} turn={-9} scale={2 - eased(marked, 0, 0.3)} opacity={eased(marked, 0, 0.3)}>
          <Tag tone="server">Terminating</Tag>
        </At>
        <At
          spot={[0, -6]}
          opacity={finalizers.length > 0 ? 1 : 0}
          turn={12 * pulse(between(removal, 0.55, 0.8))}
        >
          <g data-tone="bad">
            <Line d="M-6 0v-5a6 6 0 0 1 12 0v5" color="var(--solid)" width={3} />
            <rect x="-11" width="22" height="17" rx="3" fill="var(--solid)" />
          </g>
        </At>
      </At>
      <At
        spot={pointOnArc(pod, roof, eased(seen, 0, 0.4))}
        scale={0.6}
        opacity={eased(seen, 0, 0.1) - eased(seen, 0.4, 0.6)}
      >
        <Document bars={POD} isCopy />
      </At>
      <At
        spot={pointOnArc(roof, pod, eased(removal, 0, 0.55))}
        opacity={isConfirmed ? eased(removal, 0, 0.1) - eased(removal, 0.55, 0.7) : 0}
      >
        <Slip tone="kubelet" />
      </At>
    </>
  );
}
