/**
 * What is compiled into the control plane and can be swapped by name: scheduler plugins, admission plugins, authorizers.
 * Each has a program below content/cells that imports its file and swaps it in; that is where they are listed.
 */
import { readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { relativeImports } from '../../runtime/scan-code.ts';
import { readText } from './read-text.ts';
import { untilFilesChange } from './until-files-change.ts';

export interface BuiltIn {
  readonly name: string;
  readonly kind: (typeof kinds)[keyof typeof kinds];
  /** Below src/engine. */
  readonly file: string;
  /** Below content/cells. */
  readonly program: string;
}

const kinds = {
  plugins: 'Scheduler plugin',
  'admission-plugins': 'Admission plugin',
  authorizers: 'Authorizer',
} as const;

const cells = join(process.cwd(), 'content/cells');

export const builtIns = untilFilesChange((): BuiltIn[] => {
  return Object.entries(kinds).flatMap(([folder, kind]) =>
    readdirSync(join(cells, folder))
      .sort()
      .map((name) => builtIn(`${folder}/${name}`, kind)),
  );
});

function builtIn(program: string, kind: BuiltIn['kind']): BuiltIn {
  const text = readText(join(cells, program));
  const swapped = relativeImports(text).find(({ path, isType }) => !isType && path.includes('/src/engine/'));
  const name = swapped && /\{ (\w+) \}/.exec(text.slice(swapped.start, swapped.at))?.[1];
  const file = swapped?.path.split('/src/engine/')[1];
  if (!name || !file) throw new Error(`content/cells/${program} imports no file of the engine to swap in`);
  return { name, kind, file, program };
}

/** The program of a cell that opens it: its own program, its file, and what of the engine that imports by its place. */
export function programOf({ file, program }: BuiltIn): { files: Record<string, string>; entry: string } {
  const entry = `content/cells/${program}`;
  const files: Record<string, string> = { [entry]: readText(join(process.cwd(), entry)) };
  const add = (path: string): void => {
    if (files[path] !== undefined) return;
    const text = readText(join(process.cwd(), path));
    files[path] = text;
    for (const { path: specifier, isType, isDynamic } of relativeImports(text))
      if (!isType && !isDynamic) add(posix.join(posix.dirname(path), specifier));
  };
  add(`src/engine/${file}`);
  return { files, entry };
}
