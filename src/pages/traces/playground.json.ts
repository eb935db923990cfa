import type { APIRoute } from 'astro';
import { sampleAppRun } from '../../generator/programs/playground-run.ts';

export const GET: APIRoute = async () => Response.json(await sampleAppRun());
