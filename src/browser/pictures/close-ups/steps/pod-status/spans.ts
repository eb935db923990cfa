/** States on a time axis. All times are in milliseconds. */

export interface Period {
  readonly from: number;
  readonly to: number;
}

export interface Change {
  readonly at: number;
  readonly state: string;
}

export interface Span extends Period {
  readonly state: string;
}

export const msOf = ({ at }: { readonly at: number }): number => Math.round(at / 1000);

/** Converts state changes into spans that each last until the next different state, clipped to the period. */
export function spansOf(changes: readonly Change[], { from, to }: Period): Span[] {
  return changes
    .filter(({ state }, index) => state !== changes[index - 1]?.state)
    .map(({ at, state }, index, all) => ({
      state,
      from: Math.max(at, from),
      to: Math.min(all[index + 1]?.at ?? to, to),
    }))
    .filter((span) => span.from < span.to);
}
