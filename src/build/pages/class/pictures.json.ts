/** The data for the workshop's slides: each step's prerendered scenes. */
import type { APIRoute } from 'astro';
import { buildSlidePictures } from '../../book/slide-parts.ts';

export const GET: APIRoute = async () => Response.json(await buildSlidePictures());
