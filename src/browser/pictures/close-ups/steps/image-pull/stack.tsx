import { Block } from '../../../shapes/block.tsx';
import { memo } from '../../../shapes/memo.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import { At, type Spot } from '../../kit/place.tsx';
import { IMAGE_SIDE } from '../node/floor-plan.ts';
import type { Layer } from './facts.ts';

const TALLEST_STACK = 62;
const MAX_LAYERS = 12;

interface StackProps {
  readonly layers: readonly Layer[];
  readonly tone: Tone;
  readonly zoom: number;
  /** For each layer, the bottom of the stack that it would be part of. Undefined hides the layer. */
  readonly spots: readonly (Spot | undefined)[];
}

/** An image's layers. A larger layer is thicker, but one of 200 bytes can still be seen. */
export const Stack = memo<StackProps>(({ layers, tone, zoom, spots }) => {
  const weights = layers.slice(0, MAX_LAYERS).map(({ bytes }) => Math.log2(2 + bytes / 1e5));
  const sumOf = (count: number): number => weights.slice(0, count).reduce((sum, weight) => sum + weight, 0);
  const scale = Math.min(5, TALLEST_STACK / sumOf(weights.length));
  return (
    <g data-tone={tone}>
      {weights.map(
        (weight, index) =>
          spots[index] && (
            <At key={index} spot={spots[index]} scale={zoom}>
              <Block
                at={[-IMAGE_SIDE / 2, -IMAGE_SIDE / 2, sumOf(index) * scale]}
                size={[IMAGE_SIDE, IMAGE_SIDE, Math.max(1, weight * scale - 2)]}
              />
            </At>
          ),
      )}
    </g>
  );
});
