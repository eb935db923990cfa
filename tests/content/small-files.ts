import { readdirSync } from 'node:fs';
import { COMPACT_FOLDER, COURSE_FOLDER } from '../../src/explain/course-folder.ts';
import { readProgramFile } from '../../src/generator/programs/program-file.ts';
import type { Files } from '../../src/runtime/card-text.ts';

/** Reads the control plane's top-level TypeScript files, keyed by file name. */
export const smallFiles = (): Files =>
  Object.fromEntries(
    readdirSync(COMPACT_FOLDER)
      .filter((name) => name.endsWith('.ts'))
      .sort()
      .map((name) => [name, readProgramFile(`${COURSE_FOLDER}/${name}`).trimEnd()]),
  );
