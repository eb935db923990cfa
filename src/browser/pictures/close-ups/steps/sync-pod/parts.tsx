/**
 * Draws the node in step 16. A part appears as an outline when the kubelet gets to it, and fills in once it exists.
 */

import type { ComponentChildren } from 'preact';
import { between, eased } from '../../../clock/motion.ts';
import { Document, SHEET } from '../../../shapes/document.tsx';
import { facing, type Point, project, shifted } from '../../../shapes/projection.ts';
import { PassOrFail } from '../../kit/basic-shapes.tsx';
import { POD_BARS } from '../../kit/components.tsx';
import { At } from '../../kit/place.tsx';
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
  /** How far the kubelet has compared the Pod with the node, from 0 to 1. */
  readonly compared: number;
  /** How far containerd has appeared, from 0 to 1. */
  readonly expanded: number;
}

/** Picks up to `count` volumes or containers to draw, starting with the missing or failed ones. */
const pickVisibleParts = (parts: readonly PodPart[], count: number): PodPart[] =>
  parts.toSorted((a, b) => Number(isLacking(b)) - Number(isLacking(a))).slice(0, count);

const opacityOf = ({ called }: Need): number => between(called, 0, 0.3);

export function Parts({ facts, camera, bounds, needs, compared, expanded }: PartsProps): ComponentChildren {
  const { trays, isCached } = facts.backdrop;
  const needOf = (name: Need['name']): Need =>
    needs.find((each) => each.name === name) ?? needAt(facts, name, 0);
  const volumes = needOf('volumes');
  const sandbox = needOf('sandbox');
  const image = needOf('image');
  const container = needOf('container');
  const seat = ({ name, state }: PodPart, index: number, need: Need): ComponentChildren => (
    <At key={name} spot={toScreen(camera, seatAt(index, trays * sandbox.made))} opacity={opacityOf(need)}>
      <Seat
        spot={[0, 0]}
        radius={30 * camera.zoom}
        name={name}
        started={state === 'there' ? need.answered : 0}
        isFailed={need.isFailed && isLacking({ name, state })}
      />
      {state === 'done' && (
        <At scale={0.75}>
          <PassOrFail isGood shown={need.answered} />
        </At>
      )}
    </At>
  );
  return (
    <>
      <NodeStage camera={camera} bounds={bounds}>
        <At opacity={opacityOf(image)}>
          <StoredImage
            built={isCached && firstIncompletePhase(facts) !== 'image' ? 1 : image.made}
            isFailed={image.isFailed}
          />
        </At>
        <At opacity={expanded}>
          <Runtime
            turns={needs.slice(1).reduce((sum, { called, isIdle }) => sum + (isIdle ? 0 : called), 0)}
          />
        </At>
        <Kubelet awake={facts.isHeard ? eased(compared, 0, 0.3) : 0} isStopped={!facts.nodeExists} />
        <At spot={project(KUBELET_ROOF)} scale={facts.isHeard ? 0.85 : 0}>
          <Document bars={[...POD_BARS, 'scheduler']} isCopy />
        </At>
        <At opacity={opacityOf(sandbox)}>
          <Trays grown={Array(trays).fill(sandbox.made)} isFailed={sandbox.isFailed} />
        </At>
        <At opacity={opacityOf(container)}>
          <g transform={facing(descriptionAt(trays * sandbox.made), 0.8)}>
            <OutlinedPart outline={SHEET} built={container.made} isFailed={container.isFailed}>
              <Document bars={Array(6).fill('runtime')} />
            </OutlinedPart>
          </g>
        </At>
        <At opacity={between(compared, 0.4, 0.8)}>
          {pickVisibleParts(facts.volumes, MAX_VOLUMES).map(({ name, state }, index) => (
            <Volume
              key={name}
              name={name}
              index={index}
              built={state === 'there' ? volumes.answered : 0}
              isFailed={volumes.answered > 0 && (state === 'failed' || name === facts.unusedClaim)}
            />
          ))}
        </At>
      </NodeStage>
      {pickVisibleParts(facts.containers, PAUSE_SEAT).map((part, index) =>
        seat(part, index, needOf('process')),
      )}
      {pickVisibleParts(facts.initContainers, 1).map((part) => seat(part, PAUSE_SEAT, needOf('init')))}
    </>
  );
}

/** Returns a note such as "2 shown" if the drawing has no room for all the volumes or containers. */
export function formatOverflowNote(facts: Facts, name: Need['name']): string | undefined {
  const note = ({ length }: readonly unknown[], most: number): string | undefined =>
    length > most ? `${most} shown` : undefined;
  if (name === 'volumes') return note(facts.volumes, MAX_VOLUMES);
  if (name === 'init') return note(facts.initContainers, 1);
  return name === 'process' ? note(facts.containers, PAUSE_SEAT) : undefined;
}
