/**
 * Interpolation and easing functions for animations. A `share` is a fraction from 0 to 1. A stop is a
 * keyframe, and a move is the transition from one stop to the next.
 */

export const clamp = (value: number, low = 0, high = 1): number => Math.min(high, Math.max(low, value));

export const mix = (from: number, to: number, share: number): number => from + (to - from) * share;

/** Returns how far `time` is between `from` and `to`, clamped to the range 0 to 1. */
export const between = (time: number, from: number, to: number): number => clamp((time - from) / (to - from));

/** An easing curve that starts and ends slowly (smoothstep). */
export const ease = (share: number): number => share * share * (3 - 2 * share);

/** An easing curve that overshoots a little before it settles. Used to scale things in. */
export const pop = (share: number): number =>
  share <= 0 ? 0 : 1 + 2.7 * (share - 1) ** 3 + 1.7 * (share - 1) ** 2;

/** Rises to 1 and falls back to 0. */
export const pulse = (share: number): number => 4 * share * (1 - share);

/** Returns the progress of the move to a stop, from 0 to 1. It's always 1 for the first stop. */
export const arrival = (time: number, stop: number): number => between(time, stop - 1, stop);

/**
 * Returns the eased progress of one part of a move. For example, `eased(share, 0, 0.6)` finishes when
 * `eased(share, 0.6, 1)` starts.
 */
export const eased = (share: number, from: number, to: number): number => ease(between(share, from, to));

/**
 * Interpolates between `values`, which has one entry per stop. The value changes between the fractions `from`
 * and `to` of each move.
 */
export function track(time: number, values: readonly number[], from = 0, to = 1): number {
  const stop = clamp(Math.floor(time), 0, values.length - 1);
  const here = values[stop] ?? 0;
  return mix(here, values[stop + 1] ?? here, eased(time - stop, from, to));
}
