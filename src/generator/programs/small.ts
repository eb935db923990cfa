/**
 * Reads the files of the course. Each card edits one module of the compact control plane (a
 * "part"), and a driver runs them all. An exercise's module holds its solution. Unless noted, paths are those
 * in a program, such as `content/cells/small/store.ts` (see src/explain/course-folder.ts).
 */
import { existsSync } from 'node:fs';
import { courseExercises, LOOP_EXERCISE } from '../../explain/course.ts';
import { COURSE_FOLDER } from '../../explain/course-folder.ts';
import type { Files } from '../../runtime/card-text.ts';
import { withoutImportFolder } from '../../runtime/scan-code.ts';
import { readWithImports } from '../read-with-imports.ts';
import { readProgramFile } from './program-file.ts';

/** The file that checks all of the course's exercises, as a path below content/cells. */
export const SMALL_CHECK = 'small/driver/check.ts';

export const isSmallPart = (path: string): boolean => path.startsWith(`${COURSE_FOLDER}/`);

export const isSmallExercise = (path: string): boolean =>
  [...courseExercises, LOOP_EXERCISE].some((key) => path === `content/cells/${key}`);

/** Returns a card's entry file: an exercise's fixed scenario, or else the driver that runs `commands.yaml`. */
export const driverOf = (part: string): string =>
  isSmallExercise(part) ? part.replace(/\.ts$/, '/scenario.ts') : `${COURSE_FOLDER}/driver/driver.ts`;

/**
 * Reads another version of a part, such as `NAME/starter.ts`, and adjusts its imports so that it can replace
 * `NAME.ts`.
 */
export const readPartVariant = (part: string, which: string): string =>
  withoutImportFolder(readProgramFile(part.replace(/\.ts$/, `/${which}.ts`)), '../').trimEnd();

/** Returns the initial code of a part's card: `NAME/starter.ts` if it exists, or else the part itself. */
export const smallStarter = (part: string): string =>
  existsSync(part.replace(/\.ts$/, '/starter.ts'))
    ? readPartVariant(part, 'starter')
    : readProgramFile(part).trimEnd();

/** Reads a part's driver and everything that it imports, except the part itself, keyed by path. */
export function readSupportingFiles(part: string, driver = driverOf(part)): Files {
  const files = readWithImports(driver, (path) => readProgramFile(path).trimEnd());
  delete files[part];
  return files;
}
