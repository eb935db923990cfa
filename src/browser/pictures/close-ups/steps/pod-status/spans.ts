/** Turns a list of state changes into spans for a timeline. All times are in milliseconds. */

export interface Period {
  readonly from: number;
  readonly to: number;
}

export interface StateChange {
  readonly at: number;
  readonly state: string;
}

export interface StateSpan extends Period {
  readonly state: string;
}

export const msOf = ({ at }: { readonly at: number }): number => Math.round(at / 1000);

/** Converts state changes into spans that each last until the next different state, clipped to the period. */
export function spansOf(changes: readonly StateChange[], { from, to }: Period): StateSpan[] {
  return changes
    .filter(({ state }, index) => state !== changes[index - 1]?.state)
    .map(({ at, state }, index, all) => ({
      state,
      from: Math.max(at, from),
      to: Math.min(all[index + 1]?.at ?? to, to),
    }))
    .filter((span) => span.from < span.to);
}
