/** Where a card's code came from, which decides whether it may run automatically or use the network. */
export interface Origin {
  /**
   * - `own`: the book's text, or the reader's.
   * - `outside`: a saved text with code from a link, a handout or a file, even if the reader has edited it.
   * - `link`: a link's text, which the reader hasn't changed. It isn't saved.
   * - `submission`: a participant's text, on the projector. It's never saved, and only runs in the sandbox.
   */
  readonly kind: 'own' | 'outside' | 'link' | 'submission';
  /** Whether the text is blocked from running until the reader presses Run. */
  readonly waitsForRun: boolean;
  /**
   * Whether the code may run in a WebContainer, which has network access. Someone else's code needs the
   * reader's consent, which lasts until a reload.
   */
  readonly mayUseNetwork?: boolean;
}

export const OWN: Origin = { kind: 'own', waitsForRun: false, mayUseNetwork: true };
export const FROM_OUTSIDE: Origin = { kind: 'outside', waitsForRun: true };
export const FROM_LINK: Origin = { kind: 'link', waitsForRun: true };
export const SUBMITTED: Origin = { kind: 'submission', waitsForRun: true };

/**
 * Whether the text is a link's or a submission's. Those aren't saved, and don't count as the reader's
 * progress.
 */
export const isForeign = ({ kind }: Origin): boolean => kind === 'link' || kind === 'submission';

export const afterRun = (origin: Origin): Origin =>
  origin.waitsForRun ? { ...origin, waitsForRun: false } : origin;
