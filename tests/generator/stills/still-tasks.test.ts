import { expect, test } from 'vitest';
import { prerenderTasks } from '../../../src/generator/stills/still-tasks.ts';

test('a card without a first goal opens with its warm-up, and its goals still have answers', async () => {
  expect(await prerenderTasks('tcp-and-tls')).toMatchObject({
    firstTask: 'warm-up',
    goalHtml: '',
    help: ['apiserver.crt', 'impostor.crt'].map((file) => ({ solved: expect.stringContaining(file) })),
  });
});

test('a card that opens with a goal shows its text and syntax, and only that goal gets the hint', async () => {
  const { firstTask, goalHtml, help } = await prerenderTasks('created', 2, 'Who else?');
  expect(firstTask).toBe('goals/created/2');
  expect(goalHtml.replace(/<[^>]*>/g, '')).toMatch(
    /Get nginx running while the scheduler is stopped\..*cluster\.stop/,
  );
  expect(help.map(({ hint }) => hint)).toEqual([undefined, 'Who else?']);
});

test.each([
  ['it doesn’t exist', 'score', 9, 'A hint.'],
  ['it has no hint', 'score', 1, undefined],
])('a first goal fails the build if %s', async (_, step, goal, hint) => {
  await expect(prerenderTasks(step, goal, hint)).rejects.toThrow('needs a hint');
});
