/** Each of the book's mysteries, already checked, so that playing one doesn't load the YAML parser. */
import type { APIRoute, GetStaticPaths } from 'astro';
import { bookMysteries } from '../../../generator/content/mysteries.ts';

export const getStaticPaths: GetStaticPaths = () =>
  bookMysteries().map(({ id, mystery }) => ({ params: { id }, props: { mystery } }));

export const GET: APIRoute = ({ props }) => Response.json(props['mystery']);
