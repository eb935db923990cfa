/** Step 19's drawing: an image's name is completed, and containerd pulls its layers from the registry. */

import type { ComponentChildren } from 'preact';
import { between, eased } from '../../../clock/motion.ts';
import { Block, Fade } from '../../../shapes/block.tsx';
import { memo } from '../../../shapes/memo.tsx';
import { type DrawingProps, TALL, WIDE } from '../../close-up.ts';
import { ErrorBox, errorBoxHeight } from '../../kit/basic-shapes.tsx';
import { Part } from '../../kit/part.tsx';
import { At, pointOnArc, type Spot, Wire } from '../../kit/place.tsx';
import { Text, truncateToWidth, widthOf } from '../../kit/text.tsx';
import {
  GEAR,
  IMAGE,
  KUBELET_ROOF,
  type NodeCamera,
  pickForSize,
  squareAround,
  toScreen,
} from '../node/floor-plan.ts';
import { EDGE, Label, OmittedContainers, Plate } from '../node/labels.tsx';
import { blockOutline, Kubelet, NodeStage, OutlinedPart, Runtime, StoredImage } from '../node/stage.tsx';
import { formatTotalSize, isLayerCached } from './contents.ts';
import type { Facts, ImageLayer } from './facts.ts';
import { FullName } from './full-name.tsx';
import { LayerNames, Stack } from './stack.tsx';
import { PullAttempts } from './tries.tsx';

const tall: NodeCamera = { origin: [-26, 378], zoom: 1.2 };
const wide: NodeCamera = { origin: [-10, 294], zoom: 1 };
const narrow: NodeCamera = { origin: [-24, 288], zoom: 0.8 };
const QUESTION_Y = 86;
const ANSWER_Y = 114;

