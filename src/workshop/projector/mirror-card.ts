/** Mirrors a slide's code between the presenter and the projector, so that it can be edited in either. */
import { batch, computed } from '@preact/signals';
import { SUBMITTED } from '../../browser/state/saved-work/origin.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { CODE_CHANNEL, type CodeMessage } from './frame-messages.ts';
import { mirrorScroll } from './mirror-scroll.ts';

interface CardSnapshot {
  readonly text: string;
  readonly tab: string | undefined;
  readonly isUnfolded: boolean;
  readonly waitsForRun: boolean;
}

/**
 * Syncs a card with the iframes that have the same URL. Call this once the card shows the slide's program
 * instead of the instructor's saved draft.
 */
export function mirrorCard(cell: Cell): void {
  const [channel, url] = [new BroadcastChannel(CODE_CHANNEL), location.href];
  const readSnapshot = (): CardSnapshot => ({
    text: cell.text.value,
    tab: cell.tabs.open.value,
    isUnfolded: cell.tabs.isUnfolded.value,
    waitsForRun: cell.origin.value.waitsForRun,
  });
  const program = cell.text.peek();
  // Until the slide's window has answered, sharing this frame's text would overwrite a saved edit.
  let hasAnswer = false;
  const share = (): void => {
    const card = readSnapshot();
    if (hasAnswer) channel.postMessage({ url, card, isEdited: card.text !== program } satisfies CodeMessage);
  };
  const snapshotJson = computed(() => JSON.stringify(readSnapshot()));
  let sharedJson = snapshotJson.peek();
  snapshotJson.subscribe((json) => {
    if (json !== sharedJson) share();
    sharedJson = json;
  });
  channel.addEventListener('message', ({ data }: MessageEvent<CodeMessage>) => {
    if (data.url !== url) return;
    if (!data.card) return share();
    hasAnswer = true;
    batch(() => {
      applySnapshot(cell, { ...readSnapshot(), ...data.card });
      // Don't echo the snapshot, which could overwrite the other frame's next keystroke.
      sharedJson = snapshotJson.peek();
    });
  });
  channel.postMessage({ url } satisfies CodeMessage);
  mirrorScroll(document.getElementById(cell.source.key) as HTMLElement);
}

function applySnapshot(cell: Cell, { text, tab, isUnfolded, waitsForRun }: CardSnapshot): void {
  if (text !== cell.text.peek() || waitsForRun !== cell.origin.peek().waitsForRun) {
    cell.draft.show(text, { ...SUBMITTED, waitsForRun });
  }
  cell.tabs.pick(tab);
  cell.tabs.unfold(isUnfolded);
}
