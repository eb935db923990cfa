/** Step 16's drawing: the kubelet works through a list, and each row fills an outline on the node. */
import type { ComponentChildren } from 'preact';
import { between } from '../../../clock/motion.ts';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { At, type Spot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Reason, reasonHeight } from '../../kit/things.tsx';
import {
  type Camera,
  GEAR,
  IMAGE,
  KUBELET,
  KUBELET_ROOF,
  onTray,
  PAUSE_SEAT,
  seatAt,
  seen,
  volumeAt,
} from '../node/floor-plan.ts';
import { CallArrow, EDGE, Label } from '../node/labels.tsx';
import { Checklist } from './checklist.tsx';
import { type Facts, gapOf, isToken, needsOf } from './facts.ts';
import { type Need, needAt } from './needs.ts';
import { descriptionAt, Parts, shownOf } from './parts.tsx';
import { stopNames, timeOf } from './stops.tsx';

interface Layout {
  readonly camera: Camera;
  readonly labels: Readonly<Record<Need['name'] | 'kubelet' | 'containerd' | 'total', Spot>>;
}

const wide: Layout = {
  camera: { origin: [188, 180], zoom: 0.865 },
  labels: {
    kubelet: [224, 74],
    containerd: [310, 74],
    volumes: [242, 266],
    sandbox: [432, 256],
    init: [372, 290],
    image: [440, 64],
    container: [484, 222],
    process: [488, 100],
    total: [532, 40],
  },
};
const narrow: Layout = {
  camera: { origin: [36, 126], zoom: 0.7 },
  labels: {
    kubelet: [38, 30],
    containerd: [122, 30],
    volumes: [46, 190],
    sandbox: [262, 175],
    init: [166, 198],
    image: [252, 43],
    container: [304, 148],
    process: [305, 76],
    total: [354, 200],
  },
};

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const isWide = width === WIDE;
  const { camera, labels } = isWide ? wide : narrow;
  const arrived = facts.isHeard ? progress('Pod') : 0;
  const needs = needsOf(facts).map((name) => needAt(facts, name, progress(stopNames[name])));
  const current = needs.findLast(({ called }) => called > 0);
  const elapsed = needs.reduce((sum, { millis }) => sum + millis, 0);
  const isOver = current?.name === (gapOf(facts) ?? 'process') && current.answered > 0;
  const isFailed = current?.isFailed === true;
  const error = isFailed ? (facts.mountError ?? facts.configError) : undefined;
  const report = facts.reports.findLast(({ millis }, index) => isOver || index === 0 || millis <= elapsed);
  const status = (arrived > 0.7 && report?.status) || 'Pending';
  const calling = current && !current.isIdle ? between(current.called, 0, 0.4) : 0;
  const trays = facts.backdrop.trays * (needs[1]?.made ?? 0);
  // While the kubelet works, only the thing that it's getting has a label.
  const othersNamed =
    between(arrived, 0.6, 1) - between(progress(stopNames.volumes), 0, 0.2) + (needs.at(-1)?.made ?? 0);
  const targets: Record<Need['name'], Spot | undefined> = {
    volumes: facts.volumes.length > 0 ? seen(camera, volumeAt(0), -10, 6) : undefined,
    sandbox: seen(camera, onTray(0, 170)),
    init: seen(camera, seatAt(PAUSE_SEAT, trays), 18, -6),
    image: seen(camera, IMAGE, 20, -30),
    container: seen(camera, descriptionAt(trays), 6, 0),
    process: seen(camera, seatAt(0, trays), 20, -48),
  };
  return (
    <>
      <At opacity={facts.nodeExists ? 1 : 0.3}>
        <Parts facts={facts} camera={camera} needs={needs} arrived={arrived} />
      </At>

      <Wire
        way={[
          seen(camera, KUBELET, 16, 24),
          seen(camera, volumeAt(0), -48, -4),
          seen(camera, volumeAt(0), -22, -4),
        ]}
        tone="kubelet"
        width={3}
        drawn={needs[0]?.isIdle ? 0 : between(needs[0]?.called ?? 0, 0, 0.4)}
        hasArrow
      />
      {current?.name !== 'volumes' && <CallArrow camera={camera} drawn={calling} />}
      <Label at={labels.kubelet} to={seen(camera, KUBELET_ROOF, -28, 0)} title="kubelet" tone="kubelet" />
      <Label at={labels.containerd} to={seen(camera, GEAR, -4, -18)} title="containerd" />
      {needs.map(({ name, title, tone }) => (
        <Label
          key={name}
          opacity={name === current?.name ? 1 : othersNamed}
          at={labels[name]}
          to={targets[name]}
          title={title}
          tone={tone}
          isMain={name === current?.name && !isFailed}
          note={
            shownOf(facts, name) ??
            (name === 'volumes' &&
            !error &&
            isWide &&
            facts.volumes.length === 1 &&
            facts.volumes.every(isToken)
              ? 'for the token'
              : undefined)
          }
        />
      ))}
      {isWide && (
        <Text x={196} y={18} anchor="start" width={status.length > 20 ? 56 : 90} isBold>
          {facts.nodeExists ? facts.node : `no ${facts.node}`}
        </Text>
      )}
      <Label
        at={[width - EDGE, 18]}
        anchor="end"
        title={isWide ? `STATUS: ${status}` : status}
        maxWidth={isWide ? 280 : 184}
        tone={isFailed ? 'bad' : 'kubectl'}
        isMain={isFailed}
      />
      <Checklist
        facts={facts}
        needs={error && !isWide ? needs.filter((need) => need.isFailed) : needs}
        isWide={isWide}
      />
      {current && (
        <At spot={labels.total}>
          <Text
            anchor="end"
            color="var(--ink)"
            size={15}
            isBold
          >{`${timeOf(Math.round(elapsed))} ${isOver && !gapOf(facts) ? 'in all' : 'so far'}`}</Text>
        </At>
      )}
      {error && (
        <At spot={isWide ? [364, HEIGHT - 3] : [width / 2, 284 + reasonHeight(error, 332) / 2]}>
          <Reason width={332}>{error}</Reason>
        </At>
      )}
    </>
  );
}
