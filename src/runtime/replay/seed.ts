/** Gives a program another seed by adding files to it, which works in every runtime. */
import type { Program } from '../protocol.ts';

/**
 * Returns the program with a new entry file, which sets the default seed and then imports the original entry.
 */
export function withSeed(program: Program, seed: number): Program {
  const at = program.entry.lastIndexOf('/') + 1;
  const [folder, name] = [program.entry.slice(0, at), program.entry.slice(at)];
  const entry = `${folder}with-seed.ts`;
  return {
    files: {
      ...program.files,
      [`${folder}seed.ts`]: `import { host } from '#engine';\n\nhost.seed = ${seed};\n`,
      [entry]: `import './seed.ts';\nimport './${name}';\n`,
    },
    entry,
  };
}
