/** The JSON Schema of a mystery's file. Don't change this URL, because instructors' files refer to it. */
import { mysteryJsonSchema } from '../../extras/mysteries/core/format.ts';

export const GET = (): Response => Response.json(mysteryJsonSchema());
