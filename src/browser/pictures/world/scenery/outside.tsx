/** Draws the reader's laptop and the image registry, each on an island outside the cluster. */
import { Block, Line, repeatPath, Shadow } from '../../shapes/block.tsx';
import { Layers } from '../../shapes/layer.tsx';
import { memo } from '../../shapes/memo.tsx';
import { facing, onFront, onGround, type Point, rounded, shifted } from '../../shapes/projection.ts';
import { LAPTOP } from '../layout.ts';
import type { ScreenLine } from '../state.ts';
import { LAND_HEIGHT } from './ground.tsx';

export const SCREEN_FONT_SIZE = 8.6;
const CHARACTER_WIDTH = SCREEN_FONT_SIZE * 0.6;
const COLUMNS = 23;
const ROWS = 6;

export const LaptopIsland = memo<object>(() => (
  <>
    <Block material="land" at={[-140, -18, -7]} size={[53, 36, 7]} radius={1} />
    <Block material="land" at={[-326, -78, -LAND_HEIGHT]} size={[194, 156, LAND_HEIGHT]} radius={40} />
  </>
));

export const Laptop = memo<object>(() => (
  <g data-tone="kubectl" transform={facing(LAPTOP)}>
    <Shadow at={[0, 0, 0]} of={[140, 92, 8]} length={16} />
    <Block at={[0, -5, 4]} size={[140, 6, 104]} radius={3} />
    <rect transform={onFront([5, 1, 103])} width="130" height="90" rx="4" fill="#121a2a" />
    <Block at={[0, 0, 0]} size={[140, 92, 7]} radius={8} />
    <g transform={onGround([10, 10, 7])}>
      <path
        d={repeatPath(4, (row) => `M0 ${5 + row * 11.5}h120`)}
        stroke="var(--body-front)"
        stroke-width="9.5"
        stroke-dasharray="10.2 2"
      />
      <rect x="109.6" y="11.5" width="10.6" height="21.5" rx="1.5" fill="#fff" />
      <rect x="39" y="51" width="42" height="25" rx="4" fill="var(--body-front)" fill-opacity=".4" />
    </g>
  </g>
));

/** Draws the terminal on the laptop. Text that's too small to read is drawn as bars. */
export const Screen = memo<{ lines: readonly ScreenLine[]; isReadable: boolean }>(({ lines, isReadable }) => (
  <g transform={onFront(shifted(LAPTOP, 12, 1, 85))} font-size={SCREEN_FONT_SIZE} class="world-code">
    {lines.slice(-ROWS).map(({ text, tone }, row) => {
      const shown = text.length > COLUMNS ? `${text.slice(0, COLUMNS - 1)}…` : text;
      const color = tone ? 'var(--body-top)' : '#fff';
      const words = [...shown.matchAll(/\S+/g)].map(
        (word) =>
          `M${rounded(word.index * CHARACTER_WIDTH + 2)} ${row * 13 - 3}h${rounded(word[0].length * CHARACTER_WIDTH - 4)}`,
      );
      return (
        <g key={row} data-tone={tone}>
          {isReadable ? (
            <text x={rounded(shown.search(/\S|$/) * CHARACTER_WIDTH)} y={row * 13} fill={color}>
              {shown.trim()}
            </text>
          ) : (
            <Line d={words.join('')} color={color} width={5} />
          )}
        </g>
      );
    })}
  </g>
));

/** Wraps a command to fit the laptop's screen, keeping each flag with its value. */
export function wrapForScreen(command: string): ScreenLine[] {
  const lines = ['$'];
  for (const word of command.match(/--?\S+(?: (?!-)\S+)?|\S+/g) ?? []) {
    const longer = `${lines.at(-1)} ${word}`;
    if (longer.length <= COLUMNS) lines[lines.length - 1] = longer;
    else lines.push(`  ${word}`);
  }
  return lines.slice(0, ROWS - 1).map((text) => ({ text }));
}

export const Registry = memo<{ at: Point; isClosed: boolean }>(({ at, isClosed }) => (
  <g data-tone="quiet" transform={facing(at)}>
    <Block material="land" at={[-22, -20, -LAND_HEIGHT]} size={[240, 140, LAND_HEIGHT]} radius={40} />
    <Shadow at={[0, 0, 0]} of={[196, 100, 16]} length={8} />
    <Block material="base" at={[0, 0, 0]} size={[196, 100, 10]} radius={16} />
    <Shadow at={[22, 28, 10]} of={[152, 44, 6]} length={9} />
    <Layers at={[152, 50, 10]} count={5} tone="quiet" />
    <Layers at={[98, 50, 10]} count={3} tone="quiet" />
    <Layers at={[44, 50, 10]} count={7} tone={isClosed ? 'quiet' : 'runtime'} />
  </g>
));
