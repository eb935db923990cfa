/** Renders one frame of the 3D cluster picture as SVG. Moving the camera only changes one transform. */
import { type ComponentChildren, Fragment } from 'preact';
import { clamp } from '../clock/motion.ts';
import { memo } from '../shapes/memo.tsx';
import { rounded } from '../shapes/projection.ts';
import type { Camera } from './camera.ts';
import { noteSizeOf, type PlacedLabel } from './labels.ts';
import type { WorldLayout } from './layout.ts';
import { buildPieces, type Piece, sheets } from './pieces.tsx';
import { Land, Veil } from './scenery/ground.tsx';
import type { WorldState } from './state.ts';

interface SceneryProps {
  readonly layout: WorldLayout;
  readonly state: WorldState;
  readonly camera: Camera;
  /** The parts that keep their color while the others fade, such as `etcd`. By default, nothing fades. */
  readonly focus?: readonly string[] | undefined;
}

export function Scenery(props: SceneryProps): ComponentChildren {
  return <g transform={transformOf(props.camera)}>{renderSheets(props)}</g>;
}

export const isFaded = (focus: SceneryProps['focus'], part: string | undefined): boolean =>
  focus !== undefined && part !== undefined && !focus.includes(part);

export const transformOf = ({ x, y, zoom }: Camera): string =>
  `translate(${rounded(x)} ${rounded(y)}) scale(${rounded(zoom, 4)})`;

/**
 * Renders the scenery as layers ("sheets") that can be repainted separately, from back to front. The first
 * has the land and all faded pieces.
 */
export function renderSheets({ layout, state, camera, focus }: SceneryProps): ComponentChildren[] {
  const pieces = buildPieces(layout, state, camera.zoom);
  const draw = ({ key, drawing }: Piece): ComponentChildren => <g key={key}>{drawing}</g>;
  const faded = pieces.filter(({ part }) => isFaded(focus, part));
  const ground = [
    <Land key="land" end={layout.end} />,
    ...faded.map(draw),
    faded.length > 0 && <Veil key="veil" end={layout.end} />,
  ];
  return [
    ground,
    ...sheets.map((sheet) =>
      pieces.filter((piece) => piece.sheet === sheet && !faded.includes(piece)).map(draw),
    ),
  ];
}

export const Labels = memo<{ labels: readonly PlacedLabel[] }>(({ labels }) => {
  const keyOf = ({ text }: PlacedLabel, index: number): string =>
    `${text} ${labels.slice(0, index).filter((other) => other.text === text).length}`;
  return [Leader, Tag].map((Part, layer) => (
    <Fragment key={layer}>
      {labels.map((label, index) => (
        <Part key={keyOf(label, index)} {...label} />
      ))}
    </Fragment>
  ));
});

/** The minimum distance from a label to its anchor, in px, at which a leader line is drawn. */
const SHORTEST_LEADER = 9;

const Leader = memo<PlacedLabel>(({ tone, box, anchor: [x, y], look }) => {
  const [toX, toY] = [clamp(x, box.left + 6, box.right - 6), clamp(y, box.top + 2, box.bottom - 2)];
  if (look === 'plain' || Math.hypot(toX - x, toY - y) < SHORTEST_LEADER) return null;
  return (
    <g class="world-label" data-tone={tone}>
      <path
        d={`M${rounded(x)} ${rounded(y)} ${rounded(toX)} ${rounded(toY)}`}
        stroke="var(--accent)"
        stroke-width="1.25"
      />
      <circle cx={rounded(x)} cy={rounded(y)} r="3" fill="var(--accent)" stroke="var(--paper)" />
    </g>
  );
});

const Tag = memo<PlacedLabel>(({ tone, text, note, look, isCode, box, fontSize }) => {
  const [width, height] = [box.right - box.left, box.bottom - box.top];
  const isFilled = look === 'loud' || look === 'number';
  const [fill, ink] =
    tone === 'reader' && look === 'loud' ? ['var(--pen)', '#2b1d00'] : ['var(--accent)', 'var(--paper)'];
  const noteSize = noteSizeOf(fontSize);
  const shape = { x: -width / 2, width, height, rx: look === 'number' ? width / 2 : 7 };
  return (
    <g
      class="world-label"
      data-tone={tone}
      transform={`translate(${box.left + width / 2} ${box.top})`}
      text-anchor="middle"
    >
      {look !== 'plain' && (
        <>
          <rect
            {...shape}
            y="1"
            fill="var(--shadow)"
            stroke="var(--shadow)"
            stroke-width={look === 'number' ? 7 : 1.5}
          />
          <rect
            {...shape}
            fill={isFilled ? fill : 'var(--paper)'}
            stroke={look === 'number' ? 'var(--paper)' : undefined}
            stroke-width="2.5"
          />
        </>
      )}
      <text
        class={isCode ? 'world-code' : undefined}
        y={rounded(look === 'number' ? height / 2 + fontSize * 0.35 : fontSize * 1.08)}
        font-size={isCode ? noteSize : fontSize}
        font-weight="600"
        fill={isFilled ? ink : 'var(--accent)'}
      >
        {text}
      </text>
      {note && (
        <text
          y={rounded(height - noteSize * 0.5)}
          font-size={noteSize}
          fill={isFilled ? ink : 'var(--ink-soft)'}
        >
          {note}
        </text>
      )}
    </g>
  );
});
