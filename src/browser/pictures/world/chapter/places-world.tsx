/** Draws an experiment: each node is a row of places, with its Pods in the order of their arrival. */
import type { VNode } from 'preact';
import type { NodePlaces, PlacedPod, Places } from '../../../../explain/chapters/places.ts';
import { Block, Line, Shadow } from '../../shapes/block.tsx';
import { lidOf } from '../../shapes/outline.ts';
import { facing, type Point, project, rounded, shifted } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';
import { truncateLabel } from '../labels.ts';
import { CalloutBox, CalloutLeader } from './callout-shapes.tsx';
import {
  DECK,
  DECK_DEPTH,
  formatRoom,
  layOutPlaces,
  PITCH,
  POD,
  POD_HEIGHT,
  placeAt,
  RIM,
  ROW,
} from './places-layout.ts';

interface Props {
  readonly places: Places;
  /** The size to lay the picture out for, in px. */
  readonly width: number;
  readonly height: number;
}

const toneOf = ({ isLeftBehind, team }: PlacedPod): Tone =>
  isLeftBehind ? 'bad' : team === 'data' ? 'reader' : 'kubectl';

export function PlacesWorld({ places, width, height }: Props): VNode {
  const { nodes, waiting } = places;
  const { camera, fontSize, pods, labels } = layOutPlaces(places, width, height);
  return (
    <div class="chapter-world">
      <svg viewBox={`0 0 ${width} ${height}`} font-size={fontSize} aria-hidden="true">
        <g
          transform={`translate(${rounded(camera.x)} ${rounded(camera.y)}) scale(${rounded(camera.zoom, 4)})`}
        >
          <Block material="land" at={[-190, -70, -24]} size={[780, 680, 24]} radius={140} />
          {nodes.map((node, row) => (
            <Platform key={node.name} node={node} row={row} />
          ))}
          {pods.map(({ pod, at, isExtra }) => (
            <Pod key={`${at[1]} ${pod.name}`} {...{ pod, at, isExtra }} fontSize={fontSize / camera.zoom} />
          ))}
        </g>
        {labels.map((label) => (
          <g key={label.title}>
            <CalloutLeader {...label} />
            <CalloutBox {...label} fontSize={fontSize} />
          </g>
        ))}
      </svg>
      <ul class="visually-hidden" aria-label="What the picture shows">
        {nodes.map(({ name, disk, room, pods }) => (
          <li
            key={name}
          >{`${name} (${disk ? `disk=${disk}, ` : ''}${formatRoom(room)}) has ${describePods(pods)}.`}</li>
        ))}
        {waiting.length > 0 && <li>{`Waiting for a node: ${describePods(waiting)}.`}</li>}
      </ul>
    </div>
  );
}

const describePods = (pods: readonly PlacedPod[]): string =>
  pods.map(({ name, isLeftBehind }) => (isLeftBehind ? `${name} (left behind)` : name)).join(', ') ||
  'no Pods';

function Platform({ node: { size, disk }, row }: { readonly node: NodePlaces; readonly row: number }): VNode {
  const length = size * PITCH + RIM - 3;
  const at: Point = [0, row * ROW, 0];
  return (
    <g data-tone={disk === 'ssd' ? 'good' : 'quiet'}>
      <Shadow at={at} of={[length, DECK_DEPTH, 14]} length={8} />
      <Block material="base" at={at} size={[length, DECK_DEPTH, DECK]} radius={14} />
      {Array.from({ length: size }, (_, place) => (
        <Line
          key={place}
          d={lidOf([POD, POD, 9], 0)}
          transform={facing(placeAt(row, place))}
          color="var(--solid)"
          width={1.5}
          dashes="5 5"
        />
      ))}
    </g>
  );
}

function Pod({
  pod,
  at,
  isExtra,
  fontSize,
}: {
  readonly pod: PlacedPod;
  readonly at: Point;
  readonly isExtra: boolean;
  readonly fontSize: number;
}): VNode {
  const [x, y] = project(shifted(at, POD / 2, POD / 2, POD_HEIGHT));
  return (
    <g
      class="places-pod"
      data-tone={toneOf(pod)}
      transform={isExtra ? `rotate(14 ${rounded(x - POD / 2)} ${rounded(y + POD_HEIGHT)})` : undefined}
    >
      <Block at={at} size={[POD, POD, POD_HEIGHT]} radius={9} />
      <text x={rounded(x)} y={rounded(y + fontSize * 0.3)} font-size={rounded(fontSize * 0.95)}>
        {truncateLabel(pod.name, 7)}
      </text>
    </g>
  );
}
