/** Loads a close-up with its original program, controls and goal, for sites that embed a version 1 URL. */
import type { CloseUp } from '../close-up.ts';

const closeUps = import.meta.glob<CloseUp>('../version-1/*.tsx', { import: 'closeUp' });

export const loadVersion1 = async (step: string | undefined): Promise<CloseUp | undefined> =>
  closeUps[`../version-1/${step}.tsx`]?.();
