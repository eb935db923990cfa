/** Renders the title page's default story at build time, with a static picture for each scene. */
import { signal } from '@preact/signals';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { Poster } from '../../browser/pages/story/ending.tsx';
import { plainPod } from '../../browser/pages/story/examples.ts';
import { FirstScreen } from '../../browser/pages/story/first-screen.tsx';
import { createStoryPage } from '../../browser/pages/story/page.ts';
import { RunNote } from '../../browser/pages/story/run-note.tsx';
import type { BuiltStory } from '../../browser/pages/story/story-element.tsx';
import { StoryStore } from '../../browser/pages/story/story-store.ts';
import { drawStoryStills, type Stills } from '../../browser/pictures/world/story/stills.tsx';
import { exampleStory, switchPrograms } from '../programs/story-examples.ts';
import { cacheUntilFilesChange } from '../until-files-change.ts';

export interface StillStory {
  readonly built: BuiltStory;
  readonly stills: Stills;
  /**
   * The initial HTML of the first screen. The page's script redraws it, as well as `poster` and `runNote`.
   */
  readonly firstScreen: string;
  readonly poster: string;
  runNote(scene: string): string;
}

export const prerenderStory = cacheUntilFilesChange(async (): Promise<StillStory> => {
  const built = { story: await exampleStory(plainPod.id), originals: switchPrograms() };
  const run = (): Promise<never> => Promise.reject(new Error("A still page doesn't run programs."));
  const storyStore = new StoryStore(built.story, {
    originals: built.originals,
    fetchPrebuilt: exampleStory,
    run,
  });
  const page = createStoryPage(storyStore, {
    titles: {},
    goTo() {},
    hasMoreText: signal(false),
    scrollToMoreText: () => false,
    warmUp() {},
  });
  return {
    built,
    stills: drawStoryStills(built.story),
    firstScreen: renderToString(h(FirstScreen, { page })),
    poster: renderToString(h(Poster, { page })),
    runNote: (id) => renderToString(h(RunNote, { page, id })),
  };
});
