/** What the benches that time an animation's frames share. */

export const FRAME_MS = 1000 / 60;

/** Runs in the page. Each frame moves the animation on by the same time, so a busy computer draws the same frames. */
export function fixClock(frameMs: number): void {
  const request = requestAnimationFrame;
  let real = 0;
  let fixed = 0;
  window.requestAnimationFrame = (draw) =>
    request((now) => {
      if (now !== real) fixed += frameMs;
      real = now;
      draw(fixed);
    });
}

/** @param frames the time from each frame to the next, in ms */
export function frameFigures(frames: readonly number[], goalMs: number): Record<string, number> {
  const late = frames.filter((ms) => ms >= goalMs);
  return {
    PercentInTime: 100 - (100 * late.length) / frames.length,
    P95Ms: frames.toSorted((a, b) => a - b)[Math.floor(frames.length * 0.95)] ?? Number.NaN,
    // A long stall is only one late frame, but counts here with its whole length.
    LateMs: late.reduce((sum, ms) => sum + ms - goalMs, 0),
  };
}
