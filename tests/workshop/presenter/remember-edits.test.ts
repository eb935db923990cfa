/** Tests how a presentation's window answers the frame of a slide that's shown again. */
import { signal } from '@preact/signals';
import { afterEach, expect, test, vi } from 'vitest';
import { rememberEdits } from '../../../src/workshop/presenter/remember-edits.ts';
import { SharedState } from '../../../src/workshop/presenter/shared-state.ts';
import { Slideshow } from '../../../src/workshop/presenter/show.ts';
import type { CodeMessage } from '../../../src/workshop/projector/frame-messages.ts';
import { openBrowser } from '../../browser/state/saved-work/fake-browser.ts';
import { smallCatalog } from '../agenda/small-catalog.ts';

afterEach(() => void vi.unstubAllGlobals());

test('a new frame gets the latest text of its own slide, even after a reload, until Reset or Start over', () => {
  openBrowser();
  const createChannel = () => Object.assign(new EventTarget(), { postMessage: vi.fn() });
  let channel = createChannel();
  vi.stubGlobal('BroadcastChannel', new Proxy(class {}, { construct: () => (channel = createChannel()) }));
  const send = (data: CodeMessage): CodeMessage | undefined => {
    channel.postMessage.mockClear();
    channel.dispatchEvent(new MessageEvent('message', { data }));
    return channel.postMessage.mock.lastCall?.[0];
  };
  const openWindow = (): Slideshow => {
    const store = new SharedState(smallCatalog);
    rememberEdits(store);
    return new Slideshow(signal(smallCatalog), store);
  };
  const urls = ['score', 'filter', 'bind', 'score/#submission/1'];
  const savedTexts = (): unknown[] => urls.map((url) => send({ url })?.card);

  const before = openWindow();
  for (const url of urls) for (const text of ['first', url]) send({ url, card: { text }, isEdited: true });
  before.move(1);
  send({ url: 'filter', card: { text: 'the book’s' }, isEdited: false });
  const show = openWindow();
  expect(savedTexts()).toEqual([{ text: 'score' }, {}, { text: 'bind' }, {}]);
  show.start(show.file.id);
  expect(savedTexts()).toEqual([{}, {}, {}, {}]);
});
