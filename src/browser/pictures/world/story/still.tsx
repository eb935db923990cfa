import type { ComponentChildren } from 'preact';
import { Legend } from '../legend.tsx';
import { Labels, Scenery } from '../picture.tsx';
import { buildFrame, type StoryScript } from './frame.ts';
import { framingOf, placeFrameLabels, type Size } from './world.tsx';

/** Draws the last frame of one of the story's scenes. Render it inside an `<svg>`. */
export function Still({
  script,
  scene,
  ...size
}: { script: StoryScript; scene: string } & Size): ComponentChildren {
  const frame = buildFrame(script, scene);
  const framing = framingOf(frame, size);
  const { camera, key, isSmall } = framing;
  return (
    <>
      <Scenery layout={script.layout} state={frame.state} camera={camera} focus={frame.focus} />
      <Labels labels={placeFrameLabels(frame, framing)} />
      {key && <Legend x={key.left} y={key.top} isSmall={isSmall} />}
    </>
  );
}
