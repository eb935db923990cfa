/** What `#engine` exports, as a committed report: a change of the surface is a diff that somebody reads. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readPublicSurface, withoutComments } from '../../src/build/book/public-surface.ts';
import { groupExports } from '../../src/build/book/reference.ts';

const surface = readPublicSurface((file) => readFileSync(`src/engine/${file}`, 'utf8'));

test('the surface is the one that public-surface.txt reports; `vitest run -u` writes it anew', async () => {
  const files = [...new Set(surface.map(({ file }) => file))];
  const report = files.map((file) => {
    const declared = surface.filter((each) => each.file === file);
    return [`// ${file}`, ...declared.map(({ declaration }) => withoutComments(declaration))].join('\n');
  });
  await expect(`${report.join('\n\n')}\n`).toMatchFileSnapshot('public-surface.txt');
});

test('every name has its place in the reference, and what Kubernetes does not explain has a docstring', () => {
  const groups = groupExports(surface);
  expect(groups.flatMap(({ names }) => names)).toHaveLength(surface.length);
  const unexplained = groups.flatMap(({ listed, names }) =>
    listed ? [] : names.filter(({ prose }) => !prose),
  );
  expect(unexplained.map(({ file, name }) => `src/engine/${file}: ${name}`)).toEqual([]);
});
