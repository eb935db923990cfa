/** Repeats the presses that came before the picture's code. components/EarlyPresses.astro collects them. */
import type { Clock } from '../clock/clock.ts';

declare global {
  interface Document {
    /** Each control, with a slider's value or the pointer's x. */
    earlyPresses?: Map<HTMLElement, number> | undefined;
  }
}

export function repeatEarlyPresses(clock: Clock): void {
  const presses = document.earlyPresses ?? [];
  document.earlyPresses = undefined;
  document.querySelector('.close-up')?.removeAttribute('data-loading');
  for (const [control, value] of presses) {
    const { top, bottom } = control.getBoundingClientRect();
    // The reader has read on, so the press would only surprise them.
    if (bottom <= 0 || top >= innerHeight) continue;
    const track = control.querySelector('.clock-track')?.getBoundingClientRect();
    if (track) clock.goTo(Math.round(((value - track.left) / track.width) * (clock.stops.peek().length - 1)));
    else if (control instanceof HTMLInputElement) {
      control.valueAsNumber = value;
      control.dispatchEvent(new Event('input', { bubbles: true }));
    } else control.click();
  }
}
