/** A picture's controls only appear while someone uses the pointer. */
import { useEffect, useState } from 'preact/hooks';

const REST_MS = 4_000;

/** True from a move of the pointer until it has rested for a few seconds. */
export function useMovingPointer(isWanted: boolean): boolean {
  const [isMoving, setMoving] = useState(false);
  useEffect(() => {
    if (!isWanted) return;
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
  }, [isWanted]);
  return isMoving;
}

/** A control that kept the focus after a click would take the clicker's keys. Page Down moves a slider, for example. */
export function returnKeys({ detail }: MouseEvent): void {
  if (detail > 0 && document.activeElement instanceof HTMLElement) document.activeElement.blur();
}
