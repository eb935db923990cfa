/** Step 22's drawing: the kubelet throws one container after another into the Pod, and the dead ones fall onto a time axis. */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop, pulse } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Envelope, Slip } from '../../../shapes/document.tsx';
import { Process } from '../../../shapes/process.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { Ball, TRAY_FLOOR, Tray } from '../../kit/linux.tsx';
import { At, type Spot, thrown } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, PassOrFail, Tag, Tower } from '../../kit/things.tsx';
import { Containerd } from '../node/scenery.tsx';
import { only, type Played, playedAt } from '../pod-status/beats.ts';
import { type Facts, type Report, STRIKES } from './facts.ts';
import { Gate } from './gate.tsx';
import { AXIS, endOfWait, History, placeOf } from './history.tsx';
import { Lists } from './lists.tsx';
import { type Happening, stops } from './stops.tsx';

const FLOOR = 208;
const RADIUS = 46;
const SEAT = FLOOR - TRAY_FLOOR;
const ROOF = FLOOR - 84;
const CHECK_PERIOD_MILLIS = 1000;

const hasAnswered = ({ answers }: Facts['lives'][number]): boolean => answers[0]?.works !== false;

const hasSucceeded = ({ exit }: Facts['lives'][number]): boolean => exit?.code === 0 && !exit.wasStopped;

type Beats = readonly Played<Happening>[];

