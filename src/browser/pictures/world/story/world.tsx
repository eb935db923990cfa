/** The story's picture: a pure function of the run, the scene, the time and its size. */
import type { ComponentChildren } from 'preact';
import { ease } from '../../clock/motion.ts';
import { DOCUMENT_HEIGHT } from '../../shapes/document.tsx';
import { memo } from '../../shapes/memo.tsx';
import { type Camera, fitCamera, mixCameras, onScreen, type ScreenBox } from '../camera.ts';
import { type Label, type PlacedLabel, placeLabels } from '../labels.ts';
import { Legend, legendSizeOf } from '../legend.tsx';
import { isFaded, Labels, renderSheets, transformOf } from '../picture.tsx';
import { boostAt } from '../scenery/mover.tsx';
import { buildCardContent, DocumentCard } from './card.tsx';
import { buildFrame, type StoryFrame, type StoryScript } from './frame.ts';
import { type Canvas, canvasFor, type Glide, placementOf } from './glide.ts';
import { type Handle, handlesOf } from './handles.ts';
import { boxOfRing, Rings } from './rings.tsx';

export interface Size {
  readonly width: number;
  readonly height: number;
  /** Margins that other content covers. The camera avoids them, but the scenery extends under them. */
  readonly inset?: Partial<ScreenBox> | undefined;
}

export interface WorldProps extends Size {
  readonly script: StoryScript;
  readonly scene: string;
  /** The time within the scene, in stops. Defaults to the scene's end. */
  readonly time?: number;
  /** A camera move into this scene that's under way: its starting camera, and its progress from 0 to 1. */
  readonly glide?: { readonly from: Camera; readonly share: number } | undefined;
  readonly onOpenDocument?: (() => void) | undefined;
  /**
   * Called when the reader clicks a ring, such as the one that stops the scheduler. If unset, there are none.
   */
  readonly onTouch?: ((handle: Handle) => void) | undefined;
}

/** The dimensions of the YAML overlay, in px. Keep them in sync with world.css. */
const CARD = { width: 300, heading: 40, row: 20, margin: 14 };
const MAX_SMALL_LABELS = 3;

export interface Framing {
  readonly bounds: ScreenBox;
  readonly isSmall: boolean;
  readonly camera: Camera;
  readonly key: ScreenBox | undefined;
  /** The camera's move within the scene, once it has begun. */
  readonly glide: Glide | undefined;
}

/**
 * Computes a frame's camera, bounds and legend position. `top` is extra space to keep clear at the top, in
 * px.
 */
export function framingOf(frame: StoryFrame, { width, height, inset }: Size, top = 0): Framing {
  const { shot, crop, move, hasLegend, isOverview } = frame;
  const bounds = {
    left: (inset?.left ?? 0) + 4,
    top: (inset?.top ?? 0) + 4,
    right: width - (inset?.right ?? 0) - 4,
    bottom: height - (inset?.bottom ?? 0) - 4,
  };
  const isSmall = bounds.right - bounds.left < 560 || bounds.bottom - bounds.top < 400;
  const margin = isSmall ? (isOverview ? 0 : 8) : isOverview ? 14 : 26;
  const [keyWidth, keyHeight] = legendSizeOf(isSmall);
  const [keyLeft, keyBottom] = [bounds.left + (isSmall ? 8 : 14), bounds.bottom - (isSmall ? 2 : 10)];
  const key = hasLegend
    ? { left: keyLeft, top: keyBottom - keyHeight, right: keyLeft + keyWidth, bottom: keyBottom }
    : undefined;
  const view = {
    left: bounds.left + margin,
    top: bounds.top + margin + top,
    right: bounds.right - margin,
    bottom: bounds.bottom - margin - (key ? 26 : 0),
  };
  const first = fitCamera((isSmall && crop) || shot, view);
  const glide = move?.share ? { from: first, to: fitCamera(move.shot, view), share: move.share } : undefined;
  return { bounds, isSmall, key, glide, camera: glide ? mixCameras(first, glide.to, glide.share) : first };
}

/** Places a frame's labels so that they avoid the legend, the kubelets, the Pods and stationary documents. */
export function placeFrameLabels(
  frame: StoryFrame,
  { bounds, isSmall, camera, key }: Framing,
  taken: readonly ScreenBox[] = [],
): PlacedLabel[] {
  const documents = frame.state.movers
    .filter(({ on }) => on !== undefined && !isFaded(frame.focus, on))
    .map(({ at, size }): ScreenBox => {
      const [x, y] = onScreen(camera, at);
      const height = DOCUMENT_HEIGHT * size * camera.zoom * boostAt(camera.zoom);
      return { left: x - height / 3, top: y - height, right: x + height / 3, bottom: y };
    });
  const spots = frame.keepClear.map(({ at, radius }): ScreenBox => {
    const [x, y] = onScreen(camera, at);
    const half = radius * camera.zoom;
    return { left: x - half, top: y - 2.3 * half, right: x + half, bottom: y };
  });
  return placeLabels(isSmall ? limitLabels(frame.labels) : frame.labels, camera, {
    bounds,
    isSmall,
    taken: [...(key ? [key] : []), ...documents, ...spots, ...taken],
  });
}

