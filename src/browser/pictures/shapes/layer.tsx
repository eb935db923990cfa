/** Draws a container image as a stack of layers. */
import { Block } from './block.tsx';
import { memo } from './memo.tsx';
import { type Point, shifted } from './projection.ts';
import type { Tone } from './tone.ts';

/** The distance from one layer to the next. */
export const LAYER_PITCH = 7;

interface LayersProps {
  /** The middle of the lowest layer. */
  readonly at: Point;
  readonly count?: number;
  readonly width?: number;
  readonly tone?: Tone;
}

export const Layers = memo<LayersProps>(({ at, count = 1, width = 44, tone = 'runtime' }) => (
  <g data-tone={tone}>
    {Array.from({ length: count }, (_, layer) => (
      <Block
        key={layer}
        at={shifted(at, -width / 2, -width / 2, layer * LAYER_PITCH)}
        size={[width, width, 4.5]}
      />
    ))}
  </g>
));
