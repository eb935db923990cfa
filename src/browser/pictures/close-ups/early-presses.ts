/**
 * Replays the presses on controls that happened before the picture's code loaded.
 * components/step/EarlyPresses.astro records them.
 */
import type { Clock } from '../clock/clock.ts';

declare global {
  interface Document {
    /** Maps each pressed control to its value if it's a slider, or else to the pointer's x coordinate. */
    earlyPresses?: Map<HTMLElement, number> | undefined;
  }
}

export function replayEarlyPresses(clock: Clock): void {
  const presses = document.earlyPresses ?? [];
  document.earlyPresses = undefined;
  document.querySelector('.close-up')?.removeAttribute('data-loading');
  for (const [control, value] of presses) {
    const { top, bottom } = control.getBoundingClientRect();
    // Skip a control that has scrolled out of view, because its effect would surprise the reader.
    if (bottom <= 0 || top >= innerHeight) continue;
    const track = control.querySelector('.clock-track')?.getBoundingClientRect();
    if (track) clock.goTo(Math.round(((value - track.left) / track.width) * (clock.stops.peek().length - 1)));
    else if (control instanceof HTMLInputElement) {
      control.valueAsNumber = value;
      control.dispatchEvent(new Event('input', { bubbles: true }));
    } else control.click();
  }
}