/** Limits the text labels for a small picture, preferring highlighted (`loud`) ones, and then later ones. */
function limitLabels(labels: readonly Label[]): Label[] {
  const textLabels = labels.filter(({ look, isMinor }) => look !== 'number' && !isMinor);
  const selected = textLabels
    .toSorted((a, b) => Number(a.look === 'loud') - Number(b.look === 'loud'))
    .slice(-MAX_SMALL_LABELS);
  return labels.filter((label) => label.look === 'number' || selected.includes(label));
}

/** Whether the picture is too small for the full YAML overlay, which then shrinks to one line at the top. */
const isTight = ({ left, top, right, bottom }: ScreenBox): boolean =>
  right - left < 740 || bottom - top < 520;

/** Computes the frame to draw and its camera, including any camera move that's under way. */
export function computeView(props: WorldProps): {
  frame: StoryFrame;
  framing: Framing;
  camera: Camera;
  glide: Glide | undefined;
} {
  const frame = buildFrame(props.script, props.scene, props.time);
  const whole = framingOf(frame, props);
  const isCovered = !frame.isOverview && !whole.isSmall && isTight(whole.bounds);
  const framing = isCovered ? framingOf(frame, props, 34) : whole;
  const glide = props.glide
    ? { from: props.glide.from, to: framing.camera, share: ease(props.glide.share) }
    : framing.glide;
  return glide && glide.share < 1
    ? { frame, framing, glide, camera: mixCameras(glide.from, glide.to, glide.share) }
    : { frame, framing, glide: undefined, camera: framing.camera };
}

const Sheet = memo<{ canvas: Canvas; pieces: ComponentChildren }>(({ canvas, pieces }) => (
  <svg class="world-scenery" width={canvas.width} height={canvas.height} aria-hidden="true">
    <g transform={transformOf(canvas.camera)}>{pieces}</g>
  </svg>
));

export function World(props: WorldProps): ComponentChildren {
  const { script, scene, width, height, onOpenDocument, onTouch } = props;
  const { frame, framing, camera, glide } = computeView(props);
  const { bounds, isSmall, key } = framing;
  const isCompact = isTight(bounds);
  const current = script.story.scenes.find(({ id, state }) => id === scene && state !== 'unreached');
  const hasCard =
    current &&
    !isSmall &&
    (frame.hasCard || (current.state === 'stuck' && !script.story.verdict?.isIntended));
  const cardContent = hasCard ? buildCardContent(script, frame, current.from) : undefined;
  const rows = cardContent?.rows.slice(isCompact ? -1 : bounds.bottom - bounds.top < 700 ? -3 : -7) ?? [];
  const cardHeight = CARD.heading + rows.length * CARD.row + CARD.margin;
  const card: ScreenBox = isCompact
    ? { left: 0, top: 0, right: bounds.left + CARD.width, bottom: bounds.top + 46 }
    : {
        left: bounds.right - CARD.width - CARD.margin,
        top: bounds.bottom - cardHeight,
        right: width,
        bottom: height,
      };
  const rings = (current && onTouch ? handlesOf(script, current) : []).map((handle) => ({
    handle,
    box: boxOfRing(handle, glide?.to ?? camera, bounds),
  }));
  const canvas = glide ? canvasFor(glide, width, height) : { camera, width, height };
  const { x, y, scale } = placementOf(canvas, camera);
  const sheets = renderSheets({
    layout: script.layout,
    state: frame.state,
    camera: glide?.to ?? camera,
    focus: frame.focus,
  });
  const taken = [...(cardContent ? [card] : []), ...rings.map(({ box }) => box)];
  return (
    <div class="world" data-small={isCompact ? '' : undefined} data-gliding={glide && ''}>
      <div class="world-canvas" style={glide && { transform: `translate(${x}px,${y}px) scale(${scale})` }}>
        {sheets.map((sheet, index) => (
          <Sheet key={index} canvas={canvas} pieces={sheet} />
        ))}
      </div>
      <svg key={scene} class="world-labels" width={width} height={height} aria-hidden="true">
        {!glide && <Labels labels={placeFrameLabels(frame, framing, taken)} />}
        {!glide && key && <Legend x={key.left} y={key.top} isSmall={isSmall} />}
      </svg>
      <div
        class="world-overlay"
        style={{
          inset: `${bounds.top}px ${width - bounds.right}px ${height - bounds.bottom}px ${bounds.left}px`,
        }}
      >
        {cardContent && <DocumentCard {...cardContent} rows={rows} onOpen={onOpenDocument} />}
      </div>
      {onTouch && <Rings rings={rings} onTouch={onTouch} />}
    </div>
  );
}
