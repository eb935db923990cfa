/**
 * The scenes, steps, questions and tasks that an agenda can refer to, for the presenter, the projector and
 * the class server.
 */
import { bookCatalog } from '../../generator/content/workshop/catalog.ts';

export const GET = async (): Promise<Response> => Response.json(await bookCatalog());
