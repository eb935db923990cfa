import { expect, test } from 'vitest';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/coming-back.tsx';
import { play } from './play.ts';

test('a deletion is labeled as bad news, and the replacement as good news', async () => {
  const { html } = (await play(closeUp)).at('Write');
  const toneOf = (note: string) => new RegExp(`data-tone="(\\w+)"[^>]*>${note}</text>`).exec(html)?.[1];
  expect(['deleted', 'created'].map(toneOf)).toEqual(['bad', 'good']);
});
