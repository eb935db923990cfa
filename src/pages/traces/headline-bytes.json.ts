/** The connections of the headline run, for the byte viewer on a page where nothing has run yet. */
import type { APIRoute } from 'astro';
import { prerender } from '../../generator/programs/prerender.ts';

export const GET: APIRoute = async () => {
  const [output] = (await prerender('content/cells/prologue/headline-bytes.ts')).outputs;
  if (output?.kind !== 'view' || output.view.kind !== 'object')
    throw new Error("headline-bytes.ts doesn't show its connections.");
  return Response.json(output.view.value);
};
