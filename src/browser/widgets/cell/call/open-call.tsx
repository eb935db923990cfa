/**
 * Opens a call of the reader's plugin or hook. In a wide window, it takes the picture's place. Otherwise, it goes below
 * the code. It stays until `playback.closeCall` is called. If a failure opened it, a run without errors closes it.
 */
import { batch, computed, effect } from '@preact/signals';
import { mount } from '../../../base/dom/mount.ts';
import { narrow } from '../../../base/dom/narrow.ts';
import type { Cell } from '../cell.ts';
import { isStepProgram } from '../source.ts';
import { CallPanel } from './call-panel.tsx';
import { OpenedCall } from './opened-call.ts';
import type { Wanted } from './rounds.ts';

const openedCalls = new WeakMap<Cell, OpenedCall>();

/** @param opener the button that the reader pressed. The focus moves from it to the call, and later back. */
export function openCall(cell: Cell, wanted?: Wanted, opener?: HTMLElement): void {
  const card = opener?.closest('one-pod-cell') ?? document.getElementById(cell.source.key);
  if (!card || card.hasAttribute('data-projected') || (!opener && hasRunWell(cell))) return;
  const known = openedCalls.get(cell);
  const opened = known ?? new OpenedCall(cell);
  batch(() => {
    opened.isAskedFor ||= opener !== undefined;
    opened.wanted.value = wanted;
    opened.day.value = undefined;
    opened.opener.value = opener;
  });
  if (!known) show(cell, card, opened);
}

function show(cell: Cell, card: Element, opened: OpenedCall): void {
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
  const stopFollowing = opened.follow();
  const stopMarking = effect(() => playback.markOpen(opened.shown.value?.call));
  const stopWatching = computed(() => hasRunWell(cell)).subscribe((isWell) => {
    if (!isWell || opened.isAskedFor) return;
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
function hasRunWell({ runs, playback }: Cell): boolean {
  const [result, called] = [runs.result.value, playback.calledRun.value];
  return !!result && !called?.isCutShort && !result.outputs.some(({ kind }) => kind === 'error');
}

const columnOf = ({ source }: Cell, card: Element): Element | null =>
  card.closest('.workbench') ?? (isStepProgram(source) ? document.querySelector('.close-up-place') : null);
