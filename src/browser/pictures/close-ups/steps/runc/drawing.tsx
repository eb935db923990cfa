/**
 * Draws step 21: a process gets a cgroup (a glass), namespaces (a tray) and the image's files, drops
 * capabilities (keys), and becomes the Pod's program.
 */

import type { ComponentChildren } from 'preact';
import { between, clamp, ease, eased, mix, pulse } from '../../../clock/motion.ts';
import { Fade } from '../../../shapes/block.tsx';
import { LAYER_PITCH, Layers } from '../../../shapes/layer.tsx';
import { memo } from '../../../shapes/memo.tsx';
import { lidOf, silhouetteOf, wallOf } from '../../../shapes/outline.ts';
import { Badge, Cgroup } from '../../../shapes/process.tsx';
import { mixPoints, type Point, project, shifted } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { type DrawingProps, TALL, WIDE } from '../../close-up.ts';
import { ErrorBox, PassOrFail } from '../../kit/basic-shapes.tsx';
import { Ball } from '../../kit/linux.tsx';
import { Part } from '../../kit/part.tsx';
import { At, type Spot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import {
  IMAGE,
  type NodeCamera,
  onTray,
  pickForSize,
  seatAt,
  squareAround,
  toScreen,
} from '../node/floor-plan.ts';
import { EDGE, Label, OmittedContainers, Plate } from '../node/labels.tsx';
import { PauseBall } from '../node/seat.tsx';
import { BuiltSandbox, NodeStage } from '../node/stage.tsx';
import { Changes } from './changes.tsx';
import { ALL_CAPABILITIES, formatLimits } from './differences.ts';
import type { Facts, RuncStage } from './facts.ts';
import { CapabilityCount } from './keys.tsx';
import { PathSearch, SEARCH_WIDTH } from './search.tsx';
import { baseName, programNameOf, stopNames } from './stops.tsx';

const tall: NodeCamera = { origin: [-296, 272], zoom: 1.85 };
const wide: NodeCamera = { origin: [-256, 218], zoom: 1.65 };
const narrow: NodeCamera = { origin: [-318, 218], zoom: 1.45 };
/** Where the process stands until it joins the Pod's namespaces. */
const OUTSIDE: Point = [202, 246, 0];
const GLASS_RADIUS = 28;
const TRAY_SIDE = 80;
const TRAY_HEIGHT = 11;
const FILES_HEIGHT = 3 * LAYER_PITCH;

export function Drawing({ facts, progress, width, height }: DrawingProps<Facts>): ComponentChildren {
  const { backdrop, created, failure, program, exitCode, done } = facts;
  /** Returns a stage's progress, from 0 to 1. It stays 0 if the stage failed. */
  const built = (stage: RuncStage): number => (done.includes(stage) ? progress(stopNames[stage]) : 0);
  const camera = pickForSize({ width, height }, { tall, wide, narrow });
  const listWidth = width === WIDE ? 176 : 150;
  const seat = seatAt(0, backdrop.trays);
  const joined = eased(built('namespaces'), 0, 0.55);
  const unshared = between(built('namespaces'), 0.55, 1);
  const tray = squareAround(seat, TRAY_SIDE, 9);
  const rim = TRAY_HEIGHT * ease(unshared);
  const rooted = ease(built('root'));
  const foot = shifted(mixPoints(OUTSIDE, seat, joined), 0, 0, 30 * pulse(joined) + FILES_HEIGHT * rooted);
  const kept = Math.round(
    mix(ALL_CAPABILITIES, facts.uid === 0 ? facts.capabilities : 0, built('privileges')),
  );
  const search = progress(stopNames.search);
  const waits = built('wait');
  const starts = built('execve');
  const failed = failure ? eased(progress(stopNames[failure.stage]), 0.8, 1) : 0;
  const error = ease(progress('Error'));
  const searching = eased(search, 0, 0.5) - eased(waits, 0, 0.6) - error;
  const listing = facts.folders.length > 0 ? clamp(3 * searching) : 0;
  const hasBecome = starts > 0.6;
  const hasEnded = hasBecome && exitCode !== undefined;
  const isFull = hasEnded && facts.isOutOfMemory;
  const tone: Tone =
    failed > 0 || (hasEnded && (exitCode || facts.isKilled)) ? 'bad' : hasBecome ? 'good' : 'runtime';
  const noteOf = (): string | undefined => {
    if (hasEnded) return facts.isKilled || isFull ? 'killed' : `exit ${exitCode}`;
    if (error > 0) return 'ended';
    if (waits > 0.5 && !hasBecome) return 'waiting';
    return unshared > 0.5 && created.includes('pid') ? 'PID 1' : undefined;
  };
  const corner: Spot = [width - EDGE, height - 28];

  return (
    <>
      <NodeStage
        camera={camera}
        bounds={[0, 0, width, height]}
        scenery={<BuiltSandbox backdrop={backdrop} />}
      >
        <Fade to={unshared}>
          <path data-tone="runtime" d={silhouetteOf(tray, rim)} fill="var(--deep)" stroke="var(--solid)" />
        </Fade>
        <At spot={project(mixPoints(IMAGE, seat, rooted))} opacity={between(rooted, 0, 0.2)}>
          <Layers at={[0, 0, 2]} count={3} width={62} />
        </At>
        <Fade to={unshared}>
          <path
            data-tone="runtime"
            d={wallOf(tray, rim)}
            fill="var(--body-left)"
            stroke="var(--body-front)"
          />
        </Fade>
        <At spot={project(foot)}>
          <CgroupGlass grown={built('cgroup')} hasLid={formatLimits(facts).length > 0} isFull={isFull} />
        </At>
      </NodeStage>
      <PauseBall camera={camera} trays={backdrop.trays} />
      <At spot={toScreen(camera, foot, 0, 4)} scale={1 + 0.12 * pulse(eased(starts, 0.1, 0.9))}>
        <Part name="process">
          <Ball
            tone={tone}
            radius={23 * camera.zoom}
            name={hasBecome ? programNameOf(facts) : 'runc'}
            note={noteOf()}
          />
        </Part>
      </At>
      <At spot={toScreen(camera, foot, 0, 4)} opacity={between(built('privileges'), 0, 0.15)}>
        <CapabilityCount kept={kept} />
      </At>
      <At spot={toScreen(camera, foot, 0, -56)} opacity={between(built('cgroup'), 0.8, 1)}>
        <Text color="var(--ink)" isBold>
          cgroup
        </Text>
      </At>
      <Label
        at={toScreen(camera, seat, -48, -44)}
        to={toScreen(camera, seat, -34, -10)}
        title="image"
        opacity={between(rooted, 0.8, 1)}
      />
      <Label
        at={toScreen(camera, seat, width === WIDE ? 4 : 18, 45)}
        to={toScreen(camera, seat, -6, 31)}
        title="its own namespaces"
        opacity={unshared - error}
      />
      {backdrop.trays > 0 && (
        <Label
          at={[EDGE, height - 18]}
          anchor="start"
          to={toScreen(camera, onTray(backdrop.trays - 1, width === WIDE ? 124 : 138))}
          title="the Pod’s namespaces"
          tone="quiet"
          opacity={1 - error}
        />
      )}

      <Fade to={1 - listing}>
        <Changes
          facts={facts}
          left={width - EDGE - listWidth}
          width={listWidth}
          isTall={height === TALL}
          kept={kept}
          built={built}
          targets={{
            cgroup: toScreen(camera, foot, GLASS_RADIUS - 2, -58),
            namespaces: toScreen(camera, seat, 44, -3),
            root: toScreen(camera, seat, 18, 6),
          }}
        />
      </Fade>
      <At spot={[width - EDGE - SEARCH_WIDTH / 2, 48]} opacity={listing}>
        <PathSearch facts={facts} searched={between(search, 0.2, 0.8)} />
      </At>
      <Label
        at={corner}
        anchor="end"
        to={toScreen(camera, foot, 22, -12)}
        title="an ordinary process"
        note={`on ${facts.node}`}
        maxWidth={150}
        opacity={1 - between(progress(stopNames.cgroup), 0, 0.3)}
        isMain
      />
      {facts.folders.length === 0 && (
        <Label
          at={corner}
          anchor="end"
          title={baseName(program)}
          note={search < 0.8 ? 'Is it there?' : failure ? 'can’t be run' : 'found in its files'}
          tone={search < 0.8 ? 'runtime' : failure ? 'bad' : 'good'}
          opacity={searching}
        />
      )}
      {!hasEnded && (
        <Label
          at={corner}
          anchor="end"
          title="a container"
          note="is still just a process"
          tone="good"
          opacity={between(starts, 0.8, 1)}
          isMain
        />
      )}
      {isFull && <Label at={corner} anchor="end" title="OOMKilled" note="out of memory" tone="bad" isMain />}
      <OmittedContainers at={[width - EDGE, 24]} anchor="end" backdrop={backdrop} drawn={[facts.container]} />
      {failure && (
        <At spot={[width / 2, height - EDGE]} opacity={error}>
          <ErrorBox width={width - 2 * EDGE}>{failure.message}</ErrorBox>
        </At>
      )}
      <Command name="runc create" x={EDGE} hasBegun ended={failed + eased(waits, 0.7, 1)} isGood={!failure} />
      <Command name="runc start" x={EDGE + 114} hasBegun={starts > 0} ended={eased(starts, 0.8, 1)} isGood />
    </>
  );
}

/**
 * Draws the cgroup as a glass that stands on the origin. It has a lid if the container has a limit, and turns
 * red when its memory is full.
 */
const CgroupGlass = memo<{ grown: number; hasLid: boolean; isFull: boolean }>(({ grown, hasLid, isFull }) => {
  const footprint = squareAround([0, 0, 0], 2 * GLASS_RADIUS, GLASS_RADIUS);
  const height = 2.3 * GLASS_RADIUS * ease(grown);
  return (
    <g data-tone={isFull ? 'bad' : 'runtime'}>
      {grown > 0 && (
        <path
          d={silhouetteOf(footprint, height)}
          fill={isFull ? 'var(--mid)' : 'var(--card)'}
          fill-opacity=".75"
          stroke="var(--solid)"
        />
      )}
      <Cgroup at={[0, 0, 0]} radius={GLASS_RADIUS} grown={grown}>
        {null}
      </Cgroup>
      {hasLid && grown > 0 && <path d={lidOf(footprint, height)} fill="var(--mid)" />}
    </g>
  );
});

interface CommandProps {
  readonly name: string;
  readonly x: number;
  readonly hasBegun: boolean;
  readonly ended: number;
  readonly isGood: boolean;
}

/** Draws `runc create` or `runc start`, with a mark that shows whether it's pending, running or done. */
const Command = memo<CommandProps>(({ name, x, hasBegun, ended, isGood }) => (
  <At spot={[x, EDGE]}>
    <Plate width={108} height={28} />
    <Text x={29} y={14} anchor="start" tone={hasBegun ? 'runtime' : undefined} isBold={hasBegun}>
      {name}
    </Text>
    <At spot={[15, 14]} scale={0.8}>
      {hasBegun ? <Badge tone="runtime" mark="waiting" /> : <circle r="10" class="upcoming" />}
      <PassOrFail isGood={isGood} shown={ended} />
    </At>
  </At>
));
