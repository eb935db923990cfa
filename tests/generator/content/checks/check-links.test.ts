import { expect, test } from 'vitest';
import { findBrokenLinks } from '../../../../src/generator/content/checks/check-links.ts';
import { readText } from '../../../../src/generator/content/read-text.ts';

const files = ['packages/simulator/src/scheduler', 'content/steps/score.mdx', 'src/pages/glossary.astro'];
const mistakes = (text: string) => findBrokenLinks('a.mdx', text, (path) => files.includes(path));

test('valid links aren’t reported', () => {
  expect(
    mistakes(
      '[code](/source/scheduler/)\n[one](/3-handoff/score/) [two](/glossary/#taint) [three](/first-day/crash/)',
    ),
  ).toEqual([]);
});

test('links to missing pages and relative links are reported', () => {
  expect(mistakes('[one](/3-handoff/scoring/) [two](/nowhere/)\n[three](../3-handoff/score/)')).toEqual([
    "a.mdx:1: there's no page /3-handoff/scoring/",
    "a.mdx:1: there's no page /nowhere/",
    "a.mdx:2: ../3-handoff/score/ isn't a page; write /3-handoff/score/ or /glossary/",
  ]);
});

test.for([
  ['![Our logo](./acme.png)', undefined],
  ['![](acme.png "Acme") and [a page](/glossary/)', undefined],
  ['[![](<our logo.png>)](/glossary/) ![](our%20logo.png)', undefined],
  ['![](../acme.png)', "there's no image content/acme.png"],
  [
    '![](https://acme.example/a.png)',
    'save https://acme.example/a.png in content/chapters, and write ./a.png',
  ],
] as const)('an image must be an existing file, relative to its MDX file: %s', ([text, mistake]) => {
  const all = [...files, 'content/chapters/acme.png', 'content/chapters/our logo.png'];
  expect(findBrokenLinks('content/chapters/a.mdx', text, (path) => all.includes(path))).toEqual(
    mistake ? [`content/chapters/a.mdx:1: ${mistake}`] : [],
  );
});

test('a link to the engine’s source needs an existing file', () => {
  const text = '[a](/source/x/a.ts/#L2) [a](/source/x/#a.ts:L2) [b](/source/x/#b.ts)';
  expect(findBrokenLinks('a.mdx', text, (path) => path === 'packages/simulator/src/x/a.ts')).toEqual([
    expect.stringContaining('there is no packages/simulator/src/x/b.ts'),
  ]);
});

test('step 14 links to the line that defines leastAllocated', () => {
  const file = 'scheduler/plugins/node-resources-fit.ts';
  const lines = readText(`packages/simulator/src/${file}`).split('\n');
  const line = lines.findIndex((text) => text.startsWith('const leastAllocated')) + 1;
  expect(readText('content/steps/score.mdx')).toContain(`(/source/${file}/#L${line})`);
});
