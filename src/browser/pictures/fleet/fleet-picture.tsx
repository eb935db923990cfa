/**
 * Animates a series of cluster snapshots (fleets): Pods on their nodes, requests, and what blocks a Pod.
 * `time` is measured in stops (keyframes), so 1.5 is halfway from stop 1 to stop 2.
 */
import '../shapes/tones.css';
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Fleet, FleetPod, OutageEvidence } from '../../../explain/questions/fleet.ts';
import { nameOf } from '../../../explain/questions/run.ts';
import { clamp, eased, mix } from '../clock/motion.ts';
import { Box } from '../close-ups/kit/basic-shapes.tsx';
import { At } from '../close-ups/kit/place.tsx';
import { formatCaptionTime, Text } from '../close-ups/kit/text.tsx';
import { Line } from '../shapes/block.tsx';
import { Badge } from '../shapes/process.tsx';
import { type Area, type FleetLayout, layOutFleet, NODE_NAME_HEIGHT, type Spot } from './layout.ts';
import { Barrier, Heap, NodeFloor, Note, noteHeight, PodInTray, PodList, Router } from './pieces.tsx';
import { describeRejection, nodeReason } from './reasons.ts';

export interface FleetStop {
  readonly fleet: Fleet;
  readonly micros: number;
  readonly seconds?: number | undefined;
  readonly failedMicros?: number | undefined;
  readonly outageMicros?: number;
  readonly deadEnd?: string | undefined;
  readonly evidence?: OutageEvidence | undefined;
}

interface FleetProps {
  readonly stops: readonly FleetStop[];
  readonly time: number;
  readonly width: number;
  readonly height: number;
  /** The Service whose requests are drawn, if any. */
  readonly service?: string | undefined;
  /** Whether to label Pods with their names instead of their versions, and list them below each node. */
  readonly namesPods?: boolean;
}

/** The fraction of a transition in which Pods move. The rest of it holds the new state. */
const MOVE_FRACTION = 0.35;
const SNAPSHOT_PODS_MAX = 6;

const bottomOf = ({ x, y, width, height }: Area): Spot => [x + width / 2, y + height];

/** Draws the fleet as an SVG. Each Pod has `data-pod="namespace/name"`, inside its node's `data-node`. */
export function FleetPicture({
  stops,
  time,
  width,
  height,
  service,
  namesPods,
}: FleetProps): ComponentChildren {
  const layout = useMemo(
    () =>
      layOutFleet(
        stops.map(({ fleet }) => fleet),
        width,
        height,
      ),
    [stops, width, height],
  );
  const index = clamp(Math.ceil(time), 0, stops.length - 1);
  const stop = stops[index];
  if (!stop) return null;
  const { fleet } = stop;
  const before = stops[index - 1]?.fleet ?? fleet;
  const share = eased(time - index + 1, 0, MOVE_FRACTION);
  const gone = share < 1 ? before.pods.filter(({ uid }) => !fleet.pods.some((pod) => pod.uid === uid)) : [];
  const podsOn = (node: string | undefined): ComponentChildren =>
    [...gone, ...fleet.pods]
      .filter((pod) => pod.node === node)
      .sort((a, b) => (layout.spotOf(a)?.[1] ?? 0) - (layout.spotOf(b)?.[1] ?? 0))
      .map((pod) => {
        const was = before.pods.find(({ uid }) => uid === pod.uid);
        const to = layout.spotOf(pod);
        if (!to) return null;
        const from = (was && layout.spotOf(was)) ?? to;
        const isLost = fleet.nodes.some(({ name, isDown }) => isDown && name === node);
        return (
          <g key={pod.uid} data-pod={pod.key}>
            <At
              spot={[mix(from[0], to[0], share), mix(from[1], to[1], share)]}
              scale={gone.includes(pod) ? 1 - share : was ? 1 : share}
            >
              <PodInTray
                name={namesPods ? nameOf(pod.key) : undefined}
                version={pod.version}
                state={pod.state}
                isLost={isLost}
                isStuck={isStuck(pod)}
                radius={node ? layout.radius : clamp(layout.radius, 14, 20)}
              />
            </At>
          </g>
        );
      });
  const playingSeconds = stops
    .slice(0, index)
    .reduce((sum, { seconds = 1 }) => sum + seconds, (time - index + 1) * (stop.seconds ?? 1));
  const hasWaiting = fleet.rejection !== undefined || fleet.pods.some(({ node }) => !node);
  const ready = fleet.pods.filter(({ state }) => state === 'ready').length;
  return (
    <svg
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      style="display:block;font-family:var(--sans)"
      role="img"
      aria-label={`The cluster. Nodes: ${fleet.nodes.length}. Pods: ${fleet.pods.length}. Ready: ${ready}.`}
    >
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: It isn't focusable. Firefox would read each label. */}
      <g aria-hidden="true">
        {service && (
          <Requests
            stop={stop}
            layout={layout}
            seconds={playingSeconds}
            isLast={index === stops.length - 1}
          />
        )}
        {fleet.nodes.map((node) => {
          const floor = layout.floors.get(node.name);
          return floor && <NodeFloor key={node.name} node={node} floor={floor} layout={layout} />;
        })}
        {fleet.nodes.map((node, place) => {
          const floor = layout.floors.get(node.name);
          const wasDrained = Boolean(
            stop.outageMicros === 0 &&
              stops.slice(0, index).some((each) => each.fleet.nodes[place]?.isCordoned),
          );
          const [tone, reason] = (layout.hasLabels && nodeReason(node, fleet, wasDrained)) || [];
          return (
            <g key={node.name} data-node={node.name}>
              {podsOn(node.name)}
              {namesPods && floor && layout.hasLabels && (
                <PodList
                  pods={fleet.pods.filter((pod) => pod.node === node.name)}
                  all={fleet.pods}
                  area={layout.areaBelow(floor, hasWaiting)}
                />
              )}
              {floor && tone && reason && (
                <At
                  spot={[
                    floor.x + floor.width / 2,
                    Math.max(floor.y - 3, noteHeight(reason, floor.width) + 1),
                  ]}
                >
                  <Note tone={tone} width={floor.width}>
                    {reason}
                  </Note>
                </At>
              )}
            </g>
          );
        })}
        {podsOn(undefined)}
        <WaitingNote stops={stops.slice(0, index + 1)} area={layout.waiting} />
        <OutageSnapshot stop={stop} area={layout.waiting} />
        <Losses stop={stop} area={layout.budget} hasService={Boolean(service)} />
      </g>
    </svg>
  );
}

