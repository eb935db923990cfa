/** Which tests `npm test -- PATH` finds for a path that isn't a test. */
import { expect, test } from 'vitest';
import { findRelatedTests } from '../../scripts/testing/related-tests.ts';
import { testFiles } from '../../scripts/testing/suites.ts';

const files = testFiles();

test.each([
  ['src/runtime/sandbox/node/server.ts', 'near', 'runtime/simulated-node'],
  ['scripts/up-to-date.ts', 'own', 'scripts/up-to-date'],
  ['tests/content/up-front.ts', 'near', 'content/cells'],
  ['content/steps/score.mdx', 'own', 'browser/pictures/close-ups/score'],
  ['content/ledger/score.yaml', 'sweeps', 'generator/content/checks/prose'],
  ['src/browser/pictures/close-ups/steps/score.tsx', 'sweeps', 'browser/pictures/close-ups/every-close-up'],
  ['content/cells/handoff/gather/check.ts', 'sweeps', 'content/exercises'],
  ['content/cells/plugins/node-name.ts', 'own', 'content/plugin-cells'],
  ['content/mysteries/refused.yaml', 'sweeps', 'extras/mysteries/core/solve'],
  ['src/compact/store.ts', 'own', 'content/small-api-server'],
  ['README.md', 'near', 'generator/content/readme'],
] as const)('for %s, the tests in the group "%s" include %s', (path, kind, name) => {
  const matches = findRelatedTests(path, files)?.[kind] ?? [];
  expect(matches).toContain(`tests/${name}.test.ts`);
  expect(matches.filter((file) => !files.includes(file))).toEqual([]);
});

test.each([
  ['kubectl/run.ts', 'packages/simulator/tests/kubectl/kubectl'],
  ['kubectl', 'packages/simulator/tests/kubectl/kubectl'],
  ['kubectl', 'tests/engine/kubectl/exec'],
  ['apiserver/decoding/timeout.ts', 'packages/simulator/tests/apiserver/request-deadline'],
  ['sim/host.ts', 'tests/engine/workstation/on-a-node'],
])('for the simulator’s %s, the nearby tests include %s', (path, name) => {
  expect(findRelatedTests(`packages/simulator/src/${path}`, files)?.near).toContain(`${name}.test.ts`);
});

test.each([
  ['content/steps/score.mdx', 'score > has stops', 'score-workbench > has a score'],
  ['content/steps/score.mdx', 'a program runs > steps/score.ts', 'a program runs > steps/bind.ts'],
  ['content/steps/score.mdx', 'content/steps/score.mdx: claims', 'content/steps/bind.mdx: claims'],
  ['content/cells/handoff/gather/hints.md', 'handoff/gather > solves', 'handoff/gather-more > solves'],
  ['content/mysteries/refused.yaml', 'the mystery refused > passes its playtest', 'a long file is refused'],
])('%s selects the test "%s", but not "%s"', (path, selected, other) => {
  const cases = new RegExp(findRelatedTests(path, files)?.cases?.join('|') ?? '');
  expect([cases.test(selected), cases.test(other)]).toEqual([true, false]);
});
