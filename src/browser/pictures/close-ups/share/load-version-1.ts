/** Loads a close-up with the program, controls and goal that version 1 embeds have. */
import type { CloseUp } from '../close-up.ts';

const closeUps = import.meta.glob<CloseUp>('../version-1/*.tsx', { import: 'closeUp' });

export const loadVersion1 = async (step: string | undefined): Promise<CloseUp | undefined> =>
  closeUps[`../version-1/${step}.tsx`]?.();
