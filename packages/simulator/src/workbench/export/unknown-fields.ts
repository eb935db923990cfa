/** Finds misspelled and misplaced fields, which the scheduler would never see. */
import { type GoType, kindType } from '../../api/go-types/go-types.ts';
import '../../api/go-types/other-tables.ts';
import { isJsonObject } from '../../api/object.ts';

const GROUPS = ['', 'apps', 'batch', 'policy', 'scheduling.k8s.io'];

/** Returns the paths of an object's unknown fields, such as `spec.containers[0].requests`. */
export const unknownFieldsOf = (object: object, kind: string): string[] =>
  GROUPS.flatMap((group) => unknownIn(object, kindType(group, kind), ''));

function unknownIn(value: unknown, type: GoType | undefined, path: string): string[] {
  if (type?.kind === 'list' && Array.isArray(value))
    return value.flatMap((item, index) => unknownIn(item, type.item, `${path}[${index}]`));
  if (type?.kind !== 'struct' || !isJsonObject(value)) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const [field, below] = [type.fields.get(key), path ? `${path}.${key}` : key];
    return field ? unknownIn(inner, field.type, below) : below;
  });
}
