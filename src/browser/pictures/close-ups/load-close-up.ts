/** Loads one step's or workbench's close-up, and none of the others. */
import type { CloseUp } from './close-up.ts';

const closeUps = import.meta.glob<CloseUp>('./{steps,workbench}/*.tsx', { import: 'closeUp' });

export const loadCloseUp = async (step: string | undefined): Promise<CloseUp | undefined> =>
  closeUps[`./steps/${step}.tsx`]?.();

/** The close-up that draws a step's or a workbench's program, such as `workbench/score.ts`. */
export const loadCloseUpOf = async (program: string): Promise<CloseUp | undefined> =>
  closeUps[`./${program}x`]?.();
