/** The JSON Schema of a mystery's file. Instructors' files name this address, so it stays. */
import { mysteryJsonSchema } from '../../../extras/mysteries/core/format.ts';

export const GET = (): Response => Response.json(mysteryJsonSchema());
