/** An image's layers as a stack of slabs, and the labels that say what's in them. */
import type { ComponentChildren } from 'preact';
import { Block } from '../../../shapes/block.tsx';
import { memo } from '../../../shapes/memo.tsx';
import { project } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { At, type Spot } from '../../kit/place.tsx';
import { IMAGE_SIDE } from '../node/floor-plan.ts';
import { Label } from '../node/labels.tsx';
import { groupLayers, isLayerCached } from './contents.ts';
import type { Facts, ImageLayer } from './facts.ts';

const MAX_LAYERS = 12;

/** Returns each slab's position and thickness. The scale is logarithmic, so tiny layers stay visible. */
function layOutSlabs(layers: readonly ImageLayer[], height: number): { z: number; thickness: number }[] {
  const weights = layers.slice(0, MAX_LAYERS).map(({ bytes }) => Math.log2(2 + bytes / 1e5));
  const sumOf = (count: number): number => weights.slice(0, count).reduce((sum, weight) => sum + weight, 0);
  const scale = height / Math.max(12, sumOf(weights.length));
  return weights.map((weight, index) => ({
    z: sumOf(index) * scale,
    thickness: Math.max(1, weight * scale - height / 30),
  }));
}

interface Scale {
  /** The maximum height of a stack, before zooming. */
  readonly height: number;
  readonly zoom: number;
}

interface StackProps extends Scale {
  readonly layers: readonly ImageLayer[];
  /** The color of each layer. */
  readonly tones: readonly Tone[];
  /**
   * Each layer's position, given as the base of its stack, so that layers can move separately. Undefined
   * hides the layer.
   */
  readonly spots: readonly (Spot | undefined)[];
}

export const Stack = memo<StackProps>(({ layers, tones, height, zoom, spots }) =>
  layOutSlabs(layers, height).map(
    ({ z, thickness }, index) =>
      spots[index] && (
        <At key={index} spot={spots[index]} scale={zoom}>
          <g data-tone={tones[index]}>
            <Block at={[-IMAGE_SIDE / 2, -IMAGE_SIDE / 2, z]} size={[IMAGE_SIDE, IMAGE_SIDE, thickness]} />
          </g>
        </At>
      ),
  ),
);

interface LayerNamesProps extends Scale {
  readonly facts: Facts;
  /** The bottom of the node's stack. */
  readonly store: Spot;
  /** The middle of the lowest label. */
  readonly at: Spot;
  readonly width: number;
  /** Whether each label has room for a second line. */
  readonly hasNotes: boolean;
}

export function LayerNames({
  facts,
  height,
  zoom,
  store,
  at,
  width,
  hasNotes,
}: LayerNamesProps): ComponentChildren {
  const slabs = layOutSlabs(facts.layers, height);
  return groupLayers(facts).map(({ name, shortName, layers }, row) => {
    const slab = slabs[facts.layers.indexOf(layers[Math.floor(layers.length / 2)] as ImageLayer)];
    const [x, y] = project([IMAGE_SIDE / 3, IMAGE_SIDE / 2, slab ? slab.z + slab.thickness / 2 : height]);
    const isCached = layers.every(isLayerCached);
    return (
      <Label
        key={name}
        at={[at[0], at[1] - row * (hasNotes ? 43 : 25)]}
        to={[store[0] + x * zoom, store[1] + y * zoom]}
        title={hasNotes ? name : `${shortName}${isCached ? ', cached' : ''}`}
        note={hasNotes ? (isCached ? 'already here' : 'downloaded') : undefined}
        tone={isCached ? 'good' : 'runtime'}
        maxWidth={width}
      />
    );
  });
}
