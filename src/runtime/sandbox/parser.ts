/** The TypeScript parser, and the code that needs it. The frame loads this on demand, such as for an edited program. */
import type { EngineNames } from '../link/link.ts';
import type { LinkedModule } from '../link/linked-module.ts';
import type { Program } from '../protocol.ts';
import { linkWithNode } from './node/link-with-node.ts';

export { scriptFormat } from './scripts/script-format.ts';
export { placeSyntaxError } from './syntax-error-place.ts';

/** Put in by the build. */
declare const ENGINE_NAMES: EngineNames;

/** @param urlOf loads a built file */
export const link = (program: Program, urlOf: (name: string) => Promise<string>): Promise<LinkedModule[]> =>
  linkWithNode(program, ENGINE_NAMES, () => urlOf('simulated-node.js'));
