/** Whether the reader is typing. A cursor that only rests in a field doesn't count. */

const PAUSE_MS = 5_000;
const FIELDS = 'input, textarea, [contenteditable], .monaco-editor';

/** Starts to listen, and returns a function that gives the answer. */
export function watchTyping(stop: AbortSignal): () => boolean {
  let typedAt = Number.NEGATIVE_INFINITY;
  const isInField = (): boolean => document.activeElement?.closest(FIELDS) != null;
  const note = (): void => void (isInField() && (typedAt = performance.now()));
  // A phone's keyboard may send no keys, and Monaco sends no input events.
  for (const event of ['keydown', 'input']) addEventListener(event, note, { capture: true, signal: stop });
  return () => isInField() && performance.now() - typedAt < PAUSE_MS;
}
