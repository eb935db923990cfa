/** Draws the whole map at a time in the story, across all of its scenes, with the cluster's clock. */

import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { formatClusterTime } from '../../../runtime/format-time.ts';
import { useSize } from '../../base/dom/use-size.ts';
import { between } from '../clock/motion.ts';
import type { StoryScript } from '../world/story/frame.ts';
import { instantOf, type Timeline } from '../world/story/timeline.ts';
import { computeView, World } from '../world/story/world.tsx';

interface Props {
  readonly script: StoryScript;
  /** Seconds of playback, since the first scene began. */
  readonly seconds: number;
}

export function ReplayWorld({ script, seconds }: Props): VNode {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const { timeline } = script;
  const beat = (timeline.find(({ end }) => end > seconds - 1e-6) ?? timeline.at(-1)) as Timeline[number];
  const { scene, sceneStart } = beat;
  const beats = timeline.filter((each) => each.scene === scene);
  const index = beats.indexOf(beat);
  const time = index + between(seconds, beats[index - 1]?.end ?? sceneStart, beat.end);
  // The camera moves over from the scene before, until this one's first beat starts.
  const before = timeline.findLast(({ end }) => end <= sceneStart)?.scene;
  const share = between(seconds, sceneStart, beats[0]?.start ?? 0);
  const from = size && before && share < 1 && computeView({ ...size, script, scene: before }).camera;
  return (
    <div class="world-box" ref={box}>
      {size && (
        <World
          {...size}
          script={script}
          scene={scene}
          time={time}
          glide={from ? { from, share } : undefined}
        />
      )}
      <p class="replay-time">
        {formatClusterTime(instantOf(timeline, scene, time).now, { isPrecise: true })}
      </p>
    </div>
  );
}
