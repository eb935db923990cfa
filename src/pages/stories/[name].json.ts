/** The story of each example on the title page, for each combination of the webhook and plugin switches. */
import type { APIRoute, GetStaticPaths } from 'astro';
import { exampleNames, exampleStory } from '../../generator/programs/story-examples.ts';

export const getStaticPaths: GetStaticPaths = () => exampleNames.map((name) => ({ params: { name } }));

export const GET: APIRoute = async ({ params }) => Response.json(await exampleStory(params['name'] ?? ''));
