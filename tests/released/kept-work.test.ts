/** Checks that saved work and permalinks from earlier releases still load. programs.test.ts runs them. */
import { describe, expect, test } from 'vitest';
import { readWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { loadScanner } from '../../src/browser/widgets/cell/load-scanner.ts';
import { shownTabs } from '../../src/browser/widgets/cell/source.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { loadChapterQuestions } from '../../src/generator/content/chapter-questions.ts';
import { chapterSlugs } from '../../src/generator/content/chapters.ts';
import { bookSteps } from '../../src/generator/content/steps.ts';
import { goalsOf } from '../../src/generator/content/workshop/step-goals.ts';
import { readCard } from '../../src/generator/programs/card-files.ts';
import { allReleases, readFixture, recordedProgram, releases } from './recordings.ts';

describe.each(allReleases)('release $name', ({ workFile, links }) => {
  const { revisions } = readWorkFile(workFile);

  test('the exported work file and the permalinks load without losing data', async () => {
    const { format: _, version: __, ...contents } = JSON.parse(workFile);
    expect(readWorkFile(workFile)).toEqual(contents);
    expect(await Promise.all(links.map(({ hash }) => decodeLink(hash)))).toEqual(
      links.map(({ cell, defaults }, index) => ({ cell, defaults, code: revisions[index]?.text })),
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

test.each([
  ['steps/score.ts', ['score.ts']],
  ['steps/validating-admission.ts', ['validating-admission.ts', 'policy.yaml', 'risky.yaml']],
  ['workbench/filter.ts', ['filter.ts', 'cluster.yaml', 'scheduler.yaml']],
  ['workbench/validate.ts', ['validate.ts', 'objects.yaml', 'policy.yaml']],
])('%s from release 5c7b100b opens with the same tabs', async (key, tabs) => {
  await loadScanner();
  expect(shownTabs(readCard(key), recordedProgram(key, releases[3]))).toEqual(tabs);
});

test.each([
  ['steps/score.ts', ['plugin.ts', 'score.ts']],
  ['steps/mutating-admission.ts', ['webhook.ts', 'mutating-admission.ts']],
  ['workbench/filter.ts', ['plugin.ts', 'figures.ts', 'cluster.yaml', 'scheduler.yaml', 'filter.ts']],
  ['workbench/validate.ts', ['webhook.ts', 'objects.yaml', 'policy.yaml', 'validate.ts']],
])('%s from release f580c93a opens with the same tabs', async (key, tabs) => {
  await loadScanner();
  expect(shownTabs(readCard(key), recordedProgram(key, releases[5]))).toEqual(tabs);
});
