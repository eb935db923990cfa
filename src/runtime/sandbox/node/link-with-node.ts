/** Links a program for the sandbox, and adds a module for each part of Node.js that it imports. */
import type { ExportedNames } from '../../link/exported-names.ts';
import { link, readSource } from '../../link/link.ts';
import type { LinkedModule } from '../../link/linked-module.ts';
import type { Program } from '../../protocol.ts';
import { describeMissing } from './missing.ts';
import { simulatedExports, simulatedModule } from './module-names.ts';

/**
 * The generated module that sets up the simulated Node.js. Each run evaluates it anew, so its ports start out
 * free.
 */
const SETUP = 'node:setup';

/**
 * Links the program. `loadNode` resolves to the URL of simulated-node.ts, and is only called if that's
 * needed.
 */
export async function linkWithNode(
  program: Program,
  engine: ExportedNames,
  loadNode: () => Promise<string>,
): Promise<LinkedModule[]> {
  const modules = link(program, {
    engine,
    allows: (name) => simulatedModule(name) !== undefined,
    whyMissing,
  });
  const specifiers = new Set(
    modules.flatMap(({ imports }) => imports.flatMap((each) => each.specifier ?? [])),
  );
  const added = [...specifiers].flatMap(moduleFor);
  if (added.length === 0) return modules;
  const setup = `import { host } from '#engine';
import { simulateNode } from ${JSON.stringify(await loadNode())};
export const modules = simulateNode(host);`;
  return [readSource(setup, SETUP), ...added, ...modules];
}

function moduleFor(specifier: string): LinkedModule | [] {
  const name = simulatedModule(specifier);
  if (!name) return [];
  const lines = [
    `import { modules } from '${SETUP}';`,
    `export default modules['${name}'];`,
    ...simulatedExports[name].map((each) => `export const ${each} = modules['${name}'].${each};`),
  ];
  return readSource(lines.join('\n'), specifier);
}

function whyMissing(
  specifier: string,
  names: readonly string[],
): ReturnType<typeof describeMissing> | undefined {
  const module = simulatedModule(specifier);
  if (!module) return specifier.startsWith('node:') ? describeMissing(`'${specifier}'`) : undefined;
  const missing = names.find((name) => !['default', ...simulatedExports[module]].includes(name));
  return missing ? describeMissing(`\`${missing}\` from '${specifier}'`) : undefined;
}
