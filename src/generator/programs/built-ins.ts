/**
 * Lists the built-in scheduler plugins, admission plugins and authorizers that readers can replace. The list
 * comes from content/cells, where each has a program that imports it and swaps it in.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { relativeImports } from '../../runtime/scan-code.ts';
import { readText } from '../content/read-text.ts';
import { readWithImports } from '../read-with-imports.ts';
import { cacheUntilFilesChange } from '../until-files-change.ts';

export interface BuiltIn {
  readonly name: string;
  readonly kind: (typeof kinds)[keyof typeof kinds];
  /** The plugin's source file, relative to packages/simulator/src. */
  readonly file: string;
  /** The program that swaps it in, relative to content/cells. */
  readonly program: string;
}

const kinds = {
  plugins: 'Scheduler plugin',
  'admission-plugins': 'Admission plugin',
  authorizers: 'Authorizer',
} as const;

const cells = join(process.cwd(), 'content/cells');

export const builtIns = cacheUntilFilesChange((): BuiltIn[] => {
  return Object.entries(kinds).flatMap(([folder, kind]) =>
    readdirSync(join(cells, folder))
      .sort()
      .map((name) => readBuiltIn(`${folder}/${name}`, kind)),
  );
});

function readBuiltIn(program: string, kind: BuiltIn['kind']): BuiltIn {
  const text = readText(join(cells, program));
  const swapped = relativeImports(text).find(
    ({ path, isType }) => !isType && path.includes('/packages/simulator/src/'),
  );
  const name = swapped && /\{ (\w+) \}/.exec(text.slice(swapped.start, swapped.at))?.[1];
  const file = swapped?.path.split('/packages/simulator/src/')[1];
  if (!name || !file) throw new Error(`content/cells/${program} imports no file of the engine to swap in`);
  return { name, kind, file, program };
}

/**
 * Returns the files that a cell needs to edit a built-in: its program, its source, and the source's static
 * relative imports.
 */
export function readBuiltInProgram({ file, program }: BuiltIn): {
  files: Record<string, string>;
  entry: string;
} {
  const entry = `content/cells/${program}`;
  const read = (path: string): string => readText(join(process.cwd(), path));
  const source = readWithImports(
    `packages/simulator/src/${file}`,
    read,
    ({ isType, isDynamic }) => !isType && !isDynamic,
  );
  return { files: { [entry]: read(entry), ...source }, entry };
}
