/** The headline run, which a chapter's map shows before anything has run in the page. */
import type { APIRoute } from 'astro';
import { HEADLINE_PROGRAM } from '../../generator/programs/headline.ts';
import { prerender } from '../../generator/programs/prerender.ts';

export const GET: APIRoute = async () => Response.json((await prerender(HEADLINE_PROGRAM)).trace);