export function Drawing({ facts, time, width }: DrawingProps<Facts>): ComponentChildren {
  const { now, played } = playedAt(stops(facts), time);
  const middle = width / 2;
  const [tower, runtime, runtimeScale] = width === WIDE ? [64, 158, 0.8] : [42, 96, 0.45];
  const shareOf = (kind: Happening['kind'], life: number): number =>
    played.find((beat) => beat.kind === kind && 'life' in beat && beat.life === life)?.share ?? 0;
  const dropped = (life: number): number =>
    eased(shareOf('wait', life), 0, 0.8) || eased(shareOf('start', life + 1), 0, 0.6);
  const isDead = (life: number): boolean => shareOf('exit', life) > 0.6;
  const answers = (life: number): boolean =>
    only(played, 'answer').findLast((beat) => beat.life === life && beat.share > 0.5)?.works ??
    facts.lives[life]?.answers[0]?.works ??
    true;
  const newest = only(played, 'start').length - 1;
  const reports = only(played, 'report');
  const [before, report] = [reports.at(-2), reports.at(-1)];
  const reported = report?.share ?? 1;
  const open = mix(Number(before?.isReady ?? 0), Number(report?.isReady ?? 0), eased(reported, 0.6, 1));
  const isUneventful = played.every(({ kind }) => kind !== 'exit' && kind !== 'probe');
  const looks = isUneventful
    ? eased(only(played, 'check')[0]?.share ?? 0, 0, 1)
    : eased(shareOf('notice', newest), 0, 0.7) * (1 - dropped(newest));
  const exit = facts.lives[newest]?.exit;
  const isNews = now < (facts.seenAt ?? 0) + CHECK_PERIOD_MILLIS;
  // The lists make room for the history once the first container is gone.
  const listed =
    (only(played, 'check')[0]?.share ?? 0) * (1 - (exit?.wasStopped ? shareOf('exit', 0) : dropped(0)));

  return (
    <>
      <rect
        x={-width}
        y={FLOOR}
        width={3 * width}
        height="5"
        data-tone="quiet"
        fill="var(--mid)"
        opacity=".6"
      />
      <History facts={facts} now={now} width={width} />
      <At spot={[middle, FLOOR + 34]} opacity={between(listed, 0.6, 1)}>
        <Lists
          container={facts.container}
          found={shareOf('notice', 0) > 0.6 ? 'died' : isNews ? 'started' : 'same'}
        />
      </At>
      <At spot={[tower, FLOOR - 19]}>
        <Tower tone="kubelet" isStopped={exit && exit.noticedAt === undefined && now > exit.at + 3000} />
      </At>
      <Text x={tower} y={FLOOR + 17} tone="kubelet" isBold>
        kubelet
      </Text>
      <Beam from={[tower + 16, FLOOR - 64]} to={runtime} radius={26 * runtimeScale} share={looks} />
      <At spot={[runtime, FLOOR - 22 * runtimeScale]} scale={runtimeScale}>
        <Containerd turns={looks} />
      </At>
      <Text x={Math.max(runtime, tower + 72)} y={FLOOR + 17} tone="runtime" isBold>
        containerd
      </Text>
      <At spot={[middle, FLOOR]}>
        <Tray name="Pod" width={122} height={58} isPale />
      </At>
      <At opacity={between(time, 1, 1.2)}>
        <Request x={middle + 66} open={open} works={!isDead(newest) && answers(newest)} />
      </At>

      {facts.lives.slice(0, newest + 1).map((life, index) => {
        const [arrived, fallen] = [eased(shareOf('start', index), 0.3, 1), dropped(index)];
        const ending = shareOf('exit', index);
        const grave: Spot = [placeOf(facts, width, life.exit?.at ?? 0), AXIS + 8];
        const seat: Spot = [middle + 7 * Math.sin(25 * ending) * pulse(ending), SEAT];
        const until = endOfWait(facts, index);
        return (
          <g key={index}>
            {life.wait && (
              <At
                spot={[middle, SEAT]}
                scale={
                  pop(between(shareOf('wait', index), 0.5, 1)) *
                  (1 - eased(shareOf('start', index + 1), 0, 0.5))
                }
              >
                <Hourglass seconds={life.wait.seconds} run={between(now, life.wait.at, until)} />
              </At>
            )}
            {isDead(index) ? (
              <At spot={thrown(seat, grave, fallen, 24)}>
                <Process
                  tone={hasSucceeded(life) ? 'quiet' : 'bad'}
                  radius={mix(RADIUS, 8, fallen)}
                  mark={hasSucceeded(life) ? 'tick' : 'cross'}
                />
              </At>
            ) : (
              <At
                spot={thrown([tower, ROOF - 10], seat, arrived, 30)}
                scale={arrived && mix(0.3, 1, arrived)}
              >
                <Ball
                  tone={answers(index) ? 'good' : hasAnswered(life) ? 'quiet' : 'runtime'}
                  radius={RADIUS}
                  name={facts.container}
                  note={answers(index) ? undefined : hasAnswered(life) ? 'no answer' : 'starting'}
                />
              </At>
            )}
            {life.exit?.wasStopped && ending > 0 && !isDead(index) && (
              <At spot={thrown([tower, ROOF], [middle, SEAT - RADIUS], eased(ending, 0, 0.6), 20)}>
                <Tag tone="kubelet">stop</Tag>
              </At>
            )}
          </g>
        );
      })}

      {facts.probe && (
        <Strikes
          name={facts.probe}
          x={tower}
          target={[middle - RADIUS, SEAT - RADIUS]}
          played={played}
          life={newest}
        />
      )}
      <Columns x={middle} report={reported > 0.6 ? report : before} />
      <At
        spot={thrown([tower, ROOF], [middle, 52], eased(reported, 0, 0.6))}
        opacity={reported < 0.6 ? 1 : 0}
      >
        <Slip tone="kubelet" />
      </At>
    </>
  );
}

/** What `kubectl get pods` prints. */
function Columns({ x, report }: { x: number; report: Report | undefined }): ComponentChildren {
  const { ready = '', status = '', restarts = 0 } = report ?? {};
  const columns = [
    [-154, 'READY', ready],
    [-92, 'STATUS', status],
    [86, 'RESTARTS', String(restarts)],
  ] as const;
  return (
    <At spot={[x, 29]}>
      <Box tone="kubectl" width={336} height={48} fill="var(--card)" stroke="var(--mid)" />
      {columns.map(([left, title, value]) => (
        <g key={title}>
          <Text x={left} y={-10} anchor="start" isCode>
            {title}
          </Text>
          <Text
            x={left}
            y={10}
            anchor="start"
            tone={/Error|BackOff|Killed/.test(value) ? 'bad' : 'kubectl'}
            size={16}
            width={172}
            isCode
            isBold
          >
            {value}
          </Text>
        </g>
      ))}
    </At>
  );
}

interface BeamProps {
  readonly from: Spot;
  readonly to: number;
  readonly radius: number;
  readonly share: number;
}

