/** Draws the pictures of the chapters' openings, and the handout's map. */

import { plainPod } from '../../browser/pages/story/examples.ts';
import { buildScript } from '../../browser/pictures/world/story/frame.ts';
import { drawStills, type Stills } from '../../browser/pictures/world/story/stills.tsx';
import type { Chapter } from '../content/outline.ts';
import { exampleStory } from '../programs/story-examples.ts';

/** Draws the opening pictures of these chapters, keyed by scene. */
export async function drawOpeningStills(chapters: readonly Chapter[]): Promise<Stills> {
  const shots = chapters
    .flatMap(({ opening }) => opening ?? [])
    .map(async ({ example, scene }) => ({ script: buildScript(await exampleStory(example)), scene }));
  return drawStills(await Promise.all(shots));
}

/** Draws the labeled map of the whole cluster, as HTML. */
export async function drawMapStill(): Promise<string> {
  const { shared, byScene } = drawStills([
    { script: buildScript(await exampleStory(plainPod.id)), scene: 'title' },
  ]);
  return shared + byScene['title'];
}
