/** What a frame loads when a program isn't as the book has it, or has a syntax error: the TypeScript parser. */
import { type EngineNames, link as linkWith } from '../link/link.ts';
import type { LinkedModule } from '../link/linked-module.ts';
import type { Program } from '../protocol.ts';

export { neverCalled } from '../link/module-syntax.ts';

/** Put in by the build. */
declare const ENGINE_NAMES: EngineNames;

export const link = (program: Program): LinkedModule[] => linkWith(program, { engine: ENGINE_NAMES });
