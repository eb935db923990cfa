/** Step 11's drawing: a small map of the cluster, with an enlarged view of the Pod's record in etcd. */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop, pulse } from '../../../clock/motion.ts';
import { Block, Fade } from '../../../shapes/block.tsx';
import { Document } from '../../../shapes/document.tsx';
import { Process } from '../../../shapes/process.tsx';
import { facing, mixPoints, type Point, project, shifted } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { LAPTOP } from '../../../world/layout.ts';
import { LitRoad, Roads } from '../../../world/scenery/lanes.tsx';
import { Laptop } from '../../../world/scenery/outside.tsx';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { Box, Sheet, Tag, Tower } from '../../kit/basic-shapes.tsx';
import { ApiServer, Disks, POD_BARS } from '../../kit/components.tsx';
import { Part } from '../../kit/part.tsx';
import { At, pointOnArc, type Spot, Wire } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { type Arm, buildCrossroads } from './crossroads.ts';
import { type Facts, STATUS } from './facts.ts';

const RECORD = { width: 132, height: 64 };
const RECORD_ROW = 19;
const ROOF = 84;
const layouts = { wide: buildCrossroads(250), narrow: buildCrossroads(180) };

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { pod, done, stored, bound, reported, startedAt, isSchedulerStopped, isKubeletStopped } = facts;
  const isWide = width === WIDE;
  const { laptop, etcd, fromLaptop, toEtcd, scheduler, kubelet } = isWide ? layouts.wide : layouts.narrow;
  const [middle, scale]: [Spot, number] = [[width / 2, 196], isWide ? 0.8 : 0.76];
  const onScreen = (point: Point, dx = 0, dy = 0): Spot => [
    middle[0] + scale * project(point)[0] + dx,
    middle[1] + scale * project(point)[1] + dy,
  ];
  const [sent, answered, deciding] = [
    progress('Record'),
    eased(progress('Answer'), 0, 1),
    progress('Scheduler'),
  ];
  const node = (bound ?? stored)?.node;
  const toScheduler = isSchedulerStopped ? 0 : between(deciding, 0, 0.45);
  const toKubelet =
    node && !isKubeletStopped && !facts.isNodeUnknown ? between(progress('Kubelet'), 0, 0.7) : 0;
  const [binding, report] = [bound ? between(deciding, 0.5, 1) : 0, progress('Status')];
  const presence = 1 - progress('Deleted');
  const started = startedAt === undefined ? 0 : presence * between(progress('Kubelet'), 0.72, 1);
  const [disk, grown] = [onScreen(etcd, 0, -32), presence * eased(sent, 0.86, 1)];
  const record: Spot = [isWide ? disk[0] - RECORD.width - 44 : width - RECORD.width - 5, 7];
  const ball = shifted(kubelet.at, 72, 6);
  const hasExited = facts.exitCode !== undefined && report > 0.3;
  const ballTone: Tone = !hasExited ? 'good' : facts.exitCode ? 'bad' : 'quiet';

  /** Returns a write's position as it travels along its road, through the API server, and on to etcd. */
  const writeAt = (road: Arm['road'], share: number): Point =>
    share < 0.45
      ? road.at(share / 0.45)
      : share < 0.55
        ? mixPoints(road.at(1), toEtcd.at(0), between(share, 0.45, 0.55))
        : shifted(toEtcd.at(between(share, 0.55, 0.9)), 0, 0, 50 * eased(share, 0.7, 0.9));
  const status = reported?.reason ?? reported?.phase;
  const detail = reported?.reason ?? (reported?.isReady ? 'Ready: True' : undefined);
  const isReported = report > 0.9;
  const hasNewPhase = isReported && reported?.phase !== stored?.phase;
  // The scheduler and the kubelet are left out until the text gets to them.
  const [schedulerShown, kubeletShown] = [between(deciding, 0, 0.15), between(progress('Kubelet'), 0, 0.15)];
  const writes = [
    ['scheduler', scheduler, binding, node],
    ['kubelet', kubelet, report, status],
  ] as const;
  const original = sent < (stored ? 0.9 : 0.45) && (
    <g transform={facing(writeAt(fromLaptop, sent), 0.9)}>
      <Document bars={sent < 0.5 ? POD_BARS.slice(0, 3) : POD_BARS} />
    </g>
  );

  return (
    <>
      <At spot={middle} scale={scale}>
        <Fade to={kubeletShown}>
          <g data-tone="quiet">
            <Block material="base" at={shifted(kubelet.at, -44, -38, -14)} size={[148, 80, 14]} radius={8} />
          </g>
          <Roads of={[{ id: 'kubelet', tone: 'kubelet', road: kubelet.road, write: kubelet.road }]} />
        </Fade>
        <Fade to={schedulerShown}>
          <Roads of={[{ id: 'scheduler', tone: 'scheduler', road: scheduler.road, write: scheduler.road }]} />
        </Fade>
        <Roads
          of={[
            { id: 'kubectl', tone: 'kubectl', road: fromLaptop, write: fromLaptop },
            { id: 'etcd', tone: 'server', road: toEtcd, write: toEtcd },
          ]}
        />
        {sent > 0 && <LitRoad way={fromLaptop} tone="kubectl" share={between(sent, 0, 0.45)} />}
        {stored && sent > 0.55 && <LitRoad way={toEtcd} tone="server" share={between(sent, 0.55, 0.9)} />}
        {binding > 0 && <LitRoad way={scheduler.road} tone="scheduler" share={between(binding, 0, 0.45)} />}
        {report > 0 && <LitRoad way={kubelet.road} tone="kubelet" share={between(report, 0, 0.45)} />}
        <g transform={facing(etcd)}>
          <Disks />
        </g>
        <Fade to={schedulerShown}>
          <g transform={facing(scheduler.at)}>
            <Tower tone="scheduler" awake={eased(toScheduler, 0.8, 1)} isStopped={isSchedulerStopped} />
          </g>
        </Fade>
        <Copy arm={scheduler} share={presence < 1 ? 0 : toScheduler} />
        {sent >= 0.45 && original}
        <ApiServer />
        <g transform={facing(ball, pop(started))}>
          <Process tone={ballTone} isPale={hasExited} radius={22} />
        </g>
        <Fade to={kubeletShown}>
          <g transform={facing(kubelet.at)}>
            <Tower tone="kubelet" awake={eased(toKubelet, 0.8, 1)} isStopped={isKubeletStopped} />
          </g>
        </Fade>
        <Copy arm={kubelet} share={presence < 1 ? 0 : toKubelet} />
        <g
          transform={`${facing(shifted(laptop, -44, -24), 0.56)} ${facing(mixPoints([0, 0, 0], LAPTOP, -1))}`}
        >
          <Laptop />
        </g>
        {sent < 0.45 && original}
      </At>
      <Fade to={schedulerShown}>
        <Label spot={onScreen(scheduler.at, isWide ? -68 : -54, isWide ? -30 : 30)} tone="scheduler">
          scheduler
        </Label>
      </Fade>
      <Fade to={kubeletShown}>
        <Label spot={onScreen(kubelet.at, -62, 34)} tone="kubelet">
          kubelet
        </Label>
        {node && !facts.isNodeUnknown && (
          <Label spot={onScreen(kubelet.at, 64, 34)} tone="quiet">
            {node}
          </Label>
        )}
      </Fade>
      {/* The status goes away when the picture runs ahead. If the client printed it, it's already in the tag. */}
      <Fade to={done.words === STATUS ? 0 : answered * (1 - schedulerShown)}>
        <At spot={onScreen(fromLaptop.at(0.5), 6, 24)}>
          <Text anchor="start" tone="server" isBold>
            {STATUS}
          </Text>
        </At>
      </Fade>
      <Label spot={onScreen([0, 0, 0], 12, -88)} tone="server">
        API server
      </Label>
      <Label spot={onScreen(etcd, 0, 32)} tone="server">
        etcd
      </Label>
      <At opacity={started}>
        <Label spot={onScreen(ball, 14, -46)} tone={ballTone}>
          {hasExited ? 'exited' : pod}
        </Label>
      </At>
      <At
        spot={[
          mix(middle[0], isWide ? 112 : 86, answered),
          mix(middle[1], HEIGHT - (isWide ? 18 : 32), answered),
        ]}
        scale={mix(0.4, 1, answered)}
        opacity={5 * answered}
      >
        <Tag tone="kubectl" width={isWide ? 240 : 164} isCode>
          {done.words.replace(/ \(.*/, '')}
        </Tag>
        {facts.hasWarning && (
          <At spot={[-32, -120]}>
            <Part name="warning">
              <Tag tone="reader">Warning</Tag>
            </Part>
          </At>
        )}
      </At>
      {stored && (
        <Wire way={[disk, [disk[0], 38], [record[0] + RECORD.width / 2, 38]]} tone="server" drawn={grown} />
      )}
      {stored && (
        <At
          spot={pointOnArc([disk[0] - 14, disk[1] - 16], record, grown)}
          scale={mix(0.25, 1, grown)}
          opacity={8 * grown}
        >
          <Sheet {...RECORD} height={RECORD.height + (isReported && detail ? RECORD_ROW : 0)} />
          <RecordLine row={0} tone="kubectl" fresh={0}>
            {labelImage(stored.image)}
          </RecordLine>
          <RecordLine
            row={1}
            tone={stored.node ? 'kubectl' : binding > 0.9 ? 'scheduler' : 'quiet'}
            fresh={between(binding, 0.8, 1)}
          >
            {stored.node ?? (binding > 0.9 ? node : undefined) ?? 'no node'}
          </RecordLine>
          <RecordLine row={2} tone={hasNewPhase ? 'kubelet' : 'server'} fresh={hasNewPhase ? 1 : 0}>
            {`phase: ${hasNewPhase ? reported?.phase : stored.phase}`}
          </RecordLine>
          {isReported && detail && (
            <RecordLine row={3} tone="kubelet" fresh={1}>
              {detail}
            </RecordLine>
          )}
        </At>
      )}
      {writes.map(([tone, { road }, share, label = '']) => (
        <At
          key={tone}
          spot={onScreen(writeAt(road, share), 0, -12)}
          scale={Math.min(1, 10 * share, 10 * Math.abs(share - 0.5), 10 * (0.95 - share))}
        >
          <Tag tone={tone} width={RECORD.width}>
            {label}
          </Tag>
        </At>
      ))}
    </>
  );
}

