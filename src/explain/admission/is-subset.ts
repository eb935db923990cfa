import { isJsonObject } from '@one-pod/simulator/api/object.ts';

/** Whether `whole` has all of the fields and list items in `part`, at every depth. It may have more. */
export function isSubset(part: unknown, whole: unknown): boolean {
  if (Array.isArray(part))
    return Array.isArray(whole) && part.every((item) => whole.some((other) => isSubset(item, other)));
  if (!isJsonObject(part)) return part === whole;
  return isJsonObject(whole) && Object.entries(part).every(([key, value]) => isSubset(value, whole[key]));
}
