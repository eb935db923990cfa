/**
 * Step 23's last scene: each stored version of the Pod travels from its author (the user, the scheduler or
 * the kubelet) through the API server to etcd.
 */
import type { ComponentChildren } from 'preact';
import { formatClusterTime } from '../../../../../runtime/format-time.ts';
import { between, eased, pop } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Document, Slip } from '../../../shapes/document.tsx';
import { facing, mixPoints } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { LAPTOP } from '../../../world/layout.ts';
import { Laptop } from '../../../world/scenery/outside.tsx';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { Box, Sheet, Tower, UpcomingSheet } from '../../kit/basic-shapes.tsx';
import { ApiServer, Disks, POD_BARS, SERVER_ROOF } from '../../kit/components.tsx';
import { Part } from '../../kit/part.tsx';
import { At, pointAlong, type Spot, slot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { WatchPipe } from '../../kit/watch-pipe.tsx';
import { type AuthorTurn, groupVersionsByAuthor } from './authors.ts';
import type { Facts, PodStatusVersion } from './facts.ts';

const [SHEETS, ETCD_BOTTOM, SERVER, GROUND] = [46, 164, 256, 302];
const SERVER_SCALE = 0.74;
const BAR = 4.6;
const BAR_LENGTHS = [0.5, 0.8, 0.62, 0.9, 0.66, 0.84, 0.55, 0.88, 0.7, 0.78];
/** The fraction of the animation in which an author reads the last version. Then it writes. */
const READ = 0.35;

/**
 * For each author: its x as a fraction of the width, the y of its arrow to the API server, and the arrow's
 * label.
 */
const authors = {
  you: { at: 0.1, road: 212, verb: 'create' },
  scheduler: { at: 0.29, road: 236, verb: 'bind' },
  kubelet: { at: 0.85, road: 236, verb: 'patch' },
};

const heightOf = (index: number): number => 48 + BAR * (POD_BARS.length + 2 * index);

/** The reader's laptop, with its base at the origin. */
export const YourLaptop = (): ComponentChildren => (
  <g transform={`${facing([-70, -46, 0])} ${facing(mixPoints([0, 0, 0], LAPTOP, -1))}`}>
    <Laptop />
  </g>
);

export function Versions({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { versions } = facts;
  const margin = width === WIDE ? 14 : 3;
  const xOf = (index: number): number => slot(index, versions.length, margin, width - margin);
  const sheetWidth = Math.min(92, xOf(1) - xOf(0) - 4);
  const server = 0.56 * width;
  const upToEtcd: Spot[] = [
    [server, SERVER - SERVER_ROOF * SERVER_SCALE],
    [server, ETCD_BOTTOM + 2],
  ];

  const drawAuthor = ({ author, stop, first, versions: authorVersions }: AuthorTurn): ComponentChildren => {
    const { at, road, verb } = authors[author];
    const [x, move, tone] = [at * width, progress(stop), authorVersions[0]?.tone ?? 'quiet'];
    const side = x < server ? -1 : 1;
    const read = first === 0 ? 0 : eased(move, 0, READ);
    const pipe: Spot[] = [
      [server + 14 * side, SERVER + 10],
      [server + 14 * side, GROUND - 8],
      [x - 22 * side, GROUND - 8],
    ];
    const way: Spot[] = [
      [x, GROUND - 46],
      [x, road],
      [server + 38 * side, road],
    ];
    const shares = authorVersions.map((_, nth) =>
      between(between(move, READ, 1) * authorVersions.length, nth, nth + 1),
    );
    const sent = shares.filter((share) => share > 0).length;
    return (
      <g key={stop}>
        {first > 0 && (
          <>
            <WatchPipe way={pipe} />
            <Text x={(x + server) / 2 + 2 * side} y={GROUND + 8} tone="server">
              watch
            </Text>
          </>
        )}
        <At spot={[x, GROUND]} scale={first === 0 ? 0.4 : 0.64}>
          {first === 0 ? <YourLaptop /> : <Tower tone={tone} awake={read} />}
        </At>
        <Text x={x} y={GROUND + 28} tone={tone} isBold>
          {author}
        </Text>
        <Wire way={way} tone={tone} width={3.5} drawn={eased(shares[0] ?? 0, 0, 0.4)} hasArrow />
        {sent > 0 && (
          <Text x={(x + server + 38 * side) / 2} y={road - 11} tone={tone} isBold>
            {sent > 1 ? `${verb} ×${sent}` : verb}
          </Text>
        )}
        <At spot={pointAlong(pipe, read)} scale={read > 0 && read < 1 ? 0.6 : 0}>
          <Document bars={POD_BARS} isCopy />
        </At>
        {authorVersions.map((version, nth) => {
          const [index, share] = [first + nth, shares[nth] ?? 0];
          const moved = eased(share, 0, 0.75);
          return (
            <g key={index}>
              <At spot={[xOf(index) - sheetWidth / 2, SHEETS]} opacity={share < 0.85 ? 1 : 0}>
                <UpcomingSheet width={sheetWidth} height={heightOf(index)} />
              </At>
              <At spot={[xOf(index), SHEETS]} opacity={between(share, 0.7, 0.8)}>
                <Text y={-10}>{formatAge(version, facts)}</Text>
                <At scale={0.6 + 0.4 * pop(between(share, 0.7, 1))}>
                  <Part name={index === versions.length - 1 ? 'status' : undefined}>
                    <StoredVersion
                      versions={versions.slice(0, index + 1)}
                      version={version}
                      width={sheetWidth}
                    />
                  </Part>
                </At>
              </At>
              <At
                spot={pointAlong([...way, [server, road], ...upToEtcd, [xOf(index), SHEETS + 60]], moved)}
                scale={moved > 0 && moved < 1 ? 0.7 : 0}
              >
                {first === 0 ? <Document bars={POD_BARS.slice(0, 3)} /> : <Slip tone={tone} />}
              </At>
            </g>
          );
        })}
      </g>
    );
  };

  return (
    <>
      <At spot={[width / 2, 1 + ETCD_BOTTOM / 2]}>
        <Box tone="server" width={width - margin} height={ETCD_BOTTOM - 2} radius={12} />
      </At>
      <At spot={[width / 2 - 58, 21]} scale={0.3}>
        <Disks />
      </At>
      <Text x={width / 2 - 42} y={15} anchor="start" tone="server" size={15} isBold>
        your Pod in etcd
      </Text>
      {groupVersionsByAuthor(facts).map(drawAuthor)}
      <At spot={[server, SERVER]} scale={SERVER_SCALE}>
        <ApiServer />
      </At>
      <Wire way={upToEtcd} tone="server" width={4} hasArrow />
      <Text x={server + 40} y={192} anchor="start" tone="server" isBold>
        API server
      </Text>
    </>
  );
}

interface StoredVersionProps {
  /** This version, and the ones before it. */
  readonly versions: readonly PodStatusVersion[];
  readonly version: PodStatusVersion;
  readonly width: number;
}

/**
 * Draws a stored version as a sheet, with bars in its authors' colors and a label for what changed. The
 * origin is the middle of its top edge.
 */
function StoredVersion({ versions, version, width }: StoredVersionProps): ComponentChildren {
  const height = heightOf(versions.length - 1);
  const bars: Tone[] = [...POD_BARS, ...versions.slice(1).flatMap(({ tone }) => [tone, tone])];
  const left = 8 - width / 2;
  return (
    <>
      <At spot={[-width / 2, 0]}>
        <Sheet width={width} height={height} />
      </At>
      <Text x={width / 2 - 9} y={23} color="var(--ink)" size={17} isBold>
        {`${versions.length}`}
      </Text>
      {bars.map((tone, row) => (
        <g key={row} data-tone={tone}>
          <Line
            d={`M${left} ${8 + BAR * row}h${Math.round((width - 32) * (BAR_LENGTHS[row % BAR_LENGTHS.length] ?? 1))}`}
            color="var(--solid)"
            width={2.6}
          />
        </g>
      ))}
      <At spot={[0, height - 20]}>
        <Box tone={version.tone} width={width - 4} height={35} radius={4} />
        <Text tone={version.tone} width={Math.min(width, 72)} lines={2} isBold>
          {version.news}
        </Text>
      </At>
    </>
  );
}

/**
 * Formats a version's time relative to the Pod's creation. Times relative to the command would differ between
 * `kubectl run` and `kubectl apply`.
 */
function formatAge({ at }: PodStatusVersion, { versions }: Facts): string {
  const age = at - (versions[0]?.at ?? 0);
  return age === 0 ? 'created' : `at ${formatClusterTime(age * 1000)}`;
}
