/** Tests how a presentation's window answers the frame of a slide that's shown again. */
import { signal } from '@preact/signals';
import { afterEach, expect, test, vi } from 'vitest';
import { rememberEdits } from '../../../src/workshop/presenter/remember-edits.ts';
import { Slideshow } from '../../../src/workshop/presenter/show.ts';
import { createInitialState } from '../../../src/workshop/presenter/show-state.ts';
import type { CodeMessage } from '../../../src/workshop/projector/frame-messages.ts';
import { smallCatalog } from '../agenda/small-catalog.ts';

afterEach(() => void vi.unstubAllGlobals());

test('a new frame gets the latest text of its own slide, until Start over', () => {
  const channel = Object.assign(new EventTarget(), { postMessage: vi.fn() });
  vi.stubGlobal('BroadcastChannel', new Proxy(class {}, { construct: () => channel }));
  const send = (data: CodeMessage): CodeMessage | undefined => {
    channel.postMessage.mockClear();
    channel.dispatchEvent(new MessageEvent('message', { data }));
    return channel.postMessage.mock.lastCall?.[0];
  };
  const state = signal(createInitialState(''));
  const show = new Slideshow(signal(smallCatalog), {
    get value() {
      return state.value;
    },
    change: (update) => void (state.value = update(state.peek())),
  });
  rememberEdits(show);
  show.move(1);
  for (const text of ['first', 'second']) send({ url: 'score', card: { text } });
  show.move(1);
  expect(send({ url: 'score' })).toEqual({ url: 'score', card: { text: 'second' } });
  expect(send({ url: 'filter' })).toBeUndefined();
  send({ url: 'score/#submission/1', card: { text: 'old' } });
  expect(send({ url: 'score/#submission/1' })).toBeUndefined();
  show.start(show.file.id);
  expect(send({ url: 'score' })).toBeUndefined();
});
