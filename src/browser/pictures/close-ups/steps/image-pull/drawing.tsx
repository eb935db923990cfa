/** Step 19's drawing: the image's name grows, containerd sends a question to the registry, and layers fly back. */
import type { ComponentChildren } from 'preact';
import { counted } from '../../../../base/words/count-words.ts';
import { between, eased } from '../../../clock/motion.ts';
import { Block } from '../../../shapes/block.tsx';
import { memo } from '../../../shapes/memo.tsx';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { At, type Spot, thrown, Wire } from '../../kit/place.tsx';
import { fitted, Text } from '../../kit/text.tsx';
import { Reason, reasonHeight } from '../../kit/things.tsx';
import { type Camera, GEAR, IMAGE, KUBELET_ROOF, seen, squareAround } from '../node/floor-plan.ts';
import { EDGE, Label, LeftOut, Plate } from '../node/labels.tsx';
import {
  BuiltSandbox,
  blockOutline,
  Faint,
  Filling,
  Kubelet,
  MountedVolumes,
  NodeStage,
  Pale,
  Runtime,
  StoredImage,
} from '../node/stage.tsx';
import type { Facts, Layer } from './facts.ts';
import { FullName } from './full-name.tsx';
import { Stack } from './stack.tsx';
import { Tries } from './tries.tsx';

const wide: Camera = { origin: [-24, 316], zoom: 1.15 };
const narrow: Camera = { origin: [-46, 300], zoom: 0.95 };
const QUESTION_Y = 86;
const ANSWER_Y = 114;

