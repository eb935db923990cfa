import { expect, test } from 'vitest';
import { clusterChapters } from '../../../../src/explain/chapters/chapters.ts';
import { filesIn } from '../../../../src/explain/chapters/files.ts';
import { bookCatalog } from '../../../../src/generator/content/workshop/catalog.ts';
import { buildClassPrograms } from '../../../../src/generator/content/workshop/class-programs.ts';
import { splitFiles } from '../../../../src/runtime/card-text.ts';
import { judgeFiles } from '../../../explain/chapters/run-files.ts';

test('each task with a card has an answer that only replaces files of that card', {
  tags: ['slow'],
}, async () => {
  const { originals, answers } = await buildClassPrograms();
  const tasks = (await bookCatalog()).tasks.filter(({ cell, answer }) => cell && answer.length > 0);
  expect(answers.map(({ id }) => id)).toEqual(tasks.map(({ id }) => id));
  for (const { id, cell, text } of answers) {
    const names = Object.keys(splitFiles(originals[cell] ?? '').others);
    expect(names, id).toEqual(expect.arrayContaining(Object.keys(splitFiles(text).others)));
    expect(originals[cell], id).not.toContain(text);
  }
});

test.for(clusterChapters.flatMap(({ tasks }) => tasks))(
  'the answer to $id solves it on the book’s files',
  { tags: ['slow'] },
  async (task) => {
    const { originals, answers } = await buildClassPrograms();
    const { cell = '', text = '' } = answers.find(({ id }) => id === task.id) ?? {};
    const book = filesIn(originals[cell] ?? '', task.chapter);
    const own = Object.entries(filesIn(text, task.chapter)).filter(([, code]) => code);
    expect(await judgeFiles(task, { ...book, ...Object.fromEntries(own) }, book)).toBe('done');
  },
);
