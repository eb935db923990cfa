/** Loads a step's close-up (picture) for embedding in another site's iframe. */
import { workbenchAfter, workbenchKey } from '../../../../explain/workbenches.ts';
import type { CloseUp } from '../close-up.ts';
import { loadCloseUp, loadCloseUpOf } from '../load-close-up.ts';
import { withBusyDaySwitch } from './busy-day.tsx';

/** Loads a step's close-up. If the step has a workbench, adds a toggle that runs `workbenchProgram`. */
export async function loadEmbed(
  step: string,
  text: string,
  workbenchProgram = '',
): Promise<CloseUp | undefined> {
  const workbench = workbenchAfter(`steps/${step}.ts`);
  const [lesson, day] = await Promise.all([
    loadCloseUp(step),
    workbench && loadCloseUpOf(workbenchKey(workbench)),
  ]);
  return lesson && day
    ? withBusyDaySwitch({ closeUp: lesson, text }, { closeUp: day, text: workbenchProgram })
    : lesson;
}
