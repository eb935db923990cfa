/**
 * Maps the course's files on disk to the one folder that a reader's program sees. There, the modules and the
 * driver of src/compact are in content/cells/small, so that saved code can import `./client.ts`. Paths are
 * relative to the repository's root.
 */

export const COURSE_FOLDER = 'content/cells/small';
export const COMPACT_FOLDER = 'src/compact';

const LINE_WIDTH = 64;

/** Returns where a program's file is stored: `content/cells/small/store.ts` is `src/compact/store.ts`. */
export const diskPathOf = (path: string): string =>
  path.replace(/^content\/cells\/small(?=\/(?:driver\/)?[^/]+\.ts$)/, COMPACT_FOLDER);

/** Converts a file on disk to its path and text in a program. Files outside the course are unchanged. */
export function toProgramFile(path: string, text: string): [path: string, text: string] {
  if (path.startsWith(`${COURSE_FOLDER}/`)) return [path, shortenCompactImports(text)];
  const inCourse = path.replace(COMPACT_FOLDER, COURSE_FOLDER);
  return [diskPathOf(inCourse) === path ? inCourse : path, text];
}

/**
 * Rewrites a cell's imports as if src/compact were its folder in content/cells. For example,
 * `../../../src/compact/store.ts` becomes `./store.ts`, and with one more `../`, it becomes `../store.ts`.
 */
export const shortenCompactImports = (code: string): string =>
  code.replace(
    /^((?:import|export) [^';]*')((?:\.\.\/)*)(?:\.\.\/){3}src\/compact\/(.*)/gm,
    (_match, start: string, up: string, end: string) => {
      const statement = start + (up || './') + end;
      // Unwrap an import that the formatter only wrapped because of its long path.
      const line = statement.replace(/,\s+\}/, ' }').replace(/\s+/g, ' ');
      return line.length <= LINE_WIDTH ? line : statement;
    },
  );
