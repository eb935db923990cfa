/** Says when to start loading what a page will need later, so that the first run starts at once and works offline. */
const interactionEvents = ['pointermove', 'pointerdown', 'keydown', 'wheel', 'touchmove'] as const;

declare global {
  interface Document {
    firstInteraction?: Promise<void>;
    whileReading?: Promise<void>;
  }
}

/** Resolves after the first interaction with this page, once the browser is idle. */
export function firstInteraction(): Promise<void> {
  document.firstInteraction ??= new Promise<void>((resolve) => {
    const seen = new AbortController();
    const { signal } = seen;
    for (const eventType of interactionEvents) {
      addEventListener(
        eventType,
        (event) => {
          // Browsers also fire `pointermove` when a page appears under a resting pointer. Ignore that.
          const { type, movementX, movementY } = event as PointerEvent;
          if (type === 'pointermove' && !(movementX || movementY)) return;
          seen.abort();
          resolve();
        },
        { signal, passive: true, capture: true },
      );
    }
  }).then(idle);
  return document.firstInteraction;
}

/** A visitor who stays this long after the page has loaded is reading it. */
export const READING_AFTER_MS = 3_000;

/**
 * Resolves once someone is reading: at the first interaction, or after a few seconds without one. A reader who has asked
 * the browser to save data has to interact first.
 */
export function waitUntilReading(): Promise<void> {
  document.whileReading ??= new Promise<void>((resolve) => {
    void firstInteraction().then(resolve);
    if ((navigator as { connection?: { saveData?: boolean } }).connection?.saveData) return;
    const wait = (): void =>
      void setTimeout(() => (document.hidden ? wait() : void idle().then(resolve)), READING_AFTER_MS);
    if (document.readyState === 'complete') wait();
    else addEventListener('load', wait, { once: true });
  });
  return document.whileReading;
}

/** Resolves when the browser is idle. */
export function idle(): Promise<void> {
  return new Promise((resolve) => {
    if ('requestIdleCallback' in window) requestIdleCallback(() => resolve(), { timeout: 1_000 });
    else setTimeout(resolve, 200);
  });
}
