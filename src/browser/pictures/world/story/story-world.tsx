/**
 * The story's animated picture, which fills its container. When the scene or story changes, the camera glides
 * there and the scene plays.
 */
import { batch } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useSize } from '../../../base/dom/use-size.ts';
import { browserDisplay, type Clock, createClock } from '../../clock/clock.ts';
import type { Camera } from '../camera.ts';
import { transformOf } from '../picture.tsx';
import type { StoryScript } from './frame.ts';
import { stopBefore, stopsOf } from './timeline.ts';
import { computeView, World, type WorldProps } from './world.tsx';

export interface StoryWorldProps {
  readonly script: StoryScript;
  /** A scene's id, `title` or `poster`. */
  readonly scene: string;
  /** The playback clock. This component loads each scene's stops into it. */
  readonly clock: Clock;
  readonly onOpenDocument?: () => void;
  readonly onTouch?: WorldProps['onTouch'];
}

const GLIDE_SECONDS = 0.9;

/**
 * Returns the current camera as the start of a glide, or undefined if the next picture needs no camera move.
 */
function startOfGlide(
  drawn: WorldProps,
  next: Pick<WorldProps, 'script' | 'scene' | 'time'>,
): Camera | undefined {
  const [from, to] = [computeView(drawn).camera, computeView({ ...drawn, ...next, glide: undefined }).camera];
  return transformOf(from) === transformOf(to) ? undefined : from;
}

export function StoryWorld({
  script,
  scene,
  clock,
  onOpenDocument,
  onTouch,
}: StoryWorldProps): ComponentChildren {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const glide = useMemo(
    () => createClock([{ name: 'Left' }, { name: 'Arrived', seconds: GLIDE_SECONDS }]),
    [],
  );
  // Keep the shown scene in state, and update it with the clocks, so no frame mixes a new scene and an old
  // time.
  const [shown, setShown] = useState<{ script: typeof script; scene: string; from?: Camera | undefined }>({
    script,
    scene,
  });
  const drawn = useRef<WorldProps | undefined>(undefined);

  useLayoutEffect(() => {
    const prefersReducedMotion = browserDisplay.prefersReducedMotion();
    // If the reader restarted a component, killed the process or disconnected the node, skip ahead to that
    // moment, because they've just seen everything before it.
    const time = stopBefore(script.timeline, scene, ['wake', 'kill', 'cut']);
    const from =
      drawn.current && !prefersReducedMotion
        ? startOfGlide(drawn.current, { script, scene, time })
        : undefined;
    batch(() => {
      setShown({ script, scene, from });
      clock.load(stopsOf(script.timeline, scene));
      glide.seek(from ? 0 : 1);
      if (from) glide.play();
      if (!prefersReducedMotion) clock.seek(time);
      if (!prefersReducedMotion && clock.end.peek() > 0) clock.play();
    });
    return () => [clock, glide].forEach((each) => void each.pause());
  }, [script, scene, clock, glide]);

  const share = glide.time.value;
  const props: WorldProps | undefined = size && {
    ...size,
    script: shown.script,
    scene: shown.scene,
    time: clock.time.value,
    glide: shown.from && share < 1 ? { from: shown.from, share } : undefined,
    onOpenDocument,
    onTouch,
  };
  if (shown.scene === scene) drawn.current = props;
  return (
    <div class="world-box" ref={box} data-scene={shown.scene}>
      {props && <World {...props} />}
    </div>
  );
}
