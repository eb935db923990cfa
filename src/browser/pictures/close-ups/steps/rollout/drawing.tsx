/**
 * Step 27's drawing: requests move along a conveyor belt, and fall onto Pods through funnels, which stand for
 * kube-proxy's rules. During a rollout, the rules lag behind the Pods.
 */
import type { ComponentChildren } from 'preact';
import { between, eased, track } from '../../../clock/motion.ts';
import { rounded } from '../../../shapes/projection.ts';
import type { DrawingProps } from '../../close-up.ts';
import { Sheet, Station } from '../../kit/basic-shapes.tsx';
import { KubeProxy } from '../../kit/components.tsx';
import { At, slot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { BackendColumn, BELT_Y, SLICE_Y } from './column.tsx';
import { type Facts, formatTenthsOfSeconds, isDuring } from './facts.ts';
import { History } from './history.tsx';
import { stops } from './stops.tsx';

const CLIENT_X = 40;
const PODS_LEFT = 92;

export function Drawing({ facts, time, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { backends, requests, syncs, moreBackends } = facts;
  const instants = stops(facts).map(({ at }) => at);
  // `track` eases each move, so the cluster's time slows down around each stop.
  const now = track(time, instants);
  const pending = syncs.find(({ from, to }) => from <= now && now < to && to - from > 100);
  const xOf = (index: number): number => slot(index, backends.length, PODS_LEFT + 12, width - 4);
  const pitch = (width - PODS_LEFT - 4) / Math.max(1, backends.length);
  return (
    <>
      <At spot={[8, SLICE_Y - 17]}>
        <Sheet width={width - 16} height={34} />
        <Text x={10} y={17} anchor="start" tone="server" isBold>
          EndpointSlice
        </Text>
      </At>
      <Wire
        way={[
          [CLIENT_X, BELT_Y],
          [width - 14, BELT_Y],
        ]}
        tone="kubelet"
        width={6}
        isPale
      />
      <At spot={[CLIENT_X, 224]} scale={0.54}>
        <KubeProxy awake={pending ? 1 : 0} />
      </At>
      <Text x={CLIENT_X + 2} y={248} tone="runtime">
        kube-proxy
      </Text>
      {pending && (
        <At spot={[CLIENT_X - 16, 140]} opacity={eased(progress('Wait'), 0, 0.2)}>
          <Timer left={1 - between(now, pending.from, pending.to)} />
          <Text x={18} y={-8} anchor="start" tone="runtime">
            next sync
          </Text>
          <Text x={18} y={8} anchor="start" tone="runtime" isBold>
            {`in ${formatTenthsOfSeconds(pending.to - now)}`}
          </Text>
        </At>
      )}
      <At opacity={backends[0] && isDuring(backends[0].routed, now) ? 1 - eased(time, 0, 0.3) : 0}>
        <Wire
          way={[
            [CLIENT_X, 160],
            [CLIENT_X, 140],
            [xOf(0) - 26, 140],
          ]}
          tone="runtime"
          hasArrow
        />
        <Text x={CLIENT_X + 10} y={152} anchor="start" tone="runtime">
          writes
        </Text>
      </At>
      {backends.map((backend, index) => (
        <BackendColumn
          key={backend.label}
          backend={backend}
          requests={requests.filter(([, target]) => target === index)}
          now={now}
          x={xOf(index)}
          fork={xOf(0)}
          radius={Math.min(36, pitch * 0.36)}
          client={CLIENT_X}
        />
      ))}
      {moreBackends > 0 && <Text x={12} y={56} anchor="start">{`+${moreBackends} Pods`}</Text>}
      <At spot={[CLIENT_X, BELT_Y - 12]}>
        <Station title="client" tone="kubectl" width={62} height={38} />
      </At>
      <History facts={facts} now={now} width={width} shown={eased(time, 0, 0.2)} />
    </>
  );
}

const TIMER_RADIUS = 6;

/** Draws a pie chart that counts down to kube-proxy's next update of its rules. */
const Timer = ({ left }: { left: number }): ComponentChildren => (
  <g data-tone="runtime" transform="rotate(-90)">
    <circle r={2 * TIMER_RADIUS + 1} fill="var(--card)" stroke="var(--solid)" stroke-width="2" />
    <circle
      r={TIMER_RADIUS}
      fill="none"
      stroke="var(--solid)"
      stroke-width={2 * TIMER_RADIUS}
      stroke-dasharray={`${rounded(left * 2 * Math.PI * TIMER_RADIUS)} 99`}
    />
  </g>
);
