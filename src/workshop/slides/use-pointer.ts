/** Pointer helpers for the controls of a slide's picture, which only appear while the pointer is in use. */
import { useEffect, useState } from 'preact/hooks';

const REST_MS = 4_000;

/** Returns whether the pointer has moved or been pressed in the last few seconds. */
export function useMovingPointer(isEnabled: boolean): boolean {
  const [isMoving, setMoving] = useState(false);
  useEffect(() => {
    if (!isEnabled) return;
    const listening = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const move = (): void => {
      setMoving(true);
      clearTimeout(timer);
      timer = setTimeout(() => setMoving(false), REST_MS);
    };
    for (const type of ['pointermove', 'pointerdown']) addEventListener(type, move, listening);
    return () => {
      listening.abort();
      clearTimeout(timer);
    };
  }, [isEnabled]);
  return isMoving;
}

/**
 * Removes the focus from a control after a mouse click, so that it doesn't capture the clicker's keys. For
 * example, Page Down would move a focused slider.
 */
export function blurAfterClick({ detail }: MouseEvent): void {
  if (detail > 0 && document.activeElement instanceof HTMLElement) document.activeElement.blur();
}
