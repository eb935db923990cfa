/** Step 23's drawing: the kubelet's patches turn the Pod's Ready condition true, which lifts the gate for requests. */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Envelope, Slip } from '../../../shapes/document.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { Ball } from '../../kit/linux.tsx';
import { At, type Spot, thrown, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { PassOrFail, Tag, Tower } from '../../kit/things.tsx';
import { only, type Played, playedAt } from '../pod-status/beats.ts';
import { GATE_HEIGHT, GATE_LIFT, Gate } from '../pod-status/gate.tsx';
import { type Span, spansOf } from '../pod-status/spans.ts';
import type { Facts } from './facts.ts';
import { ROPE, SHEET_WIDTH, StatusSheet, slipAt } from './status-sheet.tsx';
import { type Happening, stops } from './stops.tsx';

const TOP = 8;
const FLOOR = 266;
const RADIUS = 38;
const TOWER_FLOOR = 110;
/** The rows of the time axis. */
const [ANSWER_ROW, READY_ROW, REQUEST_ROW] = [281, 297, 335];
const SHORTEST_AXIS_MS = 13_500;

export function Drawing({ facts, time, width }: DrawingProps<Facts>): ComponentChildren {
  const { now, played } = playedAt(stops(facts), time);
  const node = width === WIDE ? 96 : 54;
  const sheet: Spot = [width === WIDE ? 220 : width - SHEET_WIDTH - 8, TOP];
  const gate = sheet[0] + ROPE[0];
  const versions = only(played, 'version');
  const [before, version] = [versions.at(-2), versions.at(-1)];
  const patched = version?.share ?? 1;
  const readiness = (share: number): number =>
    mix(Number(before?.conditions['Ready'] ?? 0), Number(version?.conditions['Ready'] ?? 0), share);
  const open = readiness(eased(patched, 0.55, 1));
  const works = only(played, 'answer').at(-1)?.works ?? facts.answers[0]?.works ?? true;
  const hasCrashed = /Error|BackOff|Killed/.test(version?.status ?? '');
  const probe = only(played, 'probe').at(-1);
  const visits = only(played, 'visit');
  const from = facts.versions[0]?.at ?? 0;
  const x = (at: number): number =>
    rounded(mix(74, width - 8, (at - from) / Math.max(SHORTEST_AXIS_MS, facts.end - from)));
  const spans = spansOf(
    facts.versions.map(({ at, conditions }) => ({ at, state: conditions['Ready'] ? 'good' : 'quiet' })),
    { from, to: now },
  );
  const answering = spansOf(
    facts.answers.map((answer) => ({ at: answer.at, state: answer.works ? 'good' : 'quiet' })),
    { from, to: now },
  );
  const written = patched < 0.5 ? versions.slice(0, -1) : versions;
  const slip = slipAt(written.filter(({ tone }) => tone === 'kubelet').length);
  const probeWay: [Spot, Spot] = [
    [node, TOWER_FLOOR + 52],
    [node, FLOOR - 2 * RADIUS],
  ];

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
      <At spot={[node, TOWER_FLOOR - 8]}>
        <Tower tone="kubelet" />
      </At>
      <Text x={node} y={TOWER_FLOOR + 29} tone="kubelet" isBold>
        kubelet
      </Text>
      <At spot={[node, FLOOR]} scale={pop(only(played, 'start')[0]?.share ?? 0)}>
        <Ball
          tone={hasCrashed ? 'bad' : works ? 'good' : facts.answers[0]?.works ? 'quiet' : 'runtime'}
          radius={RADIUS}
          name={facts.pod}
          note={works ? undefined : 'no answer'}
        />
      </At>
      {probe && (
        <>
          <Wire way={probeWay} tone="kubelet" isDashed />
          <Text x={node + 14} y={TOWER_FLOOR + 53} anchor="start" tone="kubelet">
            probe
          </Text>
          <At spot={thrown(...probeWay, eased(probe.share, 0, 0.45) - eased(probe.share, 0.55, 1))}>
            <circle r="8" data-tone="kubelet" fill="var(--solid)" />
            <PassOrFail isGood={probe.works} shown={between(probe.share, 0.45, 0.6)} />
          </At>
        </>
      )}

      <At spot={[gate, FLOOR]}>
        <Gate open={open} />
      </At>
      <At spot={sheet}>
        <StatusSheet gate={facts.gate} versions={written} on={open} />
      </At>
      {written.at(-1)?.conditions['Ready'] !== undefined && (
        <Line
          d={`M${gate} ${TOP + ROPE[1]}V${rounded(FLOOR - GATE_HEIGHT - open * GATE_LIFT)}`}
          color="var(--ink)"
          width={2}
        />
      )}
      {version && patched < 0.5 && (
        <At
          spot={thrown(
            version.tone === 'kubelet' ? [node, TOWER_FLOOR - 74] : [width + 30, TOP + 40],
            [sheet[0] + slip[0], TOP + slip[1]],
            eased(patched, 0, 0.5),
            14,
          )}
          scale={mix(1, 0.7, eased(patched, 0.2, 0.5))}
        >
          <Slip tone={version.tone} />
        </At>
      )}

      <At spot={[width - 40, FLOOR - 46]}>
        <Tag tone="kubectl">Service</Tag>
      </At>
      {facts.answers.length > 0 && <Row name="answers" y={ANSWER_ROW} spans={answering} x={x} />}
      <Row name="Ready" y={READY_ROW} spans={spans} x={x} />
      {only(played, 'probe').map(({ at }) => (
        <g key={at} data-tone="kubelet">
          <Line d={`M${x(at)} ${ANSWER_ROW - 6}v12`} color="var(--accent)" width={2.5} />
        </g>
      ))}
      {facts.visits.length > 0 && (
        <Text x={66} y={REQUEST_ROW - 12} anchor="end">
          requests
        </Text>
      )}
      {visits.map((visit) => (
        <Request
          key={visit.at}
          visit={visit}
          from={width - 24}
          to={visit.wasReady ? node + RADIUS + 18 : gate + 24}
          place={x(visit.at)}
          size={width === WIDE ? 0.8 : 0.54}
        />
      ))}
    </>
  );
}

