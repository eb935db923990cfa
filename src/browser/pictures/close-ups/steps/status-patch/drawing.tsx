/** Step 23's drawing: a Pod's status travels from the kubelet to etcd, and from there to kubectl. */

import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop } from '../../../clock/motion.ts';
import { Document, Envelope, Slip } from '../../../shapes/document.tsx';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { PassOrFail, Tower } from '../../kit/basic-shapes.tsx';
import { ApiServer, Disks, POD_BARS } from '../../kit/components.tsx';
import { Ball } from '../../kit/linux.tsx';
import { Part } from '../../kit/part.tsx';
import { At, pointAlong, pointOnArc, type Spot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { beatsOfKind, playedAt } from '../pod-status/beats.ts';
import type { Facts } from './facts.ts';
import { PANEL_HEIGHT, Requests, StoredStatus, Terminal } from './panels.tsx';
import { reportStops } from './stops.tsx';
import { Versions, YourLaptop } from './versions.tsx';

const TOP = 8;
const GROUND = 236;
const TABLE = 286;
/** The fraction of a patch's animation after which the patch has reached etcd. */
const STORED_AT = 0.85;

const layouts = {
  wide: { laptop: 76, server: 236, etcd: 318, kubelet: 394, nginx: 484, scale: 0.9, panel: 220, margin: 24 },
  narrow: {
    laptop: 44,
    server: 146,
    etcd: 204,
    kubelet: 248,
    nginx: 318,
    scale: 0.66,
    panel: 170,
    margin: 6,
  },
};

export function Drawing(props: DrawingProps<Facts>): ComponentChildren {
  const move = props.progress('Recap 1');
  return (
    <>
      <At opacity={1 - eased(move, 0, 0.18)}>
        <Report {...props} />
      </At>
      <At opacity={eased(move, 0.15, 0.35)}>
        <Versions {...props} />
      </At>
    </>
  );
}

function Report({ facts, time, width }: DrawingProps<Facts>): ComponentChildren {
  const { laptop, server, etcd, kubelet, nginx, scale, panel, margin } =
    width === WIDE ? layouts.wide : layouts.narrow;
  const { played } = playedAt(reportStops(facts), time);
  const versions = beatsOfKind(played, 'version');
  const isGone = facts.isDeleted && beatsOfKind(played, 'end').length > 0;
  const stored = isGone ? [] : versions.filter(({ share }) => share >= STORED_AT);
  const read = beatsOfKind(played, 'read')[0]?.share ?? 0;
  const isUnread = stored.length > 0 && stored.at(-1)?.at === facts.readyAt && read <= 0.9;
  const [patch, probe, visits] = [
    versions.at(-1),
    beatsOfKind(played, 'probe').at(-1),
    beatsOfKind(played, 'visit'),
  ];
  const visit = visits.at(-1);
  const works = beatsOfKind(played, 'answer').at(-1)?.works ?? facts.answers[0]?.works ?? true;
  const hasEnded = /Error|BackOff|Killed|Completed/.test(patch?.status ?? '');
  const radius = width === WIDE ? 42 : 37;
  const disks: Spot = [etcd, 156];
  const door: Spot = [server, GROUND];
  const aboveNginx: Spot = [nginx, GROUND + 8 - 2 * radius];
  const roads = [
    [
      'kubelet',
      kubelet - 30 * scale,
      server + 52 * scale,
      stored.findLast(({ at }) => at > (facts.startedAt ?? 0)) ? 1 : 0,
    ],
    ['server', server - 46 * scale, laptop + 58 * scale, eased(read, 0.4, 0.9)],
  ] as const;
  const labels = [
    [laptop, 'kubectl', 'kubectl'],
    [server, 'server', 'API server'],
    [kubelet, 'kubelet', 'kubelet'],
  ] as const;

  return (
    <>
      <Wire
        way={[
          [laptop, GROUND],
          [kubelet, GROUND],
        ]}
        tone="quiet"
        width={16}
        isPale
      />
      <Wire way={[door, disks]} tone="server" width={12} isPale />
      {roads.map(([tone, from, to, drawn]) => (
        <Wire
          key={tone}
          way={[
            [from, GROUND],
            [to, GROUND],
          ]}
          tone={tone}
          width={3}
          drawn={drawn}
          hasArrow
        />
      ))}
      <Wire
        way={[
          [laptop, TOP + PANEL_HEIGHT],
          [laptop, GROUND - 30],
        ]}
        tone="kubectl"
        isDashed
      />
      <Wire way={[[etcd, TOP + PANEL_HEIGHT], disks]} tone="server" isDashed />
      <At spot={[margin, TOP]}>
        <Part name="status">
          <Terminal version={stored.at(-1)} isWaiting={isUnread} width={panel} />
        </Part>
      </At>
      <At spot={[width - margin - panel, TOP]}>
        <Part name="status">
          <StoredStatus version={stored.at(-1)} width={panel} gate={facts.gate} />
        </Part>
      </At>

      <At spot={disks} scale={0.8 * scale}>
        <Disks />
      </At>
      <At spot={[laptop, GROUND - 4]} scale={0.6 * scale}>
        <YourLaptop />
      </At>
      <At spot={door} scale={scale}>
        <ApiServer />
      </At>
      <At spot={[kubelet, GROUND]} scale={scale}>
        <Tower tone="kubelet" />
      </At>
      <At opacity={roads[0][3]}>
        <Text x={(roads[0][1] + roads[0][2]) / 2} y={GROUND + 18} tone="kubelet" isBold>
          patch
        </Text>
      </At>
      {labels.map(([x, tone, name]) => (
        <Text key={name} x={x} y={GROUND + 12 + 26 * scale} tone={tone}>
          {name}
        </Text>
      ))}
      <At spot={[nginx, GROUND + 14]} scale={isGone ? 0 : pop(beatsOfKind(played, 'start')[0]?.share ?? 0)}>
        <Ball
          tone={hasEnded ? 'bad' : works ? 'good' : 'runtime'}
          radius={radius}
          name={facts.answers.some((answer) => answer.works) ? facts.pod : facts.program}
          note={hasEnded ? 'exited' : works ? undefined : 'silent'}
        />
      </At>

      {patch && patch.share < STORED_AT && (
        <At
          spot={pointAlong(
            [patch.tone === 'kubelet' ? [kubelet, GROUND] : door, door, disks],
            eased(patch.share, 0, STORED_AT),
          )}
        >
          <Slip tone={patch.tone} />
        </At>
      )}
      {read > 0 && read < 0.9 && (
        <At spot={pointAlong([disks, door, [laptop, GROUND]], eased(read, 0, 0.9))} scale={0.8}>
          <Document bars={[...POD_BARS, 'scheduler', 'kubelet']} isCopy />
        </At>
      )}
      {probe && (
        <>
          <Text x={kubelet + 15} y={GROUND - 104 * scale} anchor="start" tone="kubelet">
            probe
          </Text>
          <At
            spot={pointOnArc(
              [kubelet, GROUND - 104 * scale],
              [nginx, GROUND - radius],
              eased(probe.share, 0, 0.45) - eased(probe.share, 0.55, 1),
            )}
          >
            <circle r="8" data-tone="kubelet" fill="var(--solid)" />
            <PassOrFail isGood={probe.works} shown={between(probe.share, 0.45, 0.6)} />
          </At>
        </>
      )}
      {visit && !isGone && (
        <At
          spot={pointAlong(
            [[laptop, GROUND], door, [mix(server, nginx, 0.5), 140], aboveNginx],
            eased(visit.share, 0, 0.7),
          )}
          opacity={probe && visit.share === 1 ? 0 : 1}
        >
          <Envelope tone={visit.share < 0.7 ? 'kubectl' : visit.works ? 'good' : 'bad'} />
          {visit.share >= 0.7 && (
            <Text y={-34} tone={visit.works ? 'good' : 'bad'} isBold>
              {visit.works ? 'answer' : 'no answer'}
            </Text>
          )}
        </At>
      )}
      {visit && (
        <At spot={[margin, TABLE]}>
          <Requests visits={visits} count={facts.visits.length} width={width - 2 * margin} />
        </At>
      )}
    </>
  );
}
