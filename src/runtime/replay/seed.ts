/** Gives a program another seed by adding files to it, which works in every runtime. */
import type { Program } from '../protocol.ts';

/** The new entry sets the default seed, and then imports the program. */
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