interface RowProps {
  readonly name: string;
  readonly y: number;
  readonly spans: readonly Span[];
  x(at: number): number;
}

/** A row of the time axis. Its bar is thick while the answer is yes. */
const Row = ({ name, y, spans, x }: RowProps): ComponentChildren => (
  <>
    <Text x={66} y={y} anchor="end">
      {name}
    </Text>
    {spans.map(({ from, to, state }) => (
      <rect
        key={from}
        data-tone={state}
        x={x(from)}
        y={y - (state === 'good' ? 5 : 1.5)}
        width={rounded(x(to) - x(from))}
        height={state === 'good' ? 10 : 3}
        rx="3"
        fill="var(--solid)"
      />
    ))}
  </>
);

interface RequestProps {
  readonly visit: Played<Happening> & { readonly kind: 'visit' };
  readonly from: number;
  /** The program, or the closed gate. */
  readonly to: number;
  /** Where it ends up on the time axis. */
  readonly place: number;
  /** Its scale there. */
  readonly size: number;
}

/** It reaches the program if the gate is open. Otherwise, it's refused, and turns gray. */
function Request({
  visit: { share, works, wasReady },
  from,
  to,
  place,
  size,
}: RequestProps): ComponentChildren {
  const reached: Spot = [mix(from, to, eased(share, 0, 0.5)), FLOOR - 2];
  const filed = eased(share, 0.6, 1);
  const tone = share < 0.5 ? 'kubectl' : !wasReady ? 'quiet' : works ? 'good' : 'bad';
  return (
    <At spot={thrown(reached, [place, REQUEST_ROW], filed)} scale={mix(1, size, filed)}>
      <Envelope tone={tone} />
      {wasReady && !works && (
        <At spot={[0, -27]}>
          <PassOrFail isGood={false} shown={between(share, 0.5, 0.7)} />
        </At>
      )}
    </At>
  );
}
