/** The stripper as it is bundled for the sandbox does to the project's files what the whole package does to it in Node. */

import { globSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { bundleScript } from '../../../src/build/bundles/build-engine.ts';
import * as whole from '../../../src/runtime/link/link.ts';
import { relink } from '../../../src/runtime/link/linked-module.ts';
import { isSoak } from '../../soak.ts';

const root = resolve(import.meta.dirname, '../../..');
const sources = globSync('{src/engine,src/runtime,src/explain,src/browser,content/cells}/**/*.ts', {
  cwd: root,
}).sort();

test('the bundled stripper gives what the package gives', { tags: ['slow'] }, async () => {
  const folder = await mkdtemp(join(tmpdir(), 'one-pod-stripper-'));
  try {
    const file = join(folder, 'link.mjs');
    await writeFile(
      file,
      await bundleScript(join(root, 'src/runtime/link/link.ts'), { format: 'esm', minify: true }),
    );
    const small = (await import(pathToFileURL(file).href)) as typeof whole;
    const linked = ({ link, exportsOf }: typeof whole, source: string) => {
      try {
        const program = { files: { 'cell.ts': source }, entry: 'cell.ts' };
        const modules = link(program, { engine: { values: [], types: [] }, allows: () => true });
        return modules.map((module) => [relink(module, (target) => `<${target}>`), exportsOf(module.js)]);
      } catch (error) {
        return (error as { cellError?: unknown }).cellError ?? error;
      }
    };
    // Every eighth file has enough kinds of syntax, outside a soak.
    for (const name of sources.filter((_, index) => isSoak || index % 8 === 0)) {
      const source = await readFile(join(root, name), 'utf8');
      // An import of a file that the program has not got is refused, so that every file is a package here.
      const text = source
        .replaceAll(/from '\.[^']*\/([\w.-]+)'/g, "from '$1'")
        .replaceAll("'#engine'", "'engine'");
      expect(linked(small, text), name).toEqual(linked(whole, text));
      const broken = text.slice(0, text.length * 0.6);
      expect(linked(small, broken), `the first part of ${name}`).toEqual(linked(whole, broken));
    }
    expect(sources.length).toBeGreaterThan(300);
  } finally {
    await rm(folder, { recursive: true });
  }
});
