/**
 * Tests the questions at the end of each chapter. The build also runs them, and fails if an output changes.
 */
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type ChapterQuestion, loadChapterQuestions } from '../../src/generator/content/chapter-questions.ts';
import { findAwkwardPhrase } from '../../src/generator/content/checks/awkward-phrases.ts';
import { bookSteps } from '../../src/generator/content/steps.ts';
import { runQuestion } from '../../src/generator/programs/question-run.ts';

const lastSteps = new Map(bookSteps().map(({ path, number }) => [path.split('/')[0] ?? '', number]));

test.each([...lastSteps])(
  '%s ends with three questions about steps up to %i, and a mystery',
  (slug, last) => {
    const { questions = [], mystery = '' } = loadChapterQuestions(slug) ?? {};
    expect(new Set(questions.map(({ key }) => key)).size).toBe(3);
    expect(existsSync(`content/mysteries/${mystery}.yaml`)).toBe(true);
    const choices = questions.flatMap((question) => question.choices);
    expect(choices.filter(({ reread = 0 }) => reread > last)).toEqual([]);
    expect(
      choices.flatMap(({ says, because }) => [says, ...because.split('. ')]).filter(findAwkwardPhrase),
    ).toEqual([]);
  },
);

test('runQuestion returns the commands’ output, and rejects if it isn’t what the question expects', {
  tags: ['slow'],
}, async () => {
  const question = loadChapterQuestions('4-node')?.questions[0] as ChapterQuestion;
  const { commands, proof } = await runQuestion(question);
  expect(commands).toMatchObject([{ output: expect.stringMatching(/10\.244\.1\.2 +<none>/) }]);
  expect(proof).toMatchObject([{ command: 'kubectl get pods' }]);
  const working = ['kubectl run nginx --image nginx', 'sleep 5s'];
  await expect(runQuestion({ ...question, setup: working })).rejects.toThrow('should show');
  await expect(runQuestion({ ...question, setup: ['kubectl run'] })).rejects.toThrow('should succeed');
});
