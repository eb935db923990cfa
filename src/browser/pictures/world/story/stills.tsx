/** Each scene's last frame as HTML, for readers without JavaScript. */
import { renderToString } from 'preact-render-to-string';
import type { Story } from '../../../../explain/story/story.ts';
import { shareGroups } from '../../shapes/share-groups.ts';
import { buildScript, type StoryScript } from './frame.ts';
import { Still } from './still.tsx';

export interface Stills {
  /**
   * The SVG definitions that the stills share. Include them in the page once, outside any `display: none`.
   */
  readonly shared: string;
  /** Each still's HTML, keyed by a scene's id, `title` or `poster`. */
  readonly byScene: Readonly<Record<string, string>>;
}

/** A still is drawn for two widths, so that its labels are readable on a phone too. world.css picks one. */
const sizes = { wide: { width: 680, height: 540 }, narrow: { width: 360, height: 310 } };

export function drawStoryStills(story: Story): Stills {
  const script = buildScript(story);
  const reached = story.scenes.filter(({ state }) => state !== 'unreached');
  const scenes = ['title', ...reached.map(({ id }) => id), 'poster'];
  return drawStills(scenes.map((scene) => ({ script, scene })));
}

/** Renders a still of each given scene. The scenes may be from different stories. */
export function drawStills(shots: readonly { script: StoryScript; scene: string }[]): Stills {
  const { definitions, pictures } = shareGroups(
    shots.map(({ script, scene }) =>
      renderToString(
        <div class="world-still" aria-hidden="true">
          {Object.entries(sizes).map(([name, size]) => (
            <svg key={name} data-size={name} viewBox={`0 0 ${size.width} ${size.height}`} aria-hidden="true">
              <Still script={script} scene={scene} {...size} />
            </svg>
          ))}
        </div>,
      ),
    ),
  );
  return {
    shared: `<svg class="world-shared" aria-hidden="true"><defs>${definitions}</defs></svg>`,
    byScene: Object.fromEntries(shots.map(({ scene }, index) => [scene, pictures[index] ?? ''])),
  };
}
