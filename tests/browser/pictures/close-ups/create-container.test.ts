import { expect, test } from 'vitest';
import type { Settings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { halvesOf } from '../../../../src/browser/pictures/close-ups/steps/create-container/facts.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/create-container.tsx';
import { play } from './play.ts';

test.each<[Settings, string]>([
  [{}, 'image: /docker-entrypoint.sh | image: nginx -g daemon off;'],
  [{ args: ['echo', 'hello'] }, 'image: /docker-entrypoint.sh | pod: echo hello'],
  [{ command: ['echo'] }, 'pod: echo | neither: '],
  [{ command: ['echo'], args: ['hello'] }, 'pod: echo | pod: hello'],
  [{ image: 'busybox' }, 'neither:  | image: sh'],
  [{ image: 'busybox', args: ['hello'] }, 'neither:  | pod: hello'],
])(
  'with %j, each half of the command line is attributed to the image or the Pod',
  async (settings, halves) => {
    const { facts, isGoalMet } = await play(closeUp, { args: [], ...settings }, 1);
    const described = halvesOf(facts).map(({ source, words }) => `${source}: ${words.join(' ')}`);
    expect(described.join(' | ')).toBe(halves);
    expect(isGoalMet).toBe(false);
  },
);

test.each<[Settings, string]>([
  [{ args: ['nginx', '-v'] }, 'with your args in place of its CMD'],
  [{ args: [] }, 'ENTRYPOINT, followed by its CMD'],
  [{ command: ['echo'], args: [] }, 'your command alone'],
  [{ image: 'busybox', args: [] }, 'the first word of the image’s CMD'],
])('with %j, the last caption explains the command line', async (settings, expected) => {
  expect((await play(closeUp, settings)).caption).toContain(expected);
});

test('the image’s CMD is shown until the Pod’s args replace it, and then the description is written', async () => {
  const { at, text, hint } = await play(closeUp, { args: ['echo', 'hello'] });
  const copiesOfCmd = (stop: string): number => at(stop).text.split('daemon off;').length - 1;
  expect(['Image', 'Defaults', 'Pod'].map(copiesOfCmd)).toEqual([1, 2, 1]);
  expect(at('Pod').text).not.toContain('description');
  expect(text).toContain('description /docker-entrypoint.sh echo hello');
  expect(hint).toBe('The image’s script still comes first.');
});

test('the description quotes a word that has a space', async () => {
  expect((await play(closeUp)).text).toContain('description /docker-entrypoint.sh nginx -g "daemon off;"');
});
