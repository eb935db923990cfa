/** The TypeScript parser, and the code that needs it. The frame loads this on demand, such as for an edited program. */
import { type EngineNames, link as linkWith } from '../link/link.ts';
import type { LinkedModule } from '../link/linked-module.ts';
import type { Program } from '../protocol.ts';

export { scriptFormat } from './scripts/script-format.ts';
export { placeSyntaxError } from './syntax-error-place.ts';

/** Put in by the build. */
declare const ENGINE_NAMES: EngineNames;

export const link = (program: Program): LinkedModule[] => linkWith(program, { engine: ENGINE_NAMES });
