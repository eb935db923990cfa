/** What etcd held before the headline run began. The map gets its nodes from it. */
import type { APIRoute } from 'astro';
import { HEADLINE_PROGRAM } from '../../generator/programs/headline.ts';
import { prerender } from '../../generator/programs/prerender.ts';

export const GET: APIRoute = async () =>
  Response.json({ events: [], untraced: (await prerender(HEADLINE_PROGRAM)).untraced });
