/** Where a card's text came from. Someone else's code doesn't run by itself until the reader has pressed Run. */
export type Origin =
  /** The book's text, or the reader's. */
  | { readonly kind: 'own'; readonly waitsForRun: false }
  /** A link's text, which the reader hasn't changed. It isn't saved. */
  | { readonly kind: 'link'; readonly waitsForRun: boolean }
  /** A link's text that the reader has changed, but not run. It's saved. */
  | { readonly kind: 'edited link'; readonly waitsForRun: true }
  /** A participant's text, on the projector. Even after an edit, it isn't saved, and only runs in the sandbox. */
  | { readonly kind: 'submission'; readonly waitsForRun: boolean };

export const OWN: Origin = { kind: 'own', waitsForRun: false };
export const FROM_LINK: Origin = { kind: 'link', waitsForRun: true };
export const SUBMITTED: Origin = { kind: 'submission', waitsForRun: true };

/** Someone else's text isn't saved, and doesn't count as the reader's progress. */
export const isForeign = ({ kind }: Origin): boolean => kind === 'link' || kind === 'submission';

export function afterRun(origin: Origin): Origin {
  if (!origin.waitsForRun) return origin;
  return origin.kind === 'edited link' ? OWN : { kind: origin.kind, waitsForRun: false };
}

export function afterEdit(origin: Origin): Origin {
  if (origin.kind !== 'link') return origin;
  return origin.waitsForRun ? { kind: 'edited link', waitsForRun: true } : OWN;
}