export function Drawing({ facts, time, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { backdrop, server, policy, requests, digest, layers, error } = facts;
  const camera = width === WIDE ? wide : narrow;
  const store = seen(camera, IMAGE);
  const registry: Spot = [width - 54 * camera.zoom, 212];
  const named = eased(progress('Name'), 0.7, 1);
  const downloading = progress('Download');
  const asks = requests > 0 || (error !== undefined && policy !== 'Never');
  const downloads = layers.filter(({ fate }) => fate !== 'already there');
  const ended = between(progress(downloads.length > 0 ? 'Unpack' : asks ? 'Ask' : 'Policy'), 0.85, 1);
  const isFailed = error !== undefined && ended > 0;
  const hasImage = error ? backdrop.isCached : downloads.length === 0 || ended > 0;
  const hasLayers = downloads.length < layers.length || downloading > 0.4;
  const triesLeft = seen(camera, GEAR)[0] + 44;
  const reasonWidth = registry[0] - 10 - (width === WIDE ? seen(camera, GEAR, 26)[0] : 102);
  const spotOf = (layer: Layer, index: number): Spot | undefined => {
    if (layer.fate === 'already there') return store;
    const turn = downloads.indexOf(layer) / downloads.length;
    const flown = eased(downloading, 0.6 * turn, 0.6 * turn + 0.4);
    const loose = error ? 1 : 1 - eased(progress('Unpack'), 0.6 * turn, 0.6 * turn + 0.25);
    const above: Spot = [store[0] + loose * (index % 2 ? 7 : -7), store[1] - loose * 16 * turn];
    return flown > 0 ? thrown(registry, above, flown, 14) : undefined;
  };
  return (
    <>
      <NodeStage camera={camera}>
        {!hasLayers && <StoredImage made={Number(hasImage)} isFailed={isFailed} />}
        <Runtime turns={time} />
        <Pale>
          <Kubelet />
        </Pale>
        <Faint>
          <BuiltSandbox backdrop={backdrop} />
        </Faint>
        <MountedVolumes backdrop={backdrop} />
      </NodeStage>
      <At spot={registry} scale={camera.zoom}>
        <Filling outline={blockOutline(squareAround([0, 0, -8], 66), 8)} made={named}>
          <g data-tone="quiet">
            <Block material="base" at={[-33, -33, -8]} size={[66, 66, 8]} />
          </g>
          <Stack
            layers={error && !digest ? [] : layers}
            tone="quiet"
            zoom={1}
            spots={layers.map(() => [0, 0])}
          />
        </Filling>
      </At>
      <Question
        facts={facts}
        from={seen(camera, GEAR, 6, -26)}
        registryX={registry[0]}
        asking={progress('Ask')}
        isFailed={isFailed}
      />
      <Wire
        way={[
          [registry[0] - 46 * camera.zoom, 204],
          [store[0] + 42 * camera.zoom, 204],
        ]}
        tone="runtime"
        width={4}
        drawn={between(downloading, 0, 0.4)}
        hasArrow
      />
      <Stack
        layers={layers}
        tone={isFailed ? 'bad' : 'runtime'}
        zoom={camera.zoom}
        spots={layers.map(spotOf)}
      />

      <At spot={[EDGE, EDGE]}>
        <Plate width={width - 2 * EDGE} height={62} />
      </At>
      <At spot={[width / 2, 24]}>
        <FullName name={facts.name} width={width - 28} completed={between(progress('Name'), 0, 0.8)} />
      </At>
      <Label
        at={[EDGE, 186]}
        anchor="start"
        to={seen(camera, KUBELET_ROOF)}
        title={policy}
        note="pull policy"
        tone="kubelet"
        opacity={eased(progress('Policy'), 0, 0.8)}
      />
      <Label at={seen(camera, GEAR, -10, 72)} to={seen(camera, GEAR, -4, 44)} title="containerd" />
      <Label
        at={[store[0] + 20, 272]}
        to={seen(camera, IMAGE, 0, 18)}
        title={hasLayers && !hasImage ? 'layers' : 'the image'}
        note={hasImage || hasLayers ? `on ${facts.node}` : 'not pulled'}
        tone={isFailed ? 'bad' : hasImage ? 'good' : 'quiet'}
        maxWidth={92}
      />
      <Label
        at={[width - EDGE - 4, 272]}
        anchor="end"
        to={[registry[0], 240]}
        title={named > 0 ? server : 'Which server?'}
        note={named > 0 ? (server === 'docker.io' ? 'Docker Hub' : 'a registry') : undefined}
        tone={named > 0 ? 'runtime' : 'quiet'}
        maxWidth={width === WIDE ? 220 : 116}
        isMain={named > 0 && asks}
      />
      <Label
        at={[(store[0] + registry[0]) / 2, 174]}
        title={counted(downloads.length, 'layer')}
        note={sizeOf(downloads)}
        opacity={eased(downloading, 0.85, 1)}
      />
      {facts.isMadeUp && downloading === 1 && (
        <Text x={(store[0] + registry[0]) / 2} y={143}>
          (made up)
        </Text>
      )}
      <LeftOut at={[EDGE, 92]} anchor="start" backdrop={backdrop} drawn={backdrop.containers.slice(0, 1)} />
      {error && (
        <At
          spot={[registry[0] - 10 - reasonWidth / 2, ANSWER_Y - 10 + reasonHeight(error, reasonWidth)]}
          opacity={ended}
        >
          <Reason width={reasonWidth}>{error}</Reason>
        </At>
      )}
      {facts.waits.length > 0 && (
        <At spot={[triesLeft, 297]} opacity={ended}>
          <Tries waits={facts.waits} width={width - EDGE - triesLeft} />
        </At>
      )}
    </>
  );
}

interface QuestionProps {
  readonly facts: Facts;
  readonly from: Spot;
  readonly registryX: number;
  readonly asking: number;
  /** The error takes the answer's place. */
  readonly isFailed: boolean;
}

/** containerd's request for the digest, and the registry's answer. */
const Question = memo<QuestionProps>(
  ({ facts: { version, digest, error }, from: [x, y], registryX, asking, isFailed }) => {
    const arch = (top: number, inset: number): Spot[] => [
      [x + inset, y],
      [x + inset, top],
      [registryX + 10 - inset, top],
      [registryX + 10 - inset, 132],
    ];
    const middle = (x + registryX + 10) / 2;
    const name = fitted(version, registryX - x - 110);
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

function sizeOf(layers: readonly Layer[]): string {
  const bytes = layers.reduce((sum, layer) => sum + layer.bytes, 0);
  return bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;
}
