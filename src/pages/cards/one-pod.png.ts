/** The default link preview image (`og:image`), which shows the story's summary poster. */
import type { APIRoute } from 'astro';
import { tellStory } from '../../explain/story/tell.ts';
import { drawPosterPreviewImage } from '../../generator/stills/preview-image.ts';

export const GET: APIRoute = async () => {
  const story = await tellStory({ command: 'kubectl run nginx --image nginx' });
  return new Response(Uint8Array.from(await drawPosterPreviewImage(story)), {
    headers: { 'content-type': 'image/png' },
  });
};
