/**
 * The parts of the story that stay in view while the text scrolls: the picture with its controls, and the
 * bottom bar.
 */
import type { ComponentChildren } from 'preact';
import { useCallback } from 'preact/hooks';
import { PlayButton, StopBar } from '../../pictures/clock/clock-bar.tsx';
import type { Handle } from '../../pictures/world/story/handles.ts';
import { StoryWorld } from '../../pictures/world/story/story-world.tsx';
import { CopyLink } from './copy-link.tsx';
import type { PageProps, StoryPage } from './page.ts';
import { RunTimeline } from './run-timeline.tsx';

/**
 * Goes forward or back by one scene. Going forward first scrolls through any of the scene's text that's still
 * hidden. Returns the id of the scene that's then shown.
 */
export function stepScene({ storyStore, goTo, scrollToMoreText }: StoryPage, by: 1 | -1): string {
  const [route, here] = [storyStore.route.peek(), storyStore.scene.peek()];
  const index = route.indexOf(here) + by;
  if (index < 0 || (by === 1 && scrollToMoreText())) return here;
  const next = route[index] ?? 'onward';
  goTo(next);
  return next;
}

/** Returns the id of the current scene, or of the scene where the run got stuck if that comes earlier. */
function findSceneToDraw({ storyStore }: StoryPage): string {
  const { scenes } = storyStore.shown.value;
  const id = storyStore.scene.value;
  const isUnreached = scenes.some((each) => each.id === id && each.state === 'unreached');
  return (isUnreached && scenes.find(({ state }) => state === 'stuck')?.id) || id;
}

export function Stage({ page }: PageProps): ComponentChildren {
  const { storyStore, clock } = page;
  const openDocument = useCallback(() => (page.dialog.value = 'document'), [page]);
  const touch = useCallback(({ leadsTo }: Handle) => void storyStore.intervene(leadsTo), [storyStore]);
  const scene = storyStore.scene.value;
  return (
    <>
      <div class="picture">
        <StoryWorld
          script={page.script.value}
          scene={findSceneToDraw(page)}
          clock={clock}
          onOpenDocument={openDocument}
          onTouch={touch}
        />
      </div>
      <div class="scene-tools" hidden={scene === 'title'}>
        {scene !== 'poster' && <StopBar clock={clock} />}
        <CopyLink page={page} />
      </div>
    </>
  );
}

export function Ruler({ page }: PageProps): ComponentChildren {
  const isTitle = page.storyStore.scene.value === 'title';
  return (
    <>
      <PlayButton clock={page.clock} />
      <RunTimeline script={page.script.value} scene={findSceneToDraw(page)} clock={page.clock} />
      <button type="button" hidden={isTitle} onClick={() => stepScene(page, -1)}>
        Back
      </button>
      <button type="button" class="main-button" hidden={isTitle} data-next onClick={() => stepScene(page, 1)}>
        {page.hasMoreText.value ? 'More' : 'Next'}
      </button>
    </>
  );
}
