/**
 * Keeps Node.js from a program that has to behave as it does in the sandbox. If it reaches for Node.js, its run fails, and
 * the sandbox answers (with-fallback.ts). This only keeps results alike. It wouldn't hold hostile code.
 */
import { CellException, parseStack } from '../errors/errors.ts';
import { type LinkedModule, resolve } from '../link/linked-module.ts';

const usesNode = (what: string): CellException =>
  new CellException({ name: 'UsesNode', message: `${what} needs Node.js.` });

/** The globals can't be deleted, because parts of Node.js need them, such as `Response`. */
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

/** An import whose name is computed could be anything, so it's refused too. */
export function refuseNodeImports(modules: readonly LinkedModule[]): void {
  const own = ['#engine', ...modules.map(({ file }) => file)];
  for (const { file, imports } of modules)
    if (
      imports.some(({ kind, specifier = '' }) => kind !== 'meta' && !own.includes(resolve(specifier, file)))
    )
      throw usesNode(`An import in ${file}`);
}
