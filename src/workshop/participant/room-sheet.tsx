/**
 * A participant's modal dialog for a question, a task's hints or the end of the workshop. Hints wait for a
 * click. The others open when the class gets there, unless the reader is typing.
 */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { RenderableProps, VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { storedItem } from '../../browser/base/dom/browser-storage.ts';
import type { Seat } from '../protocol/room.ts';
import { watchTyping } from './is-typing.ts';

/** The agenda row whose dialog was closed in this tab, so that the next page doesn't reopen it. */
const closedRow = storedItem('sessionStorage', 'one-pod.class-closed');

export interface RoomSheetState {
  readonly isOpen: ReadonlySignal<boolean>;
  open(): void;
  close(): void;
}

export function createSheetState(seat: ReadonlySignal<Seat | undefined>, stop: AbortSignal): RoomSheetState {
  const isOpen = signal(false);
  const isTyping = watchTyping(stop);
  // Ignore the number of hints, so that a new hint doesn't close the dialog.
  const row = computed(() =>
    JSON.stringify({ ...seat.value?.moment, hintsShown: seat.value?.hints && true }),
  );
  const dispose = effect(() => {
    const wasClosed = closedRow.read() === row.value;
    const kind = seat.peek()?.moment.kind;
    if (kind && !wasClosed) closedRow.write('');
    // Don't open in the projector view, where the dialog would be invisible but still block the page.
    const isBusy = isTyping() || document.documentElement.hasAttribute('data-projector');
    isOpen.value = (kind === 'question' || kind === 'end') && !wasClosed && !isBusy;
  });
  stop.addEventListener('abort', dispose);
  return {
    isOpen,
    open: () => void (isOpen.value = true),
    close() {
      closedRow.write(row.peek());
      isOpen.value = false;
    },
  };
}

/** Draws the modal dialog. `children` must start with a `SheetTitle`. */
export function RoomSheet({ onClose, children }: RenderableProps<{ onClose(): void }>): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const element = dialog.current;
    element?.showModal();
    // Focus the title. If a choice had the focus, a stray Enter or space would cast a vote.
    element?.querySelector('h2')?.focus();
    return () => element?.close();
  }, []);
  return (
    <dialog
      ref={dialog}
      class="class-sheet"
      aria-labelledby="class-sheet-title"
      onCancel={onClose}
      // Keep keys from triggering the shortcuts of the page behind the dialog.
      onKeyDown={(event) => event.stopPropagation()}
    >
      {children}
      <button type="button" class="plain-button" onClick={onClose}>
        Back to my page
      </button>
    </dialog>
  );
}

export const SheetTitle = ({ children }: RenderableProps<object>): VNode => (
  <h2 id="class-sheet-title" tabIndex={-1}>
    {children}
  </h2>
);
