import { onDemand } from '../../../sim/on-demand.ts';

/** Loads the validation code for rarely used Pod fields on demand. */
export const rareFields = onDemand(() => import('../every-field.ts'));

/** Whether a struct has any fields set. */
export const hasAnyField = (struct: object | undefined): boolean => Object.keys(struct ?? {}).length > 0;
