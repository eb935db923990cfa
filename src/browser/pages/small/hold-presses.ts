/**
 * Queues clicks and submits on prerendered buttons and forms, and replays them once their code has loaded.
 */

interface HeldPresses {
  /** Resolves when the reader first focuses or clicks one of the controls. */
  readonly firstInteraction: Promise<unknown>;
  /** Replays the queued clicks and submits, and stops intercepting new ones. */
  release(): void;
}

export function holdPresses(parts: readonly HTMLElement[]): HeldPresses {
  const holding = new AbortController();
  const pressed = new Set<HTMLElement>();
  const listen = (type: string, listener: (event: Event) => void): void => {
    for (const part of parts) part.addEventListener(type, listener, { signal: holding.signal });
  };
  for (const part of parts)
    for (const control of part.querySelectorAll(':disabled')) control.removeAttribute('disabled');
  const hold =
    (selector: string) =>
    (event: Event): void => {
      const element = (event.target as Element).closest<HTMLElement>(selector);
      if (!element) return;
      event.preventDefault();
      pressed.add(element);
    };
  listen('click', hold('button, summary'));
  listen('submit', hold('form'));
  return {
    firstInteraction: new Promise((resolve) => {
      for (const type of ['focusin', 'click']) listen(type, resolve);
    }),
    release() {
      holding.abort();
      for (const element of pressed)
        if (element instanceof HTMLFormElement) element.requestSubmit();
        else element.click();
    },
  };
}
