/** The arithmetic of moving pictures. A share runs from 0 to 1. */

export const clamp = (value: number, low = 0, high = 1): number => Math.min(high, Math.max(low, value));

export const mix = (from: number, to: number, share: number): number => from + (to - from) * share;

/** How far `time` has come between `from` and `to`, as a share. */
export const between = (time: number, from: number, to: number): number => clamp((time - from) / (to - from));

/** Starts and ends slowly. */
export const ease = (share: number): number => share * share * (3 - 2 * share);

/** Overshoots a little before it settles, for something that appears. */
export const pop = (share: number): number =>
  share <= 0 ? 0 : 1 + 2.7 * (share - 1) ** 3 + 1.7 * (share - 1) ** 2;

/** Rises to 1 and falls back to 0. */
export const pulse = (share: number): number => 4 * share * (1 - share);

/** How far the move to a stop has come. The first stop needs no move. */
export const arrival = (time: number, stop: number): number => between(time, stop - 1, stop);

/** One part of a move, eased. `eased(share, 0, 0.6)` and `eased(share, 0.6, 1)` happen one after the other. */
export const eased = (share: number, from: number, to: number): number => ease(between(share, from, to));

/** The value at this time, from one value for each stop. It changes during the part of each move that's given. */
export function track(time: number, values: readonly number[], from = 0, to = 1): number {
  const stop = clamp(Math.floor(time), 0, values.length - 1);
  const here = values[stop] ?? 0;
  return mix(here, values[stop + 1] ?? here, eased(time - stop, from, to));
}
