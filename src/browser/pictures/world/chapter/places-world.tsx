/** Draws an experiment: each node is a row of places, with its Pods in the order of their arrival. */
import type { VNode } from 'preact';
import type { NodePlaces, PlacedPod, Places } from '../../../../explain/chapters/places.ts';
import { Block, Line, Shadow } from '../../shapes/block.tsx';
import { lidOf } from '../../shapes/outline.ts';
import { facing, type Point, project, rounded, shifted } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';
import { blockCorners, fitCamera } from '../camera.ts';
import { truncateLabel } from '../labels.ts';
import { CalloutBox, CalloutLeader } from './callout-shapes.tsx';
import { type Callout, placeCallouts } from './place-callouts.ts';

/** These lengths are in the world's units. */
const [POD, POD_HEIGHT, PITCH, ROW, DECK, DECK_DEPTH, RIM] = [66, 30, 86, 132, 14, 100, 17];
/** The camera holds still as long as no more Pods than this are waiting. */
const QUEUE_MIN = 2;

/** The Pods that wait for a node queue up to the right of the last row. */
const QUEUE: Point = [230, 430, 0];

interface Row {
  readonly label: Callout;
  /** The corner of the first place. */
  readonly at: Point;
  /** How many places to leave room for. */
  readonly length: number;
  readonly pods: readonly PlacedPod[];
}

interface Props {
  readonly places: Places;
  /** The size to lay the picture out for, in px. */
  readonly width: number;
  readonly height: number;
}

const placeAt = (row: number, place: number): Point => [RIM + place * PITCH, RIM + row * ROW, DECK];
const toneOf = ({ isLeftBehind, team }: PlacedPod): Tone =>
  isLeftBehind ? 'bad' : team === 'data' ? 'reader' : 'kubectl';
const formatRoom = (room: number): string => (room > 0 ? `room for ${room}` : 'full');

function buildRow({ name, disk, size, room, pods }: NodePlaces, row: number): Row {
  const leftBehind = pods.filter(({ isLeftBehind }) => isLeftBehind).length;
  const label: Callout = {
    title: truncateLabel(disk ? `${name}, ${disk.toUpperCase()}` : name, 14),
    notes: [leftBehind > 0 ? `${leftBehind} left behind` : formatRoom(room)],
    tone: leftBehind > 0 ? 'bad' : disk === 'ssd' ? 'good' : 'quiet',
    at: [4, row * ROW + DECK_DEPTH / 2, DECK / 2],
    gap: [-0.9, 0.1],
    isEssential: true,
  };
  return { label, at: placeAt(row, 0), length: Math.max(size, pods.length), pods };
}

function buildQueue(pods: readonly PlacedPod[]): Row {
  const at = shifted(QUEUE, 0, POD);
  const label: Callout = {
    title: 'waiting for a node',
    tone: 'bad',
    at,
    gap: [0, 0.3],
    isLoud: true,
    isEssential: true,
  };
  return { label, at: QUEUE, length: Math.max(QUEUE_MIN, pods.length), pods };
}

export function PlacesWorld({ places: { nodes, waiting }, width, height }: Props): VNode {
  const rows = [...nodes.map(buildRow), buildQueue(waiting)];
  const fontSize = width < 560 || height < 280 ? 12 : Math.round(Math.max(15, width / 52));
  const corners = rows.flatMap(({ at, length }) =>
    blockCorners(shifted(at, -RIM, -RIM, -DECK), length * PITCH + RIM, DECK_DEPTH, DECK + POD_HEIGHT),
  );
  // The left margin has the first node's label.
  const camera = fitCamera(corners, {
    left: 4.5 * fontSize,
    top: 4,
    right: width,
    bottom: height - fontSize,
  });
  const callouts = rows.slice(0, waiting.length > 0 ? undefined : -1).map(({ label }) => label);
  const labels = placeCallouts(callouts, { camera, fontSize, width, height }, []);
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
          {/* A row's later Pods are further back, so they're drawn first. */}
          {rows.flatMap(({ at, pods }, row) =>
            pods
              .map((pod, place) => (
                <Pod
                  key={`${row} ${pod.name}`}
                  pod={pod}
                  at={shifted(at, place * PITCH, 0)}
                  fontSize={fontSize / camera.zoom}
                />
              ))
              .reverse(),
          )}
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

function Platform({
  node: { size, disk, pods },
  row,
}: {
  readonly node: NodePlaces;
  readonly row: number;
}): VNode {
  // The scheduler doesn't know about Pods that are left behind, so a node can have more Pods than places.
  const length = Math.max(size, pods.length) * PITCH + RIM - 3;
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
  fontSize,
}: {
  readonly pod: PlacedPod;
  readonly at: Point;
  readonly fontSize: number;
}): VNode {
  const [x, y] = project(shifted(at, POD / 2, POD / 2, POD_HEIGHT));
  return (
    <g class="places-pod" data-tone={toneOf(pod)}>
      <Block at={at} size={[POD, POD, POD_HEIGHT]} radius={9} />
      <text x={rounded(x)} y={rounded(y + fontSize * 0.3)} font-size={rounded(fontSize * 0.95)}>
        {truncateLabel(pod.name, 7)}
      </text>
    </g>
  );
}
