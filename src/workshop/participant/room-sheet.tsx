/** The dialog over the page, for a question or the end. It opens once for each row, unless the reader is typing. */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { RenderableProps, VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Seat } from '../protocol/room.ts';
import { watchTyping } from './is-typing.ts';

/** The row whose dialog the reader has closed in this tab, so that their next page doesn't open it again. */
const CLOSED = 'one-pod.class-closed';

export interface Sheet {
  readonly isOpen: ReadonlySignal<boolean>;
  open(): void;
  close(): void;
}

export function sheetFor(seat: ReadonlySignal<Seat | undefined>, stop: AbortSignal): Sheet {
  const isOpen = signal(false);
  const isTyping = watchTyping(stop);
  const row = computed(() => JSON.stringify(seat.value?.moment ?? null));
  const dispose = effect(() => {
    const wasClosed = closedRow() === row.value;
    const kind = seat.peek()?.moment.kind;
    if (kind && !wasClosed) saveClosedRow('');
    // The projector's view hides the dialog, which would still block the page.
    const isBusy = isTyping() || document.documentElement.hasAttribute('data-projector');
    isOpen.value = (kind === 'question' || kind === 'end') && !wasClosed && !isBusy;
  });
  stop.addEventListener('abort', dispose);
  return {
    isOpen,
    open: () => void (isOpen.value = true),
    close() {
      saveClosedRow(row.peek());
      isOpen.value = false;
    },
  };
}

/** Its content starts with a `SheetTitle`. */
export function RoomSheet({ onClose, children }: RenderableProps<{ onClose(): void }>): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const element = dialog.current;
    element?.showModal();
    // With the focus on a choice, a stray Enter or space would vote.
    element?.querySelector('h2')?.focus();
    return () => element?.close();
  }, []);
  return (
    <dialog
      ref={dialog}
      class="class-sheet"
      aria-labelledby="class-sheet-title"
      onCancel={onClose}
      // The page behind it has shortcuts.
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

function closedRow(): string | null {
  try {
    return sessionStorage.getItem(CLOSED);
  } catch {
    return null;
  }
}

function saveClosedRow(row: string): void {
  try {
    sessionStorage.setItem(CLOSED, row);
  } catch {
    // The next page opens the dialog again.
  }
}
