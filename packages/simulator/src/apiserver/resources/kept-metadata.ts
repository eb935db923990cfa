import { type DeepReadonly, deepCopy, type ObjectMeta } from '../../api/object.ts';

/** Resets a metadata field to its old value. */
export function restoreField(
  metadata: ObjectMeta,
  old: DeepReadonly<ObjectMeta>,
  key: keyof ObjectMeta,
): void {
  if (old[key] === undefined) delete metadata[key];
  else Object.assign(metadata, { [key]: deepCopy(old[key]) });
}
