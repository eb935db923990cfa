import { expect, test } from 'vitest';
import {
  findDefinition,
  readClusterModules,
} from '../../../../src/browser/pages/chapter/modules/cluster-modules.ts';
import { chapterOfFile, clusterChapters } from '../../../../src/explain/chapters/chapters.ts';
import { CHAPTERS_FOLDER } from '../../../../src/explain/chapters/program.ts';
import { readChapterCard } from '../../../../src/generator/programs/chapter-card.ts';

const { beside = {} } = readChapterCard(chapterOfFile('run.ts'));
const modules = readClusterModules(beside);

test('the viewer has each tab’s module, and none of the driver', () => {
  const names = Object.keys(modules);
  for (const { module } of clusterChapters) expect(names).toContain(module.file);
  expect(names.filter((name) => /^(?:driver|chapters)\//.test(name))).toEqual([]);
});

test.each([
  ['scheduling.ts', 'cluster/pick-node.ts', 'function pickNode'],
  ['compact/chapters/checked-pick-node.ts', 'cluster/pick-node.ts', 'function pickNode'],
  ['client.ts', 'cluster/client.ts', 'class Client'],
  ['kubelet.ts', 'cluster/kubelet.ts', 'Kubelet'],
  ['objects.ts', 'cluster/objects.ts', 'Node'],
  ['status.ts', 'status.ts', 'class Status'],
])('a definition in %s leads to the plain code in %s', (from, to, declaration) => {
  const { file, line = 0 } = findDefinition(beside, { path: `${CHAPTERS_FOLDER}/${from}`, line: 1 }) ?? {};
  expect(file).toBe(to);
  expect(modules[to]?.split('\n')[line - 1]).toContain(declaration);
});
