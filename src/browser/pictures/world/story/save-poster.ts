/** Downloads the story's one-page summary (poster.tsx) as a PNG file. */
import type { Story } from '../../../../explain/story/story.ts';
import { downloadCanvas, drawSvg } from '../../../base/dom/svg-image.ts';
import { POSTER_HEIGHT, POSTER_WIDTH } from './poster.tsx';
import { posterSvg } from './poster-file.tsx';

const SCALE = 2;

export async function savePoster(story: Story, address: string | undefined): Promise<void> {
  const canvas = Object.assign(document.createElement('canvas'), {
    width: POSTER_WIDTH * SCALE,
    height: POSTER_HEIGHT * SCALE,
  });
  await drawSvg(canvas, posterSvg(story, address), new DOMRect(0, 0, canvas.width, canvas.height));
  await downloadCanvas(canvas, 'one-pod-poster');
}
