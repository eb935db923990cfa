/** Step 19's drawing: a question passes the kubelet's barrier on its way to the registry, and layers fly back. */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop } from '../../../clock/motion.ts';
import { Block, Line } from '../../../shapes/block.tsx';
import { facing } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import type { DrawingProps } from '../../close-up.ts';
import { At, along, type Spot, thrown, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { PassOrFail, Reason, Tag } from '../../kit/things.tsx';
import type { Facts, Layer } from './facts.ts';
import { FullName } from './full-name.tsx';

const GROUND = 262;
const ROAD_Y = GROUND + 12;
const SLAB_SIDE = 78;
const TALLEST_STACK = 92;
const MAX_LAYERS = 12;

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { name, server, node, version, policy, requests, digest, layers, error } = facts;
  const [named, decided, asking] = [progress('Name'), progress('Policy'), progress('Ask')];
  const [registryX, nodeX] = [width * 0.2, width * 0.8];
  const middle = width / 2;
  const asks = requests > 0 || (error !== undefined && policy !== 'Never');
  const downloads = layers.filter(({ fate }) => fate !== 'already there');
  const lastMove = downloads.length > 0 ? progress('Unpack') : asks ? asking : decided;
  const ended = between(lastMove, 0.85, 1);
  const [there, back] = [eased(asking, 0, 0.4), eased(asking, 0.55, 0.9)];
  const hasAnswer = asking > 0.48;
  const answer = digest ? digest.replace('sha256:', 'digest ') : error ? 'error' : 'known digest';
  const [answered, tagged]: [Spot, Spot] = [
    [nodeX, 104],
    [registryX, 104],
  ];

  return (
    <>
      <At spot={[middle, mix(130, 30, eased(named, 0.65, 0.9))]}>
        <FullName name={name} width={width - 24} completed={between(named, 0, 0.65)} />
      </At>
      <Wire
        way={[
          [nodeX, ROAD_Y],
          [registryX, ROAD_Y],
        ]}
        tone="quiet"
        width={10}
        isPale
        drawn={eased(named, 0.7, 1)}
      />
      <Platform x={nodeX} label={node} />
      <At opacity={eased(named, 0.8, 1)}>
        <Platform x={registryX} label={server} />
        <Stack layers={error && !digest ? [] : layers} tone="quiet" spotOf={() => [registryX, GROUND]} />
      </At>
      <Stack
        layers={layers}
        tone={error && ended > 0 ? 'bad' : 'runtime'}
        spotOf={(layer, index) => {
          if (layer.fate === 'already there') return [nodeX, GROUND];
          const turn = downloads.indexOf(layer) / downloads.length;
          const flown = eased(progress('Download'), 0.6 * turn, 0.6 * turn + 0.4);
          const loose = error ? 1 : 1 - eased(progress('Unpack'), 0.6 * turn, 0.6 * turn + 0.25);
          const above: Spot = [nodeX + loose * (index % 2 ? 9 : -9), GROUND - loose * (10 + 24 * turn)];
          return flown > 0 ? thrown([registryX, GROUND], above, flown, 36) : undefined;
        }}
      />
      <At spot={[middle, ROAD_Y]} opacity={eased(decided, 0, 0.3)}>
        <Barrier raised={asks ? eased(decided, 0.45, 1) : 0} />
        <Text y={24} tone="kubelet">
          pull policy
        </Text>
        <Text y={40} tone="kubelet" isBold>
          {policy}
        </Text>
      </At>
      <At
        spot={along([[nodeX, ROAD_Y - 10], [registryX, ROAD_Y - 10], tagged], there)}
        scale={pop(between(asking, 0, 0.12))}
        opacity={error ? 1 - ended : 1}
      >
        <Tag tone="kubelet" width={130}>{`${version}${hasAnswer ? '' : '?'}`}</Tag>
      </At>
      {hasAnswer && (
        <At opacity={error ? 1 - ended : 1}>
          <At opacity={between(back, 0.8, 1)}>
            <Wire
              way={[
                [registryX + 42, tagged[1]],
                [nodeX - 62, tagged[1]],
              ]}
              tone="runtime"
              hasArrow
            />
          </At>
          <At spot={thrown(tagged, answered, back)} scale={pop(between(asking, 0.48, 0.6))}>
            <Tag tone={error && !digest ? 'bad' : 'runtime'}>{answer}</Tag>
          </At>
        </At>
      )}
      <At spot={[middle, 176]} opacity={eased(progress('Download'), 0.85, 1)}>
        <Text tone="runtime" size={16} isBold>
          {sizeOf(downloads)}
        </Text>
        {facts.isMadeUp && <Text y={18}>(made up)</Text>}
      </At>
      <At spot={[nodeX + 48, GROUND + 22]}>
        <PassOrFail isGood={!error} shown={ended} />
      </At>
      {error && (
        <At spot={[middle, 160]} opacity={ended}>
          <Reason width={width - 24}>{error}</Reason>
        </At>
      )}
      {facts.waits.length > 0 && (
        <At spot={[middle, 100]} opacity={ended}>
          <Tries waits={facts.waits} width={Math.min(300, width - 120)} />
        </At>
      )}
    </>
  );
}

