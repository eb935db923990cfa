/** The TypeScript parser, and the code that needs it. The frame loads this while its first worker starts. */
import type { ExportedNames } from '../link/exported-names.ts';
import type { LinkedModule } from '../link/linked-module.ts';
import type { Program } from '../protocol.ts';
import { linkWithNode } from './node/link-with-node.ts';

export { compileForNode } from '../link/compile-for-node.ts';
export { scriptFormat } from './scripts/script-format.ts';
export { placeSyntaxError } from './syntax-error-place.ts';

/** The names that the engine exports. The build defines this constant. */
declare const ENGINE_NAMES: ExportedNames;

/** Links a program for the sandbox. `urlOf` loads a built file and returns its URL. */
export const link = (program: Program, urlOf: (name: string) => Promise<string>): Promise<LinkedModule[]> =>
  linkWithNode(program, ENGINE_NAMES, () => urlOf('simulated-node.js'));
