/** Everything that an agenda can name, for the presenter, the projector and the server of a class. */
import { bookCatalog } from '../../book/catalog.ts';

export const GET = async (): Promise<Response> => Response.json(await bookCatalog());
