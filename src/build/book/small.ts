/**
 * The small control plane in content/cells/small. A card edits one of its files, and a driver runs them all. That
 * folder runs as it is, so an exercise's own file is its solution. A card starts from `NAME/starter.ts`, if there is one.
 */
import { existsSync, readdirSync } from 'node:fs';
import { posix } from 'node:path';
import { courseExercises, LOOP_EXERCISE } from '../../explain/course.ts';
import type { Files } from '../../runtime/card-text.ts';
import { relativeImports, withoutImportFolder } from '../../runtime/scan-code.ts';
import { readText } from './read-text.ts';

const FOLDER = 'content/cells/small';

/** The file that checks all of the course's exercises, as a path below content/cells. */
export const SMALL_CHECK = 'small/driver/check.ts';

/** All paths here start at the root of the repository. */
export const isSmallPart = (path: string): boolean => path.startsWith(`${FOLDER}/`);

export const isSmallExercise = (path: string): boolean =>
  [...courseExercises, LOOP_EXERCISE].some((key) => path === `content/cells/${key}`);

/** The file that starts a card's program: an exercise's fixed scenario, or what runs `commands.yaml`. */
export const driverOf = (part: string): string =>
  isSmallExercise(part) ? part.replace(/\.ts$/, '/scenario.ts') : `${FOLDER}/driver/driver.ts`;

/** A text from a part's folder, such as `starter`, as it reads in the place of the part's file. */
export const smallAnswer = (part: string, which: string): string =>
  withoutImportFolder(readText(part.replace(/\.ts$/, `/${which}.ts`)), '../').trimEnd();

/** What a part's card shows at first. */
export const smallStarter = (part: string): string =>
  existsSync(part.replace(/\.ts$/, '/starter.ts')) ? smallAnswer(part, 'starter') : readText(part).trimEnd();

/** The control plane's own files by their names. */
export const smallFiles = (): Files =>
  Object.fromEntries(
    readdirSync(FOLDER)
      .filter((name) => name.endsWith('.ts'))
      .sort()
      .map((name) => [name, readText(`${FOLDER}/${name}`).trimEnd()]),
  );

/** What a part's driver imports, other than that part, by their paths. */
export function filesBeside(part: string, driver = driverOf(part)): Files {
  const files = new Map<string, string>();
  const add = (path: string): void => {
    if (files.has(path)) return;
    const text = readText(path).trimEnd();
    files.set(path, text);
    for (const { path: name } of relativeImports(text)) add(posix.join(posix.dirname(path), name));
  };
  add(driver);
  files.delete(part);
  return Object.fromEntries(files);
}

/** A function or a method. It's found by its name, because a region's marks would show up in the readers' editors. */
export function smallQuote(file: string, name: string): string {
  const path = `${FOLDER}/${file}`;
  if (isSmallExercise(path))
    throw new Error(`${path} is an exercise's answer, so link to the exercise instead.`);
  const declaration = new RegExp(`^(?:export (?:async )?function |( {2}))${name}\\(.*?^\\1\\}$`, 'ms');
  const [code, indent] = declaration.exec(readText(path)) ?? [];
  if (!code) throw new Error(`${path} has no function or method ${name}.`);
  return indent ? code.replace(/^ {2}/gm, '') : code;
}
