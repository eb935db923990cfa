/**
 * Draws the node in step 16. Each thing that the Pod needs starts as an outline, and fills in once it exists.
 */

import { parseReference } from '@one-pod/simulator/api/image-reference.ts';
import type { ComponentChildren } from 'preact';
import { between, eased } from '../../../clock/motion.ts';
import { Document, SHEET } from '../../../shapes/document.tsx';
import { facing, type Point, project, shifted } from '../../../shapes/projection.ts';
import { PassOrFail } from '../../kit/basic-shapes.tsx';
import { POD_BARS } from '../../kit/components.tsx';
import { At, pointOnArc } from '../../kit/place.tsx';
import {
  KUBELET_ROOF,
  MAX_VOLUMES,
  type NodeCamera,
  PAUSE_SEAT,
  seatAt,
  toScreen,
} from '../node/floor-plan.ts';
import { Seat } from '../node/seat.tsx';
import type { Bounds } from '../node/soft-edges.tsx';
import { Kubelet, NodeStage, OutlinedPart, Runtime, StoredImage, Trays, Volume } from '../node/stage.tsx';
import { type Facts, firstIncompletePhase, isLacking, type PodPart } from './facts.ts';
import { type Need, needAt } from './needs.ts';

/** The position of the sheet that represents a created container, next to where its process will appear. */
export const descriptionAt = (trays: number): Point => shifted(seatAt(0, trays), 32, 34);

interface PartsProps {
  readonly facts: Facts;
  readonly camera: NodeCamera;
  readonly bounds: Bounds | undefined;
  readonly needs: readonly Need[];
  /** The progress of the Pod's flight to the kubelet, from 0 to 1. */
  readonly arrived: number;
}

/** Picks up to `count` volumes or containers to draw, starting with the missing or failed ones. */
const pickVisibleParts = (parts: readonly PodPart[], count: number): PodPart[] =>
  parts.toSorted((a, b) => Number(isLacking(b)) - Number(isLacking(a))).slice(0, count);

export function Parts({ facts, camera, bounds, needs, arrived }: PartsProps): ComponentChildren {
  const { trays, isCached } = facts.backdrop;
  const needOf = (name: Need['name']): Need =>
    needs.find((each) => each.name === name) ?? needAt(facts, name, 0);
  const volumes = needOf('volumes');
  const sandbox = needOf('sandbox');
  const image = needOf('image');
  const container = needOf('container');
  const seat = ({ name, state }: PodPart, index: number, { answered, isFailed }: Need): ComponentChildren => (
    <At key={name} spot={toScreen(camera, seatAt(index, trays * sandbox.made))}>
      <Seat
        spot={[0, 0]}
        radius={30 * camera.zoom}
        name={(index < PAUSE_SEAT && differingImageNameOf(facts)) || name}
        started={state === 'there' ? answered : 0}
        isFailed={isFailed && isLacking({ name, state })}
      />
      {state === 'done' && (
        <At scale={0.75}>
          <PassOrFail isGood shown={answered} />
        </At>
      )}
    </At>
  );
  return (
    <>
      <NodeStage camera={camera} bounds={bounds}>
        <StoredImage
          built={isCached && firstIncompletePhase(facts) !== 'image' ? 1 : image.made}
          isFailed={image.isFailed}
        />
        <Runtime turns={needs.slice(1).reduce((sum, { called, isIdle }) => sum + (isIdle ? 0 : called), 0)} />
        <Kubelet awake={eased(arrived, 0.3, 0.6)} isStopped={!facts.nodeExists} />
        <At
          spot={pointOnArc([20, -170], project(KUBELET_ROOF), eased(arrived, 0, 0.7))}
          scale={0.85}
          opacity={between(arrived, 0, 0.2)}
        >
          <Document bars={[...POD_BARS, 'scheduler']} isCopy />
        </At>
        <Trays grown={Array(trays).fill(sandbox.made)} isFailed={sandbox.isFailed} />
        <g transform={facing(descriptionAt(trays * sandbox.made), 0.8)}>
          <OutlinedPart outline={SHEET} built={container.made} isFailed={container.isFailed}>
            <Document bars={Array(6).fill('runtime')} />
          </OutlinedPart>
        </g>
        {pickVisibleParts(facts.volumes, MAX_VOLUMES).map(({ name, state }, index) => (
          <Volume
            key={name}
            name={name}
            index={index}
            built={state === 'there' ? volumes.answered : 0}
            isFailed={volumes.answered > 0 && (state === 'failed' || name === facts.unusedClaim)}
          />
        ))}
      </NodeStage>
      {pickVisibleParts(facts.containers, PAUSE_SEAT).map((part, index) =>
        seat(part, index, needOf('process')),
      )}
      {pickVisibleParts(facts.initContainers, 1).map((part) => seat(part, PAUSE_SEAT, needOf('init')))}
    </>
  );
}

/**
 * Returns the image's short name, such as `redis` for `redis:8`, if the Pod's only container is still called
 * nginx.
 */
export function differingImageNameOf({ containers, images: [image = ''] }: Facts): string | undefined {
  const program = parseReference(image).repository.split('/').at(-1);
  return containers.length === 1 && containers[0]?.name === 'nginx' && program !== 'nginx'
    ? program
    : undefined;
}

/** Returns a note such as "2 shown" if the drawing has no room for all the volumes or containers. */
export function formatOverflowNote(facts: Facts, name: Need['name']): string | undefined {
  const note = ({ length }: readonly unknown[], most: number): string | undefined =>
    length > most ? `${most} shown` : undefined;
  if (name === 'volumes') return note(facts.volumes, MAX_VOLUMES);
  if (name === 'init') return note(facts.initContainers, 1);
  return name === 'process' ? note(facts.containers, PAUSE_SEAT) : undefined;
}