/** A cross for each try, and the waits between them. It's centered on the origin. */
function Tries({ waits, width }: { waits: readonly number[]; width: number }): ComponentChildren {
  const times = [0, ...waits].map((_, index) => waits.slice(0, index).reduce((sum, wait) => sum + wait, 0));
  const xs = times.map((time) => width * (time / (times.at(-1) || 1) - 0.5));
  return (
    <>
      <Text x={-width / 2 - 18} anchor="end" tone="kubelet" isBold>
        tries
      </Text>
      <Wire
        way={[
          [-width / 2, 0],
          [width / 2 + 44, 0],
        ]}
        tone="kubelet"
        isDashed
        hasArrow
      />
      {xs.map((x, index) => (
        <At key={index} spot={[x, 0]}>
          <PassOrFail isGood={false} />
          {index > 0 && (
            <Text x={((xs[index - 1] ?? x) - x) / 2} y={-13} tone="kubelet">{`${waits[index - 1]} s`}</Text>
          )}
        </At>
      ))}
    </>
  );
}

function sizeOf(layers: readonly Layer[]): string {
  const bytes = layers.reduce((sum, layer) => sum + layer.bytes, 0);
  return bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;
}

function Platform({ x, label }: { x: number; label: string }): ComponentChildren {
  const side = SLAB_SIDE + 22;
  return (
    <At spot={[x, GROUND]}>
      <g data-tone="quiet">
        <Block material="base" at={[-side / 2, -side / 2, -10]} size={[side, side, 10]} radius={12} />
      </g>
      <Text y={62} color="var(--ink)" width={140} isBold>
        {label}
      </Text>
    </At>
  );
}

interface StackProps {
  readonly layers: readonly Layer[];
  readonly tone: Tone;
  /** The bottom of the stack that the layer would be part of. Undefined hides the layer. */
  spotOf(layer: Layer, index: number): Spot | undefined;
}

/** A larger layer is thicker, but one of 200 bytes can still be seen. */
function Stack({ layers, tone, spotOf }: StackProps): ComponentChildren {
  const drawn = layers.slice(0, MAX_LAYERS);
  const weights = drawn.map(({ bytes }) => Math.log2(2 + bytes / 1e5));
  const sumOf = (count: number): number => weights.slice(0, count).reduce((sum, weight) => sum + weight, 0);
  const scale = Math.min(6, TALLEST_STACK / sumOf(drawn.length));
  return drawn.map((layer, index) => {
    const spot = spotOf(layer, index);
    const thickness = Math.max(1, (weights[index] ?? 0) * scale - 2.5);
    return (
      spot && (
        <At key={index} spot={spot}>
          <g data-tone={tone} transform={facing([-SLAB_SIDE / 2, -SLAB_SIDE / 2, sumOf(index) * scale])}>
            <Block at={[0, 0, 0]} size={[SLAB_SIDE, SLAB_SIDE, thickness]} />
          </g>
        </At>
      )
    );
  });
}

/** The pull policy, as a barrier on the road to the registry. */
const Barrier = ({ raised }: { raised: number }): ComponentChildren => (
  <g data-tone="kubelet">
    <Line d="M-24 8V-16" color="var(--accent)" width={7} />
    <At spot={[-24, -14]} turn={-80 * raised}>
      <Line d="M0 0H50" color="var(--solid)" width={8} />
      <path d="M8 0H50" stroke="var(--card)" stroke-width="5" stroke-dasharray="7 8" />
    </At>
  </g>
);
