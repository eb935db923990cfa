/** Each task's starting code and answer, for the instructor of a class. */
import { buildClassPrograms } from '../../generator/content/workshop/class-programs.ts';

export const GET = async (): Promise<Response> => Response.json(await buildClassPrograms());