/** Puts "image:" in front of an image's name, unless that would cut off the name. */
const labelImage = (image: string): string =>
  widthOf(`image: ${image}`) <= RECORD.width - 14 ? `image: ${image}` : image;

/** Draws a copy of the Pod that flies to a watcher, and hops onto its roof. */
function Copy({ arm: { flight, at }, share }: { arm: Arm; share: number }): ComponentChildren {
  const hop = eased(share, 0.65, 1);
  const place = shifted(
    mixPoints(flight.at(share / 0.7), shifted(at, 0, 0, ROOF), hop),
    0,
    0,
    24 * pulse(hop),
  );
  return (
    share > 0 && (
      <g transform={facing(place, 0.8 * eased(share, 0, 0.15))}>
        <Document bars={POD_BARS} isCopy />
      </g>
    )
  );
}

const Label = ({
  spot: [x, y],
  tone,
  children,
}: {
  spot: Spot;
  tone: Tone;
  children: string;
}): ComponentChildren => (
  <Text x={x} y={y} tone={tone} width={76}>
    {children}
  </Text>
);

interface LineProps {
  readonly row: number;
  readonly tone: Tone;
  /** The opacity of the highlight, which fades in as the line is written. */
  readonly fresh: number;
  readonly children: string;
}

const RecordLine = ({ row, tone, fresh, children }: LineProps): ComponentChildren => (
  <At spot={[RECORD.width / 2, 13 + RECORD_ROW * row]}>
    <At opacity={fresh}>
      <Box tone={tone} width={RECORD.width - 8} height={18} radius={4} />
    </At>
    <Text x={9 - RECORD.width / 2} anchor="start" tone={tone} width={RECORD.width - 14}>
      {children}
    </Text>
  </At>
);