/** PLEG's check, as a beam from the kubelet's eye to containerd. */
function Beam({ from: [x, y], to, radius, share }: BeamProps): ComponentChildren {
  const toward = (endX: number, endY: number): string =>
    `${rounded(mix(x, endX, share))} ${rounded(mix(y, endY, share))}`;
  return (
    <At opacity={share}>
      <path
        d={`M${x} ${y}L${toward(to + radius, FLOOR - 2.4 * radius)}L${toward(to - radius, FLOOR - radius)}Z`}
        data-tone="kubelet"
        fill="var(--solid)"
        opacity=".3"
      />
      <Text x={(x + to) / 2 + 24} y={y - 10} tone="kubelet" isBold>
        PLEG
      </Text>
    </At>
  );
}

interface StrikesProps {
  readonly name: string;
  readonly x: number;
  readonly target: Spot;
  readonly played: Beats;
  readonly life: number;
}

/** A probe flies to the container, and comes back as a tick or a cross. A success clears the crosses. */
function Strikes({ name, x, target, played, life }: StrikesProps): ComponentChildren {
  const probes = only(played, 'probe').filter((probe) => probe.life === life);
  const isPassing = probes.at(-1)?.works;
  const row = isPassing ? probes.slice(-1) : probes.slice(probes.findLastIndex(({ works }) => works) + 1);
  const slot = (index: number): Spot => [x + 25 * (index - (STRIKES - 1) / 2), 88];
  return (
    <>
      <Text x={x} y={67} tone="kubelet">
        {name}
      </Text>
      {Array.from({ length: STRIKES }, (_, index) => (
        <At key={index} spot={slot(index)}>
          <Box tone="kubelet" width={20} height={20} fill="var(--card)" stroke="var(--mid)" />
        </At>
      ))}
      {row.map(({ at, works, share }, index) => (
        <At key={at} spot={thrown(slot(index), target, eased(share, 0, 0.45) - eased(share, 0.55, 1))}>
          <circle r="8" data-tone="kubelet" fill="var(--solid)" />
          <PassOrFail isGood={works} shown={between(share, 0.45, 0.6)} />
        </At>
      ))}
    </>
  );
}

interface RequestProps {
  /** The edge of the Pod. */
  readonly x: number;
  readonly open: number;
  readonly works: boolean;
}

/** A Service's request reaches the Pod while it's ready, and is refused while it isn't. */
const Request = ({ x, open, works }: RequestProps): ComponentChildren => (
  <>
    <At spot={[x + 88 - open * 68, FLOOR - 2 - 12 * (1 - open)]} turn={24 * (1 - open)}>
      <Envelope tone={open < 0.3 ? 'quiet' : 'kubectl'} />
    </At>
    <At spot={[x + 20, FLOOR - 40]}>
      <PassOrFail isGood={works} shown={between(open, 0.7, 1)} />
    </At>
    <At spot={[x + 52, FLOOR]}>
      <Gate open={open} />
    </At>
    <Text x={x + 52} y={FLOOR - 96}>
      {open < 0.3 ? 'not ready' : 'ready'}
    </Text>
    <Text x={x + 108} y={FLOOR + 17} anchor="end" tone={open < 0.3 ? 'quiet' : 'kubectl'}>
      {open < 0.3 ? 'request refused' : 'Service’s request'}
    </Text>
  </>
);

/** It stands on the origin. A longer wait has a larger glass. */
function Hourglass({ seconds, run }: { seconds: number; run: number }): ComponentChildren {
  const [left, fallen] = [Math.sqrt(1 - run), Math.sqrt(run)];
  const heap = (share: number, base: number, height: number): string =>
    `M${rounded(-22 * share)} ${rounded(base)}H${rounded(22 * share)}L0 ${rounded(base + height * share)}Z`;
  return (
    <At scale={Math.min(1.25, 0.65 + 0.3 * Math.log2(seconds / 10))}>
      <g data-tone="kubelet">
        <path
          d="M-26-92Q-26-66-3-48Q-26-30-26-4H26Q26-30 3-48Q26-66 26-92Z"
          fill="var(--card)"
          stroke="var(--solid)"
          stroke-width="2"
        />
        <path d={heap(left, -50 - 32 * left, 32) + heap(fallen, -6, -30)} fill="var(--solid)" />
        <Line d="M0-50V-8" color="var(--solid)" width={1.5} />
        <Line d="M-30-93h60M-30-3h60" color="var(--accent)" width={6} />
      </g>
    </At>
  );
}
