/**
 * Draws step 22: the kubelet's PLEG (Pod Lifecycle Event Generator) polls containerd for its list of
 * containers, and the kubelet restarts one that has exited.
 */

import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { between, clamp, eased, pop, pulse } from '../../../clock/motion.ts';
import { Fade } from '../../../shapes/block.tsx';
import { Document } from '../../../shapes/document.tsx';
import { memo } from '../../../shapes/memo.tsx';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { PassOrFail } from '../../kit/basic-shapes.tsx';
import { Part } from '../../kit/part.tsx';
import { At, pointOnArc, type Spot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import {
  GEAR,
  KUBELET,
  KUBELET_ROOF,
  type NodeCamera,
  pickForSize,
  seatAt,
  toScreen,
} from '../node/floor-plan.ts';
import { CallArrow, EDGE, Label, LeaderLine, OmittedContainers, Plate } from '../node/labels.tsx';
import { PauseBall, Seat } from '../node/seat.tsx';
import { BuiltSandbox, Kubelet, NodeStage, Runtime } from '../node/stage.tsx';
import { beatsOfKind, type PlayedBeat, playedAt } from '../pod-status/beats.ts';
import { FAILURE_THRESHOLD, type Facts, isSuccess } from './facts.ts';
import { endOfWait, HISTORY_HEIGHT, History } from './history.tsx';
import { Hourglass } from './hourglass.tsx';
import { isWithin } from './intervals.ts';
import { PlegLists } from './lists.tsx';
import { computeLifeMoment, type LifeMoment } from './moment.ts';
import { type PlegBeat, stops } from './stops.tsx';

const tall: NodeCamera = { origin: [126, 216], zoom: 1.06 };
const wide: NodeCamera = { origin: [136, 172], zoom: 0.9 };
const narrow: NodeCamera = { origin: [-14, 162], zoom: 0.8 };
const RADIUS = 35;
/** How many of PLEG's checks are animated during the fast-forward to the "Later" stop. */
const LISTS_PER_MOVE = 4;

export function Drawing({ facts, time, progress, width, height }: DrawingProps<Facts>): ComponentChildren {
  const { backdrop, container } = facts;
  const scenes = useMemo(() => stops(facts), [facts]);
  const { now, played } = playedAt(scenes, time);
  const moment = computeLifeMoment(facts, played, now);
  const camera = pickForSize({ width, height }, { tall, wide, narrow });
  const extraHeight = height - HEIGHT;
  const { exit, wait } = facts.lives[moment.life] ?? {};
  const report = beatsOfKind(played, 'report').findLast(({ share }) => share > 0.6);
  const outage = facts.outages.find((each) => isWithin(each, now));
  const hasSandbox = facts.sandboxes.some((each) => isWithin(each, now));
  const isListed = !outage && (hasSandbox || !facts.isDeleted);
  const fetched = outage ? 0 : (moment.checked + moment.noticed + LISTS_PER_MOVE * progress('Later')) % 1;
  const roof = toScreen(camera, KUBELET_ROOF);
  const seat = toScreen(camera, seatAt(0, backdrop.trays), -4, 12);
  const isWaiting = wait !== undefined && moment.waiting > 0;
  const isBetweenChecks = moment.found === 'unnoticed' && moment.noticed === 0 && !exit?.wasStopped;
  const isDenied = facts.deniedFolder !== undefined && (moment.life > 0 || moment.exited > 0);
  const probes = beatsOfKind(played, 'probe').filter(({ life }) => life === moment.life);
  // While a probe fails or the kubelet waits, PLEG's lists would only say "no difference".
  const isProbeFailing = !outage && probes.at(-1)?.works === false && moment.exited === 0;
  const hasLists = isListed && time > 0 && !isWaiting && !isProbeFailing;
  const charted = between(time - progress('Check'), 0, 0.1);
  const describeActivity = (): string => {
    if (outage) return `${outage.component} is down`;
    if (isWaiting) return `kubelet waits ${wait.seconds} s`;
    if (exit?.wasStopped && moment.exited > 0 && now === exit.at) return 'StopContainer';
    if (isProbeFailing) return 'probe: Does it work?';
    return isBetweenChecks ? 'PLEG: between checks' : 'PLEG: What’s running?';
  };
  return (
    <>
      <NodeStage camera={camera} bounds={[0, 48, width, height - HISTORY_HEIGHT]}>
        <Runtime turns={1.5 * fetched} />
        <Kubelet isStopped={outage && outage.component !== 'containerd'} />
        <BuiltSandbox backdrop={backdrop} isStopped={!hasSandbox} />
      </NodeStage>
      {hasSandbox && <PauseBall camera={camera} trays={backdrop.trays} />}
      <Label at={toScreen(camera, KUBELET, width === WIDE ? 26 : 36, 46)} title="kubelet" tone="kubelet" />
      <Label at={toScreen(camera, GEAR, 6, 57)} title="containerd" />
      <Fade to={time > 0 ? 1 : 0}>
        <CallArrow
          camera={camera}
          drawn={isWaiting || isBetweenChecks || isProbeFailing || outage ? 0 : between(time, 0, 0.3)}
        />
        {isProbeFailing && <ProbeArrow from={roof} to={[seat[0] - RADIUS, seat[1] - 1.4 * RADIUS]} />}
        <Label
          at={[roof[0] + (isWaiting ? 24 : -24), 70 + extraHeight / 5]}
          anchor="start"
          title={describeActivity()}
          tone={outage ? 'bad' : 'kubelet'}
        />
      </Fade>
      <At
        spot={pointOnArc(toScreen(camera, GEAR), roof, eased(fetched, 0.3, 0.9))}
        scale={0.6}
        opacity={isProbeFailing ? 0 : clamp(3 * pulse(between(fetched, 0.2, 1)))}
      >
        <Document bars={['runtime', 'runtime', 'runtime']} />
      </At>
      {wait && (
        <At spot={roof} scale={0.46 * pop(moment.waiting)}>
          <Hourglass seconds={wait.seconds} run={between(now, wait.at, endOfWait(facts, moment.life))} />
        </At>
      )}
      <Container facts={facts} moment={moment} spot={seat} />
      {!facts.probe && (facts.user !== undefined || facts.deniedFolder) && (
        <Label
          at={[width - EDGE, width === WIDE ? 238 + 0.8 * extraHeight : 198]}
          anchor="end"
          to={[seat[0] + 12, seat[1] - 8]}
          title={facts.user === undefined ? container : `user ${facts.user}`}
          note={isDenied ? `can’t write to ${facts.deniedFolder}` : undefined}
          tone={isDenied ? 'bad' : 'runtime'}
          maxWidth={220}
        />
      )}
      {facts.probe && (
        <ProbeResults
          name={facts.probe}
          x={width - EDGE - 56}
          target={[seat[0] + 25, seat[1] - 60]}
          probes={probes}
        />
      )}
      {isAboutRequests(facts) && time > 1 && (
        <Service
          at={[width - EDGE, width === WIDE ? 238 + 0.8 * extraHeight : 196]}
          target={[seat[0] + 16, seat[1] - 4]}
          isReady={report?.isReady === true}
          works={moment.isAnswering && moment.exited < 0.5}
        />
      )}
      <OmittedContainers at={[width - EDGE, 132]} anchor="end" backdrop={backdrop} drawn={[container]} />
      {hasLists && (
        <At spot={[0, extraHeight / 2]}>
          <PlegLists container={container} found={moment.found} isWide={width === WIDE} />
        </At>
      )}
      <Columns width={width} ready={report?.ready} status={report?.status} restarts={report?.restarts} />
      <At spot={[0, extraHeight]} opacity={charted}>
        <History facts={facts} now={now} width={width} />
      </At>
    </>
  );
}

function ProbeArrow({ from, to }: { from: Spot; to: Spot }): ComponentChildren {
  const way = Array.from({ length: 9 }, (_, step) => pointOnArc(from, to, 0.1 + 0.11 * step, 20));
  return <Wire way={way} tone="kubelet" width={3} hasArrow />;
}

function Container({
  facts,
  moment,
  spot,
}: {
  facts: Facts;
  moment: LifeMoment;
  spot: Spot;
}): ComponentChildren {
  const { exit, answers } = facts.lives[moment.life] ?? {};
  const seat = { spot, radius: RADIUS, name: facts.container, started: moment.started };
  if (exit && moment.exited > 0)
    return (
      <Seat
        {...seat}
        tone="quiet"
        ended={moment.exited}
        note={exit.wasStopped ? 'stopped' : `exit ${exit.code}`}
        isFailed={!isSuccess(exit)}
      />
    );
  if (moment.isAnswering) return <Seat {...seat} note={moment.life > 0 ? 'new' : undefined} />;
  return <Seat {...seat} tone={answers?.[0]?.works ? 'quiet' : 'runtime'} note="no answer" />;
}

interface ColumnsProps {
  readonly width: number;
  readonly ready: string | undefined;
  readonly status: string | undefined;
  readonly restarts: number | undefined;
}

/** Draws the READY, STATUS and RESTARTS columns of `kubectl get pods`. */
const Columns = memo<ColumnsProps>(({ width, ready = '', status = '', restarts = 0 }) => {
  const columns = [
    [width - 346, 'READY', ready],
    [width - 284, 'STATUS', status],
    [width - 94, 'RESTARTS', String(restarts)],
  ] as const;
  return (
    <At spot={[EDGE, EDGE]}>
      <Part name="status" padding={1}>
        <Plate width={width - 2 * EDGE} height={44} />
      </Part>
      {width === WIDE && (
        <Text x={12} y={22} anchor="start" tone="kubectl" isCode>
          kubectl get pods
        </Text>
      )}
      {columns.map(([x, title, value]) => (
        <g key={title}>
          <Text x={x} y={13} anchor="start" isCode>
            {title}
          </Text>
          <Text
            x={x}
            y={31}
            anchor="start"
            tone={/Error|BackOff|Killed/.test(value) ? 'bad' : 'kubectl'}
            size={16}
            width={184}
            isCode
            isBold
          >
            {value}
          </Text>
        </g>
      ))}
    </At>
  );
});

interface ProbeResultsProps {
  readonly name: string;
  readonly x: number;
  readonly target: Spot;
  readonly probes: readonly PlayedBeat<PlegBeat & { readonly works: boolean }>[];
}

/**
 * Draws probes that fly to the container and return as check marks or crosses. A success clears the crosses.
 */
function ProbeResults({ name, x, target, probes }: ProbeResultsProps): ComponentChildren {
  const row = probes.at(-1)?.works
    ? probes.slice(-1)
    : probes.slice(probes.findLastIndex(({ works }) => works) + 1);
  const spotOf = (index: number): Spot => [x + 25 * (index - (FAILURE_THRESHOLD - 1) / 2), 88];
  return (
    <>
      <LeaderLine way={[[x - 48, 92], target]} tone="kubelet" />
      <At spot={[x - 56, 55]}>
        <Part name="probe" padding={1}>
          <Plate width={112} height={47} />
        </Part>
      </At>
      <Text x={x} y={67} tone="kubelet" isBold>{`${name} probe`}</Text>
      {Array.from({ length: FAILURE_THRESHOLD }, (_, index) => (
        <At key={index} spot={spotOf(index)}>
          <circle r="9" class="upcoming" />
        </At>
      ))}
      {row.map(({ at, works, share }, index) => (
        <At key={at} spot={pointOnArc(spotOf(index), target, eased(share, 0, 0.45) - eased(share, 0.55, 1))}>
          <circle r="8" data-tone="kubelet" fill="var(--solid)" />
          <PassOrFail isGood={works} shown={between(share, 0.45, 0.6)} />
        </At>
      ))}
    </>
  );
}

/**
 * Whether to show what a Service would do. That only matters if the container has a readiness probe or starts
 * slowly.
 */
const isAboutRequests = ({ probe, lives: [first] }: Facts): boolean =>
  probe === 'readiness' || (first?.answers[0]?.works === false && first.answers.length > 1);

/**
 * Draws a label that says what would happen to a Service's requests. A ready Pod gets them even if it can't
 * answer.
 */
function Service({
  at,
  target,
  isReady,
  works,
}: {
  at: Spot;
  target: Spot;
  isReady: boolean;
  works: boolean;
}): ComponentChildren {
  const label = { at, anchor: 'end', title: 'with a Service' } as const;
  if (!isReady) return <Label {...label} note="it would get no requests" tone="quiet" />;
  return (
    <Label
      {...label}
      to={target}
      note={works ? 'requests would work' : 'requests would fail'}
      tone={works ? 'good' : 'bad'}
    />
  );
}
