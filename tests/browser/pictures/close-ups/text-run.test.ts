/** A button in a step's text never costs readers their own settings or code. */
import { signal } from '@preact/signals';
import { expect, test } from 'vitest';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { CloseUpState } from '../../../../src/browser/pictures/close-ups/close-up-state.ts';
import { withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/command-line.tsx';
import { TextRun } from '../../../../src/browser/pictures/close-ups/text-run.ts';
import { nodeStore } from '../../state/run/node-sandbox.ts';
import { programOf } from './play.ts';

const original = programOf(closeUp);
const withImage = (image: string): string => withSettings(original, { image }, closeUp.settings);

function cardWith(own: string) {
  const text = signal(own);
  const previews: string[] = [];
  const state = new CloseUpState(closeUp as CloseUp, { subjects: [], subject: '' }, nodeStore().store, {
    original,
    change: async (change) => void (text.value = change(text.value)),
    run: async () => {},
  });
  return { text, previews, run: new TextRun(state, { text, preview: async (each) => previews.push(each) }) };
}

test('after two buttons, Undo brings back the reader’s settings', async () => {
  const { text, run } = cardWith(withImage('mine'));
  for (const image of ['redis', 'busybox']) await run.show({ button: image, set: { image } });
  expect(text.value).toBe(withImage('busybox'));
  await run.undo();
  expect(text.value).toBe(withImage('mine'));
});

test('a button leaves the reader’s code in the card', async () => {
  const own = `console.log('mine');\n${original}`;
  const { text, previews, run } = cardWith(own);
  await run.show({ button: 'Run redis', set: { image: 'redis' } });
  expect([text.value, previews]).toEqual([own, [withImage('redis')]]);
});
