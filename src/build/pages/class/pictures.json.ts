/** What the slides draw: the scenes that the steps' pages open with, and the story's text. */
import type { APIRoute } from 'astro';
import { builtPictures } from '../../book/slide-parts.ts';

export const GET: APIRoute = async () => Response.json(await builtPictures());
