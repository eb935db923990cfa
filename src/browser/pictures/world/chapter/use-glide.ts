import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { createClock } from '../../clock/clock.ts';
import { ease } from '../../clock/motion.ts';
import { type Camera, mixCameras } from '../camera.ts';
import type { ChapterView } from './view.ts';

const GLIDE_STOPS = [{ name: 'from' }, { name: 'to', seconds: 0.7 }];

/**
 * Returns the camera on its way to a new shot, or undefined once it has arrived. It jumps on the first render,
 * on a resize, and with reduced motion.
 */
export function useGlide({ camera, crop, followed }: ChapterView): Camera | undefined {
  const drawn = useRef<Camera | undefined>(undefined);
  const { from, clock } = useMemo(() => {
    const clock = createClock(GLIDE_STOPS);
    if (drawn.current) clock.seek(0);
    return { from: drawn.current, clock };
  }, [crop, crop === 'node' && followed.node]);
  useLayoutEffect(() => {
    if (from) clock.goTo(1);
    return clock.pause;
  }, [clock]);
  const share = clock.time.value;
  const gliding = from && share < 1 ? mixCameras(from, camera, ease(share)) : undefined;
  drawn.current = gliding ?? camera;
  return gliding;
}
