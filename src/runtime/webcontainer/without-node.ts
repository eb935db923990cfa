/**
 * Hides Node.js from a program that must behave as in the sandbox. If it uses Node.js, its run fails and the
 * sandbox repeats it (with-fallback.ts). This keeps results consistent, and isn't a security boundary.
 */
import { CellException, parseStack } from '../errors/errors.ts';
import { type LinkedModule, resolve } from '../link/linked-module.ts';

const usesNode = (what: string): CellException =>
  new CellException({ name: 'UsesNode', message: `${what} needs Node.js.` });

/**
 * Fails the run if the program itself reads `process`, `Buffer` or `global`. They can't be deleted, because
 * parts of Node.js, such as `Response`, need them.
 */
export function hideNodeGlobals(isProgram: (url: string) => boolean, fail: (error: Error) => void): void {
  for (const name of ['process', 'Buffer', 'global']) {
    const real: unknown = Reflect.get(globalThis, name);
    Reflect.defineProperty(globalThis, name, {
      get() {
        const [, caller] = parseStack(new Error().stack ?? '');
        return caller && isProgram(caller.url) ? void fail(usesNode(name)) : real;
      },
    });
  }
}

/** Throws if the program imports anything but `#engine` and its own files, or has a computed import. */
export function refuseNodeImports(modules: readonly LinkedModule[]): void {
  const allowed = ['#engine', ...modules.map(({ file }) => file)];
  for (const { file, imports } of modules)
    if (
      imports.some(
        ({ kind, specifier = '' }) => kind !== 'meta' && !allowed.includes(resolve(specifier, file)),
      )
    )
      throw usesNode(`An import in ${file}`);
}
