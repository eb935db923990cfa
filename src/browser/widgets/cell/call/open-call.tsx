/**
 * Mounts the panel that inspects a call to the reader's plugin or hook. It covers the picture in a wide
 * window, and goes below the code otherwise. It stays until `playback.closeCall` is called. If it opened
 * automatically after a failure, it closes when a run succeeds or has no call to show.
 */
import { batch, computed, effect } from '@preact/signals';
import { mount } from '../../../base/dom/mount.ts';
import { narrow } from '../../../base/dom/narrow.ts';
import type { Cell } from '../cell.ts';
import { CallPanel } from './call-panel.tsx';
import { OpenedCall } from './opened-call.ts';
import type { RequestedCall } from './rounds.ts';

const openedCalls = new WeakMap<Cell, OpenedCall>();

/**
 * Opens the card's call panel, or switches an open panel to the `wanted` call.
 * @param opener the button that the reader pressed, which gets the focus back when the panel closes
 */
export function openCall(cell: Cell, wanted?: RequestedCall, opener?: HTMLElement): void {
  const card = opener?.closest('one-pod-cell') ?? document.getElementById(cell.source.key);
  if (!card || card.hasAttribute('data-projected') || (!opener && lastRunSucceeded(cell))) return;
  const existing = openedCalls.get(cell);
  const opened = existing ?? new OpenedCall(cell);
  batch(() => {
    opened.wasOpenedByReader ||= opener !== undefined;
    opened.wanted.value = wanted;
    opened.day.value = undefined;
    opened.opener.value = opener;
  });
  if (!existing) mountPanel(cell, card, opened);
}

function mountPanel(cell: Cell, card: Element, opened: OpenedCall): void {
  const { playback } = cell;
  const close = (): void => {
    const opener = opened.opener.peek();
    playback.closeCall();
    (opener?.isConnected ? opener : card.querySelector<HTMLElement>('.run'))?.focus();
  };
  let unmount: (() => void) | undefined;
  const place = (): void => {
    const column = narrow.matches ? null : columnOf(cell, card);
    unmount?.();
    unmount = mount(
      <CallPanel cell={cell} card={card} opened={opened} isBeside={!!column} close={close} />,
      (host) => {
        host.className = 'call-place';
        if (column) column.append(host);
        else (card.querySelector('.beside') ?? card).append(host);
      },
    );
  };
  openedCalls.set(cell, opened);
  const stopFollowing = opened.startUpdating();
  const stopMarking = effect(() => playback.markOpen(opened.shown.value?.call));
  // An endless loop, for example, leaves no calls, because its sandbox is terminated.
  const isEmpty = (): boolean => opened.shown.value !== undefined && !opened.shown.value.call;
  const stopWatching = computed(() => lastRunSucceeded(cell) || isEmpty()).subscribe((shouldClose) => {
    if (!shouldClose || opened.wasOpenedByReader) return;
    if (document.activeElement?.closest('.opened-call')) close();
    else playback.closeCall();
  });
  place();
  narrow.addEventListener('change', place);
  const unsubscribe = playback.showsCall.subscribe((isShown) => {
    if (isShown) return;
    unsubscribe();
    stopFollowing();
    stopMarking();
    stopWatching();
    unmount?.();
    narrow.removeEventListener('change', place);
    openedCalls.delete(cell);
  });
}

/** Whether the card's last run got to its end without an error. */
function lastRunSucceeded({ state, playback }: Cell): boolean {
  const [result, called] = [state.result.value, playback.calledRun.value];
  return !!result && !called?.isCutShort && !result.outputs.some(({ kind }) => kind === 'error');
}

const columnOf = ({ kind }: Cell, card: Element): Element | null =>
  card.closest('.workbench') ?? (kind.callCovers ? document.querySelector(kind.callCovers) : null);
