/** Step 16's drawing: a checklist of what a Pod needs to start, next to a node on which each item appears. */
import type { ComponentChildren } from 'preact';
import { between } from '../../../clock/motion.ts';
import { type DrawingProps, HEIGHT, NARROW, TALL, WIDE } from '../../close-up.ts';
import { ErrorBox, errorBoxHeight } from '../../kit/basic-shapes.tsx';
import { At, type Spot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import {
  GEAR,
  IMAGE,
  KUBELET,
  KUBELET_ROOF,
  type NodeCamera,
  onTray,
  PAUSE_SEAT,
  pickForSize,
  seatAt,
  toScreen,
  volumeAt,
} from '../node/floor-plan.ts';
import { CallArrow, EDGE, Label } from '../node/labels.tsx';
import type { Bounds } from '../node/soft-edges.tsx';
import { Checklist, LIST_HEIGHT, LIST_WIDTH } from './checklist.tsx';
import { type Facts, firstIncompletePhase, isToken, needsOf } from './facts.ts';
import { type Need, needAt } from './needs.ts';
import { descriptionAt, formatOverflowNote, Parts } from './parts.tsx';
import { stopNames } from './stops.tsx';

interface Layout {
  readonly camera: NodeCamera;
  readonly bounds?: Bounds;
  /**
   * Where to put the middle of an error box's bottom edge. If unset, the error replaces the checklist's other
   * rows.
   */
  readonly error?: Spot;
  readonly labels: Readonly<Record<Need['name'] | 'kubelet' | 'containerd', Spot>>;
}

const tall: Layout = {
  camera: { origin: [50, 172], zoom: 1.12 },
  bounds: [0, -40, WIDE, TALL - LIST_HEIGHT],
  error: [WIDE / 2 + 90, TALL - LIST_HEIGHT - EDGE],
  labels: {
    kubelet: [62, 62],
    containerd: [212, 36],
    volumes: [84, 266],
    sandbox: [362, 270],
    init: [262, 296],
    image: [372, 66],
    container: [470, 222],
    process: [470, 104],
  },
};
const wide: Layout = {
  camera: { origin: [188, 180], zoom: 0.865 },
  error: [364, HEIGHT - 3],
  labels: {
    kubelet: [224, 74],
    containerd: [334, 58],
    volumes: [240, 288],
    sandbox: [432, 256],
    init: [372, 290],
    image: [440, 66],
    container: [484, 222],
    process: [486, 96],
  },
};
const narrow: Layout = {
  camera: { origin: [36, 126], zoom: 0.7 },
  bounds: [0, -40, NARROW, HEIGHT - LIST_HEIGHT],
  labels: {
    kubelet: [38, 30],
    containerd: [122, 30],
    volumes: [46, 190],
    sandbox: [262, 175],
    init: [166, 198],
    image: [252, 43],
    container: [304, 148],
    process: [308, 72],
  },
};

/** Names the volumes in a note, such as "data, token". */
function describeVolumes({ volumes }: Facts): string {
  if (volumes.length === 1 && volumes.every(isToken)) return 'for the token';
  return volumes.map((volume) => (isToken(volume) ? 'token' : volume.name)).join(', ');
}

export function Drawing({ facts, progress, width, height }: DrawingProps<Facts>): ComponentChildren {
  const isWide = width === WIDE;
  const { camera, bounds, labels, error: errorSpot } = pickForSize({ width, height }, { tall, wide, narrow });
  const previewProgress = progress('Requests');
  const compared = progress('Pod');
  const needs = needsOf(facts).map((name) => needAt(facts, name, progress(stopNames[name]), previewProgress));
  const current = needs.findLast(({ called }) => called > 0);
  const main = previewProgress > 0 ? undefined : current?.name;
  const elapsed = needs.reduce((sum, { millis }) => sum + millis, 0);
  const isOver = current?.name === (firstIncompletePhase(facts) ?? 'process') && current.answered > 0;
  const isRejected = facts.rejection !== undefined && progress('Pod') > 0.7;
  const isFailed = isRejected || current?.isFailed === true;
  const error = isFailed ? (facts.rejection ?? facts.mountError ?? facts.configError) : undefined;
  const report = facts.reports.findLast(({ millis }) => isOver || millis <= elapsed);
  const status = isRejected ? facts.status : (current && report?.status) || 'Pending';
  const calling = current?.isIdle === false && current.name !== 'volumes' ? current.called : previewProgress;
  const trays = facts.backdrop.trays * (needs[1]?.made ?? 0);
  // containerd's part of the work has no words until the kubelet gets to it.
  const expanded = between(Math.max(previewProgress, needs[1]?.called ?? 0), 0, 0.3);
  /** Only the current item has a label. Before the kubelet starts, that's the volumes. */
  const labelOpacity = (name: Need['name']): number => {
    if (name === current?.name) return 1;
    return name === 'volumes' && !current && facts.isHeard ? between(compared, 0.6, 1) : 0;
  };
  const volumesNote = !error && isWide && current ? describeVolumes(facts) : undefined;
  const targets: Record<Need['name'], Spot | undefined> = {
    volumes: facts.volumes.length > 0 ? toScreen(camera, volumeAt(0), -10, 6) : undefined,
    sandbox: toScreen(camera, onTray(0, 170)),
    init: toScreen(camera, seatAt(PAUSE_SEAT, trays), 18, -6),
    image: toScreen(camera, IMAGE, 20, -30),
    container: toScreen(camera, descriptionAt(trays), 6, 0),
    process: toScreen(camera, seatAt(0, trays), 8, -48),
  };
  return (
    <>
      <At opacity={facts.nodeExists ? 1 : 0.3}>
        <Parts
          facts={facts}
          camera={camera}
          bounds={bounds}
          needs={needs}
          compared={compared}
          expanded={expanded}
        />
      </At>

      <Wire
        way={[
          toScreen(camera, KUBELET, 16, 24),
          toScreen(camera, volumeAt(0), -48, -4),
          toScreen(camera, volumeAt(0), -22, -4),
        ]}
        tone="kubelet"
        width={3}
        drawn={needs[0]?.isIdle || expanded > 0 ? 0 : between(needs[0]?.called ?? 0, 0, 0.4)}
        hasArrow
      />
      <CallArrow camera={camera} drawn={between(calling, 0, 0.4)} />
      <At spot={toScreen(camera, KUBELET_ROOF, 46, -34)} opacity={isWide ? between(calling, 0.2, 0.4) : 0}>
        <Text tone="kubelet" isBold>
          CRI
        </Text>
      </At>
      <Label at={labels.kubelet} to={toScreen(camera, KUBELET_ROOF, -28, 0)} title="kubelet" tone="kubelet" />
      <Label
        at={labels.containerd}
        to={toScreen(camera, GEAR, -4, -18)}
        title="containerd"
        opacity={expanded}
        isMain={previewProgress > 0}
      />
      {needs.map(({ name, title, tone }) => (
        <Label
          key={name}
          opacity={labelOpacity(name)}
          at={labels[name]}
          to={targets[name]}
          title={title}
          tone={tone}
          isMain={name === main && !isFailed}
          note={formatOverflowNote(facts, name) ?? (name === 'volumes' ? volumesNote : undefined)}
          maxWidth={name === 'process' || name === 'volumes' ? 108 : 240}
        />
      ))}
      {isWide && (
        <Text
          x={height === TALL ? 12 : LIST_WIDTH + 10}
          y={18}
          anchor="start"
          width={status.length > 20 ? 56 : 90}
          isBold
        >
          {facts.nodeExists ? facts.node : `no ${facts.node}`}
        </Text>
      )}
      <Label
        part="status"
        at={[width - EDGE, 18]}
        anchor="end"
        title={isWide ? `STATUS: ${status}` : status}
        maxWidth={isWide ? 280 : 184}
        tone={isFailed ? 'bad' : 'kubectl'}
        isMain={isFailed}
      />
      <Checklist
        facts={facts}
        needs={error && !errorSpot ? needs.filter((need) => need.isFailed) : needs}
        compared={compared}
        expanded={expanded}
        width={width}
        height={height}
      />
      {error && (
        <At spot={errorSpot ?? [width / 2, 284 + errorBoxHeight(error, 332) / 2]}>
          <ErrorBox width={332}>{error}</ErrorBox>
        </At>
      )}
    </>
  );
}
