/**
 * The amber rings around a scene's clickable spots. They're HTML buttons, so that they work with a keyboard.
 */
import { clamp } from '../../clock/motion.ts';
import { memo } from '../../shapes/memo.tsx';
import { type Camera, onScreen, type ScreenBox } from '../camera.ts';
import type { Handle } from './handles.ts';

/** The minimum size of a touch target, in px. */
const MIN_TARGET_SIZE = 44;
const CHARACTER_WIDTH = 7.8;

export function boxOfRing({ at, radius = 0, text }: Handle, camera: Camera, bounds: ScreenBox): ScreenBox {
  const [x, y] = onScreen(camera, at);
  const height = Math.round(Math.max(MIN_TARGET_SIZE, 2 * radius * camera.zoom + 8));
  const width = text ? Math.round(text.length * CHARACTER_WIDTH + 32) : height;
  const left = Math.round(clamp(x - width / 2, bounds.left, bounds.right - width));
  const top = Math.round(clamp(y - height / 2, bounds.top, bounds.bottom - height));
  return { left, top, right: left + width, bottom: top + height };
}

interface Props {
  readonly rings: readonly { readonly handle: Handle; readonly box: ScreenBox }[];
  readonly onTouch: (handle: Handle) => void;
}

export const Rings = memo<Props>(({ rings, onTouch }) =>
  rings.map(({ handle, box: { left, top, right, bottom } }, index) => (
    <button
      key={handle.id}
      type="button"
      class="world-ring"
      data-tone="reader"
      data-first={index === 0 && !handle.isOn ? '' : undefined}
      aria-label={handle.name}
      style={{ translate: `${left}px ${top}px`, width: `${right - left}px`, height: `${bottom - top}px` }}
      onClick={() => onTouch(handle)}
    >
      {handle.text && <b>{handle.text}</b>}
      <span>{handle.name}</span>
    </button>
  )),
);