export function Drawing({ facts, time, progress, width, height }: DrawingProps<Facts>): ComponentChildren {
  const { backdrop, server, policy, requests, digest, layers, error } = facts;
  const camera = pickForSize({ width, height }, { tall, wide, narrow });
  const isTall = height === TALL;
  const stackHeight = isTall ? 112 : 62;
  const store = toScreen(camera, IMAGE);
  const registry: Spot = [width - 50 * camera.zoom, store[1] - 8];
  const [gapLeft, gapRight] = [store[0] + 38 * camera.zoom, registry[0] - 36 * camera.zoom];
  const gapMiddle = (gapLeft + gapRight) / 2;
  const named = eased(progress('Name'), 0.7, 1);
  const downloading = progress('Download');
  const asks = requests > 0 || (error !== undefined && policy !== 'Never');
  const downloads = layers.filter((layer) => !isLayerCached(layer));
  const lastStop = downloads.length > 0 ? 'Unpack' : asks ? 'Ask' : 'Policy';
  const ended = between(progress(facts.isNameInvalid ? 'Error' : lastStop), 0.85, 1);
  const isFailed = error !== undefined && ended > 0;
  const hasImage = error ? backdrop.isCached : downloads.length === 0 || ended > 0;
  const hasLayers = downloads.length < layers.length || downloading > 0.4;
  const triesLeft = toScreen(camera, GEAR)[0] + 58;
  const reasonWidth = registry[0] - 10 - (width === WIDE ? toScreen(camera, GEAR, 26)[0] : 102);
  const serverWidth = width === WIDE ? 220 : 116;
  const hasRoom = widthOf(server) < serverWidth - 26;
  const serverKind = server === 'docker.io' ? 'Docker Hub' : 'a registry';
  const isLoggedIn = facts.secret !== undefined && digest !== undefined && progress('Ask') > 0.5;
  const hasSecret = facts.secret !== undefined && progress('Ask') > 0;
  const spotOf = (layer: ImageLayer, index: number): Spot | undefined => {
    if (isLayerCached(layer)) return store;
    const turn = downloads.indexOf(layer) / downloads.length;
    const flown = eased(downloading, 0.6 * turn, 0.6 * turn + 0.4);
    const loose = error ? 1 : 1 - eased(progress('Unpack'), 0.6 * turn, 0.6 * turn + 0.25);
    const above: Spot = [store[0] + loose * (index % 2 ? 4 : -4), store[1] - loose * 12 * turn];
    return flown > 0 ? pointOnArc(registry, above, flown, 14) : undefined;
  };
  return (
    <>
      <NodeStage camera={camera} bounds={[0, 0, width, height]}>
        {!hasLayers && <StoredImage built={Number(hasImage)} isFailed={isFailed} />}
        <Runtime turns={time} />
        <Kubelet />
      </NodeStage>
      <At spot={registry} scale={camera.zoom}>
        <OutlinedPart outline={blockOutline(squareAround([0, 0, -8], 66), 8)} built={named}>
          <g data-tone="quiet">
            <Block material="base" at={[-33, -33, -8]} size={[66, 66, 8]} />
          </g>
          <Stack
            layers={error && !digest ? [] : layers}
            tones={layers.map(() => 'quiet')}
            height={stackHeight}
            zoom={1}
            spots={layers.map(() => [0, 0])}
          />
        </OutlinedPart>
      </At>
      <Fade to={1 - between(downloading, 0, 0.2)}>
        <DigestRequest
          facts={facts}
          from={toScreen(camera, GEAR, 6, -26)}
          to={[registry[0], layers.length > 0 ? ANSWER_Y + 18 : registry[1] - 40]}
          asking={progress('Ask')}
          isFailed={isFailed}
        />
      </Fade>
      <Wire
        way={[
          [gapRight - 8, store[1] + 6],
          [gapLeft, store[1] + 6],
        ]}
        tone="runtime"
        width={4}
        drawn={between(downloading, 0, 0.4)}
        hasArrow
      />
      <Stack
        layers={layers}
        tones={layers.map((layer) =>
          isFailed ? 'bad' : isLayerCached(layer) && downloads.length > 0 ? 'good' : 'runtime',
        )}
        height={stackHeight}
        zoom={camera.zoom}
        spots={layers.map(spotOf)}
      />

      <At spot={[EDGE, EDGE]}>
        <Part name="name" padding={2}>
          <Plate width={width - 2 * EDGE} height={62} />
        </Part>
      </At>
      <At spot={[width / 2, 24]}>
        <FullName name={facts.name} width={width - 22} completed={between(progress('Name'), 0, 0.8)} />
      </At>
      <Label
        at={[EDGE, store[1] - 42]}
        anchor="start"
        to={toScreen(camera, KUBELET_ROOF)}
        title={hasSecret ? 'Secret' : policy}
        note={hasSecret ? 'for the login' : 'pull policy'}
        tone="kubelet"
        // Hide the policy when a request has failed, so that it doesn't look like the cause.
        opacity={eased(progress('Policy'), 0, 0.8) - (error && asks && !hasSecret ? ended : 0)}
      />
      <Label at={[EDGE, height - 16]} anchor="start" title="kubelet" tone="kubelet" />
      <Label
        at={toScreen(camera, GEAR, 2, 74 / camera.zoom)}
        to={toScreen(camera, GEAR, -4, 44)}
        title="containerd"
      />
      <Label
        part="image"
        at={[store[0] + 20, store[1] + 50]}
        to={toScreen(camera, IMAGE, 0, 18)}
        title={hasLayers && !hasImage ? 'layers' : 'the image'}
        note={hasImage || hasLayers ? `on ${facts.node}` : 'not pulled'}
        tone={isFailed ? 'bad' : hasImage ? 'good' : 'quiet'}
        maxWidth={92}
      />
      <Label
        at={[width - EDGE - 4, store[1] + 50]}
        anchor="end"
        to={[registry[0], registry[1] + 24 * camera.zoom]}
        title={named > 0 ? (hasRoom ? server : 'the server') : 'Which server?'}
        note={named > 0 ? (isLoggedIn ? 'login accepted' : serverKind) : undefined}
        tone={named > 0 ? 'runtime' : 'quiet'}
        maxWidth={serverWidth}
        isMain={named > 0 && asks}
      />
      <Fade to={eased(downloading, 0.85, 1)}>
        <Label at={[gapMiddle, store[1] + 6]} title={formatTotalSize(downloads)} isMain />
        {!facts.isSizeRecorded && (
          <Text x={gapMiddle} y={store[1] + 30}>
            (made up)
          </Text>
        )}
        {/* The names wait for Unpack, unless they have to say which layers weren't downloaded. */}
        <Fade to={downloads.length < layers.length ? 1 : eased(progress('Unpack'), 0.6, 1)}>
          <LayerNames
            facts={facts}
            height={stackHeight}
            zoom={camera.zoom}
            store={store}
            at={[gapMiddle, store[1] - (isTall ? 34 : 22)]}
            width={gapRight - gapLeft + 16}
            hasNotes={isTall}
          />
        </Fade>
      </Fade>
      <OmittedContainers at={[EDGE, 92]} anchor="start" backdrop={backdrop} drawn={[facts.container]} />
      {error && (
        <At
          spot={[registry[0] - 10 - reasonWidth / 2, ANSWER_Y - 10 + errorBoxHeight(error, reasonWidth)]}
          opacity={ended}
        >
          <ErrorBox width={reasonWidth}>{error}</ErrorBox>
        </At>
      )}
      {facts.waits.length > 0 && (
        <At spot={[triesLeft, height - 43]} opacity={ended}>
          <PullAttempts waits={facts.waits} width={width - EDGE - triesLeft} />
        </At>
      )}
    </>
  );
}

interface DigestRequestProps {
  readonly facts: Facts;
  readonly from: Spot;
  readonly to: Spot;
  readonly asking: number;
  /** Whether the pull has failed. If so, the answer's label is hidden to make room for the error. */
  readonly isFailed: boolean;
}

/** Draws containerd's request for the image's digest, and the registry's answer. */
const DigestRequest = memo<DigestRequestProps>(
  ({ facts: { version, digest, error }, from: [x, y], to: [registryX, registryY], asking, isFailed }) => {
    const arch = (top: number, inset: number): Spot[] => [
      [x + inset, y],
      [x + inset, top],
      [registryX + 10 - inset, top],
      [registryX + 10 - inset, registryY],
    ];
    const middle = (x + registryX + 10) / 2;
    const name = truncateToWidth(version, registryX - x - 110);
    return (
      <>
        <Wire way={arch(QUESTION_Y, 0)} tone="runtime" drawn={eased(asking, 0, 0.45)} hasArrow />
        <Label
          at={[middle, QUESTION_Y]}
          title={`Which is “${name}”?`}
          maxWidth={registryX - x}
          opacity={between(asking, 0.15, 0.3)}
        />
        <Wire
          way={arch(ANSWER_Y, 14).reverse()}
          tone={error && !digest ? 'bad' : 'runtime'}
          drawn={eased(asking, 0.5, 0.95)}
          hasArrow
        />
        {!isFailed && (digest || !error) && (
          <Label
            at={[middle, ANSWER_Y]}
            title={digest?.replace('sha256:', 'digest ') ?? 'known digest'}
            opacity={between(asking, 0.6, 0.75)}
          />
        )}
      </>
    );
  },
);
