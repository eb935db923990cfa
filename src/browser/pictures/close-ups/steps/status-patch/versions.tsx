/** Step 23's last scene: each stored version of the Pod, above the program that wrote it. */
import type { ComponentChildren } from 'preact';
import { timeWords } from '../../../../../runtime/time-words.ts';
import { between, eased, pop } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Document, Slip } from '../../../shapes/document.tsx';
import { facing, mixPoints } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { LAPTOP } from '../../../world/layout.ts';
import { Laptop } from '../../../world/scenery/outside.tsx';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { POD_BARS } from '../../kit/components.tsx';
import { At, type Spot, slot, thrown, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, Sheet, Tower } from '../../kit/things.tsx';
import { type Turn, turnsOf } from './authors.ts';
import type { Facts, Version } from './facts.ts';

const [SHEETS, GROUND] = [52, 294];
const BAR = 7;
const BAR_LENGTHS = [0.5, 0.8, 0.62, 0.9, 0.66, 0.84, 0.55, 0.88, 0.7, 0.78];
/** The fraction of the animation in which an author reads the last version. Then it writes. */
const READ = 0.35;

const heightOf = (index: number): number => 58 + BAR * (POD_BARS.length + 2 * index);

/** A laptop that stands on the origin. */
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
  const below = (index: number): Spot => [xOf(index), SHEETS + heightOf(index) + 6];
  const scale = width === WIDE ? 0.8 : 0.66;

  const drawTurn = ({ stop, first, versions: own }: Turn): ComponentChildren => {
    const move = progress(stop);
    const tone = own[0]?.tone ?? 'quiet';
    const x = first === 0 ? xOf(0) : xOf(first + (own.length - 1) / 2) + (own.length === 1 ? 16 : 0);
    const roof: Spot = [x, GROUND - 69 * scale];
    const source: Spot = [xOf(first - 1) + sheetWidth / 3, below(first - 1)[1]];
    const side: Spot = [x - 36 * scale, GROUND - 48 * scale];
    const read = first === 0 ? 0 : eased(move, 0, READ);
    return (
      <g key={stop}>
        <Wire way={[source, side]} tone="server" drawn={read} isDashed hasArrow />
        {stop === 'Kubelet' && (
          <Text x={side[0] - 8} y={side[1] + 12} anchor="end" tone="server">
            {read === 1 ? 'watch' : ''}
          </Text>
        )}
        <At spot={[x, GROUND]} scale={first === 0 ? 0.56 * scale : scale}>
          {first === 0 ? <YourLaptop /> : <Tower tone={tone} awake={read} />}
        </At>
        <Text x={x} y={GROUND + 14 + 24 * scale} tone={tone} isBold>
          {stop.toLowerCase()}
        </Text>
        {own.map((version, nth) => {
          const index = first + nth;
          const share = between(between(move, READ, 1) * own.length, nth, nth + 1);
          const sent = eased(share, 0, 0.6);
          return (
            <g key={index}>
              <Wire way={[roof, below(index)]} tone={tone} width={3} drawn={sent} hasArrow />
              <At spot={thrown(roof, below(index), sent)} scale={sent > 0 && sent < 1 ? 0.7 : 0}>
                {first === 0 ? <Document bars={POD_BARS.slice(0, 3)} /> : <Slip tone={tone} />}
              </At>
              <At spot={[xOf(index), SHEETS]} opacity={between(share, 0.55, 0.7)}>
                <Text y={-11}>{ageOf(version, facts)}</Text>
                <At scale={0.6 + 0.4 * pop(between(share, 0.55, 1))}>
                  <Stored versions={versions.slice(0, index + 1)} version={version} width={sheetWidth} />
                </At>
              </At>
            </g>
          );
        })}
        <At spot={thrown(source, side, read)} scale={read > 0 && read < 1 ? 0.6 : 0}>
          <Document bars={POD_BARS} isCopy />
        </At>
      </g>
    );
  };

  return (
    <>
      <At spot={[width / 2, 111]}>
        <Box tone="server" width={width - margin} height={210} radius={12} />
      </At>
      <Text x={width / 2} y={20} tone="server" size={15} isBold>
        your Pod in etcd
      </Text>
      {turnsOf(facts).map(drawTurn)}
    </>
  );
}

interface StoredProps {
  /** This version, and the ones before it. */
  readonly versions: readonly Version[];
  readonly version: Version;
  readonly width: number;
}

/** What earlier authors wrote is bars in their colors, and what's new is in words. The origin is the middle of its top. */
function Stored({ versions, version, width }: StoredProps): ComponentChildren {
  const height = heightOf(versions.length - 1);
  const bars: Tone[] = [...POD_BARS, ...versions.slice(1).flatMap(({ tone }) => [tone, tone])];
  const left = 8 - width / 2;
  return (
    <>
      <At spot={[-width / 2, 0]}>
        <Sheet width={width} height={height} />
      </At>
      <Text x={width / 2 - 9} y={26} color="var(--ink)" size={17} isBold>
        {`${versions.length}`}
      </Text>
      {bars.map((tone, row) => (
        <g key={row} data-tone={tone}>
          <Line
            d={`M${left} ${11 + BAR * row}h${Math.round((width - 32) * (BAR_LENGTHS[row % BAR_LENGTHS.length] ?? 1))}`}
            color="var(--solid)"
            width={3.6}
          />
        </g>
      ))}
      <At spot={[0, height - 23]}>
        <Box tone={version.tone} width={width - 4} height={40} radius={4} />
        <Text tone={version.tone} width={Math.min(width, 72)} lines={2} isBold>
          {version.news}
        </Text>
      </At>
    </>
  );
}

/** The time since the Pod was created. The time since Enter would differ between `run` and `apply`. */
function ageOf({ at }: Version, { versions }: Facts): string {
  const age = at - (versions[0]?.at ?? 0);
  return age === 0 ? 'created' : `+${timeWords(age * 1000)}`;
}
