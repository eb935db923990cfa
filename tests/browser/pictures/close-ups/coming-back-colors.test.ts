import { expect, test } from 'vitest';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/coming-back.tsx';
import { play } from './play.ts';

test('a deleted Pod’s label has the “bad” color, and its replacement’s has the “good” color', async () => {
  const { html } = (await play(closeUp)).at('Write');
  const toneOf = (note: string) => new RegExp(`data-tone="(\\w+)"[^>]*>${note}</text>`).exec(html)?.[1];
  expect(['Terminating', 'created'].map(toneOf)).toEqual(['bad', 'good']);
});
