/** Lazily loads the close-up (picture) of a single step or workbench. */
import type { CloseUp } from './close-up.ts';

const closeUps = import.meta.glob<CloseUp>('./{steps,workbench}/*.tsx', { import: 'closeUp' });

export const loadCloseUp = async (step: string | undefined): Promise<CloseUp | undefined> =>
  closeUps[`./steps/${step}.tsx`]?.();

/** Loads the close-up for a program's path. For example, `workbench/score.ts` loads `score.tsx`. */
export const loadCloseUpOf = async (program: string): Promise<CloseUp | undefined> =>
  closeUps[`./${program}x`]?.();
