import { workbenchOf } from '../../../explain/workbenches.ts';
import { loadCloseUp } from '../../pictures/close-ups/load-close-up.ts';
import type { Places } from '../../pictures/close-ups/settings.ts';
import type { CellSource } from './source.ts';

/** Where a step's controls write their values, even if its picture hasn't loaded yet. */
export const loadPlaces = async ({ key }: CellSource): Promise<Places | undefined> =>
  (await loadCloseUp(workbenchOf(key)?.step ?? /^steps\/(.+)\.ts$/.exec(key)?.[1]))?.settings;
