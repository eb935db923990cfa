import { CODE_CHANNEL, type CodeMessage } from '../projector/frame-messages.ts';
import type { SharedState } from './shared-state.ts';

/** Saves the edits to a slide's code for the next time that it's shown. Leaving a slide closes its frame. */
export function rememberEdits(store: Pick<SharedState, 'value' | 'setAndSave'>): void {
  const channel = new BroadcastChannel(CODE_CHANNEL);
  channel.addEventListener('message', ({ data: { url, card, isEdited } }: MessageEvent<CodeMessage>) => {
    const { [url]: saved, ...others } = store.value.codeEdits ?? {};
    if (!card)
      return channel.postMessage({
        url,
        card: saved === undefined ? {} : { text: saved },
      } satisfies CodeMessage);
    // A submission isn't saved, because its author can send a newer version.
    if (isEdited === undefined || url.includes('#submission/')) return;
    const text = isEdited ? card.text : undefined;
    // The other window gets the same message. Sending it this state could undo a change that it just made.
    if (text !== saved)
      store.setAndSave({
        ...store.value,
        codeEdits: text === undefined ? others : { ...others, [url]: text },
      });
  });
}