const isStuck = ({ state, trouble }: FleetPod): boolean => state === 'unschedulable' || trouble !== undefined;

/**
 * Draws requests flowing through the Service to the nodes. All are green in transit, and a failure shows on
 * arrival.
 */
function Requests({
  stop: { fleet, deadEnd },
  layout,
  seconds,
  isLast,
}: {
  stop: FleetStop;
  layout: FleetLayout;
  seconds: number;
  isLast: boolean;
}): ComponentChildren {
  const { service } = layout;
  const [x, bottom] = bottomOf(service);
  const y = service.y + service.height * 0.42;
  const hasRoute = fleet.hasReadyPeers || fleet.pods.some(({ requests }) => requests);
  const pipe = (key: string, from: Spot, to: Spot, fails: boolean): ComponentChildren => (
    <g key={key} data-tone="good">
      <Line d={`M${from} ${to}`} color="var(--tint)" width={12} />
      {[0, 1, 2].map((ball) => {
        const share = (seconds * 0.9 + ball / 3) % 1;
        return (
          <circle
            key={ball}
            cx={mix(from[0], to[0], share)}
            cy={mix(from[1], to[1], share)}
            r="4"
            fill="var(--solid)"
          />
        );
      })}
      {fails && (
        <At spot={[to[0], to[1] + 11]}>
          <Badge tone="bad" mark="cross" />
        </At>
      )}
    </g>
  );
  return (
    <g>
      {[...layout.floors].map(([name, floor]) => {
        const targetPods = fleet.pods.filter(({ node, requests }) => node === name && requests && !deadEnd);
        const [toX, toY] = bottomOf(floor);
        return (
          targetPods.length > 0 &&
          pipe(
            name,
            [x, y],
            [toX, toY + NODE_NAME_HEIGHT],
            targetPods.some(({ requests }) => requests === 'failed'),
          )
        );
      })}
      {pipe('in', [x, bottom - 24], [x, y], false)}
      <At spot={[x, y]}>
        <Router tone={hasRoute && !deadEnd ? 'good' : 'bad'} />
      </At>
      <Text x={x} y={bottom - 8} tone={hasRoute ? 'good' : 'bad'} isBold>
        {hasRoute
          ? 'Service rules'
          : isLast && service.width > 190
            ? 'The Service reaches no Pod'
            : 'Service: no Pod'}
      </Text>
    </g>
  );
}

