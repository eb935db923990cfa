/** The picture of the whole book, for sites that show one beside a link: the story's poster. */
import type { APIRoute } from 'astro';
import { tellStory } from '../../../explain/story/tell.ts';
import { drawPosterCard } from '../../book/card.ts';

export const GET: APIRoute = async () => {
  const story = await tellStory({ command: 'kubectl run nginx --image nginx' });
  return new Response(Uint8Array.from(await drawPosterCard(story)), {
    headers: { 'content-type': 'image/png' },
  });
};
