/** Links a program as the sandbox does, so that a mistake gets the same message, and writes it to `.built` for Node.js. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parseStack, type ShiftedFile } from '../errors/errors.ts';
import type { ExportedNames } from '../link/exported-names.ts';
import { link } from '../link/link.ts';
import { type LinkedModule, relink } from '../link/linked-module.ts';
import type { Program } from '../protocol.ts';
import { inWebContainer } from './in-webcontainer.ts';

export interface LinkedProgram {
  readonly modules: LinkedModule[];
  /** The URL to import in order to run the program. */
  readonly entryUrl: string;
}

/** A WebContainer rewrites ES modules, which moves their lines. So there, each module reports where it starts. */
const REPORT_START = 'globalThis.onePodModuleStarts(new Error());';
/** The line at which each module's own code starts, by the script's URL. */
const firstLines = new Map<string, number>();

function noteStart({ stack = '' }: Error): void {
  const [frame] = parseStack(stack);
  if (frame) firstLines.set(frame.url, frame.line);
}

/** Links a program and writes its modules to disk. Throws a CellException if linking fails. */
export function linkProgram(folder: string, program: Program, engine: ExportedNames): LinkedProgram {
  const modules = link(program, { engine, allows });
  const urls = new Map(modules.map(({ file }) => [file, pathToFileURL(builtPath(folder, file)).href]));
  if (inWebContainer) Object.assign(globalThis, { onePodModuleStarts: noteStart });
  for (const module of modules) {
    const path = builtPath(folder, module.file);
    mkdirSync(dirname(path), { recursive: true });
    const js = relink(module, (target) => urls.get(target));
    writeFileSync(path, inWebContainer ? REPORT_START + js.replace(/^#!/, '//') : js);
  }
  return { modules, entryUrl: urls.get(program.entry) ?? '' };
}

/** The source that a script's URL was built from, if it's one of the program's. */
export function sourceOf(folder: string, url: string): string | ShiftedFile | undefined {
  const path = url.startsWith('file:') ? fileURLToPath(url) : url;
  const built = join(folder, '.built/');
  if (!path.startsWith(built)) return undefined;
  const file = path.slice(built.length).replace(/\.js$/, '');
  const first = firstLines.get(url);
  return first === undefined ? file : { file, lines: first - 1, columns: REPORT_START.length };
}

const builtPath = (folder: string, file: string): string => join(folder, '.built', `${file}.js`);

/**
 * Whether a package can be imported. A WebContainer may lack `import.meta.resolve`, so only a definite "not
 * found" counts as no.
 */
function allows(specifier: string): boolean {
  if (isBuiltin(specifier)) return true;
  try {
    import.meta.resolve(specifier);
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code !== 'ERR_MODULE_NOT_FOUND' && code !== 'ERR_PACKAGE_IMPORT_NOT_DEFINED';
  }
}
