/** Runs the docs' TypeScript examples as the Playground does: as a card's only file, and without Node.js. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { prerender } from '../../src/generator/programs/prerender.ts';
import { programOfText } from '../../src/runtime/card-text.ts';
import { needsNode, outsideImports } from '../../src/runtime/needs-node.ts';
import { packagesOf } from '../../src/runtime/webcontainer/install-packages.ts';

const examples = globSync(['docs/*.md', 'packages/simulator/{README,docs/*}.md']).flatMap((path) =>
  [...readFileSync(path, 'utf8').matchAll(/^```ts\r?\n(import .*?)^```/gms)].map(([, code = '']) => ({
    doc: path.replaceAll('\\', '/'),
    program: programOfText(code),
  })),
);

/** The docs whose program needs a second file, which is a YAML file or a part of the checkout. */
const WITH_OTHER_FILES = ['docs/recipes.md', 'docs/story.md'];

test('no example in the docs installs a package', () => {
  expect(examples.length).toBeGreaterThan(0);
  expect(examples.flatMap(({ program }) => packagesOf(outsideImports(program.files)))).toEqual([]);
});

test.each(
  examples.filter(({ doc, program }) => !WITH_OTHER_FILES.includes(doc) && !needsNode(program.files)),
)('an example in $doc runs when it’s pasted into a card', async ({ program }) => {
  await expect(prerender(program.entry, { program })).resolves.toBeDefined();
});
