import type { APIRoute } from 'astro';
import { sampleAppRun } from '../../book/playground-run.ts';

export const GET: APIRoute = async () => Response.json(await sampleAppRun());
