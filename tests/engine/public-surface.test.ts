/** Snapshots the exports of `#engine` in public-surface.txt, so that API changes show up in code review. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readPublicSurface, withoutComments } from '../../src/generator/content/reference/public-surface.ts';
import { groupExports } from '../../src/generator/content/reference/reference.ts';

const surface = readPublicSurface((file) => readFileSync(`packages/simulator/src/${file}`, 'utf8'));

test('the exports of #engine match public-surface.txt (update it with `vitest run -u`)', async () => {
  const files = [...new Set(surface.map(({ file }) => file))];
  const report = files.map((file) => {
    const declared = surface.filter((each) => each.file === file);
    return [`// ${file}`, ...declared.map(({ declaration }) => withoutComments(declaration))].join('\n');
  });
  await expect(`${report.join('\n\n')}\n`).toMatchFileSnapshot('public-surface.txt');
});

test('every export is on the reference page, with a doc comment unless it’s only listed', () => {
  const groups = groupExports(surface);
  expect(groups.flatMap(({ names }) => names)).toHaveLength(surface.length);
  const unexplained = groups.flatMap(({ listed, names }) =>
    listed ? [] : names.filter(({ prose }) => !prose),
  );
  expect(unexplained.map(({ file, name }) => `packages/simulator/src/${file}: ${name}`)).toEqual([]);
});
