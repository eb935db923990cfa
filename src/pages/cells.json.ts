/**
 * Maps each program to its page. The browser fetches this when a link refers to a program that's on another
 * page.
 */

import { lastChapter } from '../explain/chapters/chapters.ts';
import { CHAPTERS_KEY } from '../explain/chapters/key.ts';
import { YOUR_CLUSTER } from '../explain/course.ts';
import { legacyProgressKeys } from '../explain/mystery-keys.ts';
import { workbenches, workbenchKey, workbenchPath } from '../explain/workbenches.ts';
import { contentIndex, MYSTERY_PROGRAMS } from '../generator/content/content-index.ts';

export const GET = (): Response =>
  Response.json(
    Object.fromEntries([
      ...[...contentIndex().cells].map(([file, { path }]) => [file, path]),
      [CHAPTERS_KEY, `${lastChapter.slug}/`],
      [YOUR_CLUSTER.key, YOUR_CLUSTER.path],
      ...workbenches.map((each) => [workbenchKey(each), workbenchPath(each)]),
      ...[...legacyProgressKeys.values()].map((file) => [file, MYSTERY_PROGRAMS]),
    ]),
  );
