import { expect, test } from 'vitest';
import { layOutPlaces } from '../../../src/browser/pictures/world/chapter/places-layout.ts';
import { overlap } from '../../../src/browser/pictures/world/labels.ts';
import { chapterOfFile, experimentOfFile } from '../../../src/explain/chapters/chapters.ts';
import { clusterAt } from '../../../src/explain/chapters/cluster-at.ts';
import { readPlaces } from '../../../src/explain/chapters/places.ts';
import { type ChapterChanges, runChapter } from '../../compact/run-chapter.ts';

const SIZES = [
  [320, 220],
  [390, 246],
  [440, 270],
  [774, 400],
  [1100, 588],
] as const;

test.each<[string, string, number, ChapterChanges]>([
  ['a full cluster', 'scheduler.ts', 10, {}],
  ['eleven waiting Pods', 'scheduler.ts', 10, { edits: { 'scheduler.ts': [['node.room > 0', 'false']] } }],
  ['Pods that are left behind', 'sync.ts', 0, {}],
])(
  'an experiment’s picture of %s has all its labels, and they cover no Pod’s name',
  async (_, file, position, changes) => {
    const commands = experimentOfFile(file).listCommands(position);
    const log = await runChapter(chapterOfFile(file).number, { ...changes, commands, isFresh: true });
    const places = readPlaces(clusterAt(log));
    for (const [width, height] of SIZES) {
      const { labels, pods } = layOutPlaces(places, width, height);
      expect(labels, `${width} px`).toHaveLength(places.waiting.length > 0 ? 4 : 3);
      const covered = pods.filter(({ box }) => labels.some((label) => overlap(label.box, box)));
      expect(
        covered.map(({ pod }) => pod.name),
        `${width} px`,
      ).toEqual([]);
      expect(
        pods.filter(({ box }) => box.left < 0 || box.top < 0 || box.right > width || box.bottom > height),
      ).toEqual([]);
    }
  },
);
