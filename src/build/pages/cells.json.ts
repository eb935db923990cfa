/** Which page has which program: read where a link names a program that the open page doesn't have. */
import { YOUR_CLUSTER } from '../../explain/course.ts';
import { formerPrograms } from '../../explain/mystery-keys.ts';
import { workbenches, workbenchKey, workbenchPath } from '../../explain/workbenches.ts';
import { MYSTERY_PROGRAMS, placedThings } from '../book/placed-things.ts';

export const GET = (): Response =>
  Response.json(
    Object.fromEntries([
      ...[...placedThings().cells].map(([file, { path }]) => [file, path]),
      [YOUR_CLUSTER.key, YOUR_CLUSTER.path],
      ...workbenches.map((each) => [workbenchKey(each), workbenchPath(each)]),
      ...[...formerPrograms.values()].map((file) => [file, MYSTERY_PROGRAMS]),
    ]),
  );
