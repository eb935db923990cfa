/** The story's picture on a page. It fills its box. When the scene or the story changes, it glides there and plays. */
import { batch } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useSize } from '../../../base/dom/use-size.ts';
import { browserDisplay, type Clock, createClock } from '../../clock/clock.ts';
import type { Camera } from '../camera.ts';
import { transformOf } from '../picture.tsx';
import type { Script } from './frame.ts';
import { stopBefore, stopsOf } from './timeline.ts';
import { sightOf, World, type WorldProps } from './world.tsx';

export interface StoryWorldProps {
  readonly script: Script;
  /** A scene's id, `title` or `poster`. */
  readonly scene: string;
  /** It gets the scene's stops. */
  readonly clock: Clock;
  readonly onOpenDocument?: () => void;
  readonly onTouch?: WorldProps['onTouch'];
}

const GLIDE_SECONDS = 0.9;

/** The camera of the picture on the screen, unless the next picture has the same. */
function startOfGlide(
  drawn: WorldProps,
  next: Pick<WorldProps, 'script' | 'scene' | 'time'>,
): Camera | undefined {
  const [from, to] = [sightOf(drawn).camera, sightOf({ ...drawn, ...next, glide: undefined }).camera];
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
  // The scene on the screen changes together with the clocks, so that no frame has one without the other.
  const [shown, setShown] = useState<{ script: typeof script; scene: string; from?: Camera | undefined }>({
    script,
    scene,
  });
  const drawn = useRef<WorldProps | undefined>(undefined);

  useLayoutEffect(() => {
    const isCalm = browserDisplay.prefersReducedMotion();
    // These beats come after everything that the reader has just seen.
    const time = stopBefore(script.timeline, scene, ['wake', 'kill', 'cut']);
    const from = drawn.current && !isCalm ? startOfGlide(drawn.current, { script, scene, time }) : undefined;
    batch(() => {
      setShown({ script, scene, from });
      clock.load(stopsOf(script.timeline, scene));
      glide.seek(from ? 0 : 1);
      if (from) glide.play();
      if (!isCalm) clock.seek(time);
      if (!isCalm && clock.end.peek() > 0) clock.play();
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
