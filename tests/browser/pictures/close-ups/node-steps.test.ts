/** Tests that the controls of steps 15 to 23 can be undone, and that their pictures handle a deleted Pod. */
import { expect, test } from 'vitest';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import {
  readSettings,
  type Setting,
  withSettings,
} from '../../../../src/browser/pictures/close-ups/settings.ts';
import { play, programOf } from './play.ts';

const closeUpOf = async (step: string): Promise<CloseUp> =>
  (await import(`../../../../src/browser/pictures/close-ups/steps/${step}.tsx`)).closeUp;

test.each<[string, string, Setting[]]>([
  ['bind', 'redisAfter', ['0ms', '8ms', '']],
  ['sync-pod', 'volume', ['emptyDir', 'configMap', '']],
  ['run-pod-sandbox', 'victim', ['nginx', 'pause', '']],
  ['pleg', 'script', ['echo "a: b" # c', '']],
  ['status-patch', 'startSeconds', [3, 8, 0]],
  ['status-patch', 'probeSeconds', [1, 10, 5, 0]],
])('%s: the setting %s round-trips, and resetting it restores the program', async (step, name, values) => {
  const closeUp = await closeUpOf(step);
  let text = programOf(closeUp);
  for (const value of values) {
    text = withSettings(text, { [name]: value }, closeUp.settings);
    expect(readSettings(text, closeUp.settings)[name]).toBe(value);
  }
  expect(text).toBe(programOf(closeUp));
});

test.each([
  ['run-pod-sandbox', 'The Pod is deleted'],
  ['cni-add', 'Deleting the Pod'],
  ['runc', 'become nginx'],
  ['pleg', 'The Pod was deleted'],
  ['status-patch', 'has been deleted'],
])('%s: deleting the Pod isn’t described as a failure, and meets no goal', async (step, expected) => {
  const deleting = (text: string): string =>
    text.replace('settled: true });', "$& await cluster.kubectl('delete pod nginx');");
  for (const goal of [0, 1])
    expect(await play(await closeUpOf(step), deleting, goal)).toMatchObject({
      caption: expect.stringContaining(expected),
      isGoalMet: false,
      hint: undefined,
    });
});
