import { effect } from '@preact/signals';
import { CODE_CHANNEL, type CodeMessage } from '../projector/frame-messages.ts';
import type { Slideshow } from './show.ts';

/** Remembers the edits to a slide's code for the next time that it's shown. Leaving a slide closes its frame. */
export function rememberEdits(show: Slideshow): void {
  const texts = new Map<string, string>();
  const channel = new BroadcastChannel(CODE_CHANNEL);
  channel.addEventListener('message', ({ data: { url, card } }: MessageEvent<CodeMessage>) => {
    const text = texts.get(url);
    if (!card && text !== undefined) channel.postMessage({ url, card: { text } } satisfies CodeMessage);
    // A submission isn't remembered, because its author can send a newer version.
    if (card && !url.includes('#submission/')) texts.set(url, card.text);
  });
  // The row is empty after Start over, so the class doesn't see the edits from a rehearsal.
  effect(() => {
    if (!show.state.row) texts.clear();
  });
}
