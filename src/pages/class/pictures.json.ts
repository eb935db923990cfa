/** The data for the workshop's slides: each step's prerendered scenes. */
import type { APIRoute } from 'astro';
import { buildSlidePictures } from '../../generator/content/workshop/slide-parts.ts';

export const GET: APIRoute = async () => Response.json(await buildSlidePictures());
