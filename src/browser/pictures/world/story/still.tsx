import type { ComponentChildren } from 'preact';
import { Key } from '../key.tsx';
import { Labels, Scenery } from '../picture.tsx';
import { frameOf, type Script } from './frame.ts';
import { framingOf, labelsIn, type Size } from './world.tsx';

/** A scene's last frame, as the content of an SVG. */
export function Still({
  script,
  scene,
  ...size
}: { script: Script; scene: string } & Size): ComponentChildren {
  const frame = frameOf(script, scene);
  const framing = framingOf(frame, size);
  const { camera, key, isSmall } = framing;
  return (
    <>
      <Scenery layout={script.layout} state={frame.state} camera={camera} focus={frame.focus} />
      <Labels labels={labelsIn(frame, framing)} />
      {key && <Key x={key.left} y={key.top} isSmall={isSmall} />}
    </>
  );
}