/** Draws the note below unschedulable Pods, or below a Pod that the API server rejected. */
function WaitingNote({ stops, area }: { stops: readonly FleetStop[]; area: Area }): ComponentChildren {
  const stop = stops.at(-1);
  const waiting = stop?.fleet.pods.filter(({ state }) => state === 'unschedulable') ?? [];
  const [first] = waiting;
  const rejection = stop?.fleet.rejection;
  if (!stop || (!first && !rejection)) return null;
  const since = stops.find(({ fleet }) => fleet.pods.some(({ uid }) => uid === first?.uid)) ?? stop;
  const durationSuffix =
    stop.micros - since.micros > 5e6 ? `, even after ${formatCaptionTime(stop.micros - since.micros)}` : '';
  const who =
    waiting.length > 1
      ? `${waiting.length} Pods`
      : first?.version === 1
        ? 'New Pod'
        : `The v${first?.version} Pod`;
  const [x, y] = bottomOf(area);
  return (
    <At spot={[x, y - (area.width < 200 ? 0 : 14)]}>
      {!first && (
        <At spot={[0, -80]}>
          <circle
            data-tone="bad"
            r="20"
            fill="none"
            stroke="var(--solid)"
            stroke-width="2"
            stroke-dasharray="5 4"
          />
          <Badge tone="bad" mark="cross" />
        </At>
      )}
      <Note tone="bad" width={Math.min(area.width, 190)}>
        {first ? `${who}: no node fits${durationSuffix}` : describeRejection(rejection ?? '')}
      </Note>
    </At>
  );
}

/** Draws a snapshot of the Pods from when an outage began, unless waiting or rejected Pods need that area. */
function OutageSnapshot({
  stop: { evidence, fleet },
  area,
}: {
  stop: FleetStop;
  area: Area;
}): ComponentChildren {
  if (!evidence || fleet.rejection || fleet.pods.some(({ node }) => !node)) return null;
  const { pods, nodes } = evidence.fleet;
  const width = Math.min(area.width, 190);
  const pitch = Math.min(46, (width - 8) / Math.min(pods.length, SNAPSHOT_PODS_MAX));
  const [x, y] = bottomOf(area);
  return (
    <At spot={[x, y - (area.width < 200 ? 0 : 14)]}>
      <At spot={[0, -90]}>
        <Box
          tone="bad"
          width={width}
          height={64}
          radius={7}
          fill="var(--paper-raised)"
          stroke="var(--solid)"
        />
        <Text y={-20}>When it began</Text>
        {pods.slice(0, SNAPSHOT_PODS_MAX).map(({ uid, version, state, node }, place, { length }) => (
          <At key={uid} spot={[(place - (length - 1) / 2) * pitch, 8]}>
            <PodInTray
              version={version}
              state={state}
              isLost={nodes.some(({ name, isDown }) => isDown && name === node)}
              isStuck={state === 'stopping'}
              radius={pitch * 0.33}
            />
          </At>
        ))}
      </At>
      <Note tone="bad" width={width}>
        {evidence.words}
      </Note>
    </At>
  );
}

/**
 * Draws a PodDisruptionBudget as a barrier (open if it selects no Pod), or else the failed requests so far.
 */
function Losses({
  stop,
  area,
  hasService,
}: {
  stop: FleetStop;
  area: Area;
  hasService: boolean;
}): ComponentChildren {
  const { fleet, failedMicros = 0, outageMicros = 0, micros } = stop;
  const isHeld = fleet.pods.some((pod) => pod.isHeld);
  const idleBudget = stop.evidence?.idleBudget;
  const message = isHeld
    ? 'The budget refuses the eviction'
    : idleBudget
      ? `The budget ${idleBudget} selects no Pod`
      : outageMicros > 0
        ? `No Pod was ready for ${formatCaptionTime(outageMicros)}`
        : failedMicros > 0
          ? `Some requests failed for ${formatCaptionTime(failedMicros)}`
          : stop.deadEnd;
  const [x, y] = bottomOf(area);
  const hasRun =
    hasService &&
    stop.failedMicros !== undefined &&
    micros > 0 &&
    fleet.pods.some(({ requests }) => requests === 'answered');
  return (
    <At spot={[x, y - (area.width < 200 ? 0 : 14)]}>
      <At spot={[0, area.width < 200 ? -70 : -54]}>
        {isHeld || idleBudget ? (
          <At spot={isHeld ? [0, -12] : [-8, 0]} scale={isHeld || area.width >= 200 ? 1 : 0.7}>
            <Barrier isOpen={!isHeld} />
          </At>
        ) : (
          failedMicros > 0 && <Heap micros={failedMicros} />
        )}
      </At>
      {(message || hasRun) && (
        <Note tone={message ? 'bad' : 'good'} width={Math.min(area.width, 190)}>
          {message || 'No request failed'}
        </Note>
      )}
    </At>
  );
}
