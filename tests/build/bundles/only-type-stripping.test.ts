/**
 * The sandbox bundles only a part of the package that strips TypeScript's types. This checks that the bundle
 * and the full package give the same output for the project's files.
 */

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
const sources = globSync(
  '{src/engine,src/runtime,src/compact,src/explain,src/browser,content/cells}/**/*.ts',
  {
    cwd: root,
  },
).sort();

test('the bundled type stripper gives the same output as the full package', { tags: ['slow'] }, async () => {
  const folder = await mkdtemp(join(tmpdir(), 'one-pod-stripper-'));
  try {
    const file = join(folder, 'link.mjs');
    await writeFile(
      file,
      await bundleScript(join(root, 'src/runtime/link/link.ts'), { format: 'esm', minify: true }),
    );
    const bundled = (await import(pathToFileURL(file).href)) as typeof whole;
    const tryLink = ({ link, exportsOf }: typeof whole, source: string) => {
      try {
        const program = { files: { 'cell.ts': source }, entry: 'cell.ts' };
        const modules = link(program, { engine: { values: [], types: [] }, allows: () => true });
        return modules.map((module) => [relink(module, (target) => `<${target}>`), exportsOf(module.js)]);
      } catch (error) {
        return (error as { cellError?: unknown }).cellError ?? error;
      }
    };
    // Only a soak run checks all files. Every eighth file covers enough kinds of syntax.
    for (const name of sources.filter((_, index) => isSoak || index % 8 === 0)) {
      const source = await readFile(join(root, name), 'utf8');
      // Turn relative imports into package imports, because `link` rejects imports of missing files.
      const text = source
        .replaceAll(/from '\.[^']*\/([\w.-]+)'/g, "from '$1'")
        .replaceAll("'#engine'", "'engine'");
      expect(tryLink(bundled, text), name).toEqual(tryLink(whole, text));
      const broken = text.slice(0, text.length * 0.6);
      expect(tryLink(bundled, broken), `the first part of ${name}`).toEqual(tryLink(whole, broken));
    }
    expect(sources.length).toBeGreaterThan(300);
  } finally {
    await rm(folder, { recursive: true });
  }
});
