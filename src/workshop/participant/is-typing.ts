/** Detects whether the reader is typing. Just having the focus in a field doesn't count. */

const PAUSE_MS = 5_000;
const FIELDS = 'input, textarea, [contenteditable], .monaco-editor';

/** Listens for typing until `stop` aborts. Returns a function that says whether the reader is typing now. */
export function watchTyping(stop: AbortSignal): () => boolean {
  let typedAt = Number.NEGATIVE_INFINITY;
  const isInField = (): boolean => document.activeElement?.closest(FIELDS) != null;
  const recordTyping = (): void => void (isInField() && (typedAt = performance.now()));
  // Listen for both, because a phone's keyboard may not fire `keydown`, and Monaco doesn't fire `input`.
  for (const event of ['keydown', 'input'])
    addEventListener(event, recordTyping, { capture: true, signal: stop });
  return () => isInField() && performance.now() - typedAt < PAUSE_MS;
}
