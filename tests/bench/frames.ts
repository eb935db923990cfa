/** Helpers for the benchmarks that time an animation's frames. */

export const FRAME_MS = 1000 / 60;

/**
 * Runs in the page. Makes animation time advance by exactly `frameMs` per frame, so that a busy computer
 * draws the same frames as an idle one.
 */
export function installFixedStepClock(frameMs: number): void {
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

/** Computes statistics from `frames`, which holds the time between consecutive frames in ms. */
export function computeFrameStats(frames: readonly number[], goalMs: number): Record<string, number> {
  const late = frames.filter((ms) => ms >= goalMs);
  return {
    PercentInTime: 100 - (100 * late.length) / frames.length,
    P95Ms: frames.toSorted((a, b) => a - b)[Math.floor(frames.length * 0.95)] ?? Number.NaN,
    // The total time over the goal. It reveals a long stall, which only counts as one late frame.
    LateMs: late.reduce((sum, ms) => sum + ms - goalMs, 0),
  };
}
