/** Checks that the samples of work files, permalinks and a class's code still load. */
import { describe, expect, test } from 'vitest';
import { readWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { loadChapterQuestions } from '../../src/generator/content/chapter-questions.ts';
import { chapterSlugs } from '../../src/generator/content/chapters.ts';
import { bookSteps } from '../../src/generator/content/steps.ts';
import { goalsOf } from '../../src/generator/content/workshop/step-goals.ts';
import { readCardText } from '../../src/generator/programs/card-files.ts';
import { splitFiles } from '../../src/runtime/card-text.ts';
import { addMissingYamlFiles } from '../../src/workshop/participant/sent-files.ts';
import {
  allReleases,
  classCode,
  type RecordedLink,
  readFixture,
  readFixtureRows,
  recordedProgram,
} from './recordings.ts';

describe.each(allReleases)('release $name', ({ workFile, links }) => {
  const { revisions } = readWorkFile(workFile);

  test('the exported work file and the permalinks load without losing data', async () => {
    const { format: _, version: __, ...contents } = JSON.parse(workFile);
    expect(readWorkFile(workFile)).toEqual(contents);
    expect(await Promise.all(links.map(({ hash }) => decodeLink(hash)))).toEqual(
      links.map(({ cell }, index) => ({ cell, code: revisions[index]?.text })),
    );
  });
});

test('the book still has every goal and question that was solved in release c78be430', {
  tags: ['slow'],
}, async () => {
  const goals = await Promise.all(bookSteps().map(({ name }) => goalsOf(name)));
  const questions = chapterSlugs().flatMap((slug) => loadChapterQuestions(slug)?.questions ?? []);
  const keys = [...goals.flat(), ...questions].map(({ key }) => key);
  const { solved } = readWorkFile(readFixture('c78be430/work.json'));
  expect(solved.filter(({ cell }) => !keys.includes(cell))).toEqual([]);
});

test.each(readFixtureRows<RecordedLink>('97a88263/chapter-links.jsonl'))(
  'the work file and the permalink of $cell have the same text',
  async ({ cell, hash }) => {
    const workFile = readFixture('97a88263/chapter-work.json');
    const text = recordedProgram(cell, { workFile });
    expect(readWorkFile(workFile).revisions).toContainEqual(expect.objectContaining({ cell, text }));
    expect(await decodeLink(hash)).toEqual({ cell, code: text });
  },
);

test('small/loop.ts loads from its work file and its permalink', async () => {
  const { workFile, hash } = JSON.parse(readFixture('990543a0/loop.json'));
  const cell = 'small/loop.ts';
  const text = JSON.parse(readFixture('990543a0/small.json'))[cell];
  expect(readWorkFile(workFile).revisions).toMatchObject([{ cell, text }]);
  expect(await decodeLink(hash)).toEqual({ cell, code: text });
});

test.each(classCode)('a $kind for $cell opens with each of its files', ({ cell, text }) => {
  const { first, others } = splitFiles(text);
  expect(splitFiles(addMissingYamlFiles(text, readCardText(cell)))).toMatchObject({ first, others });
});
