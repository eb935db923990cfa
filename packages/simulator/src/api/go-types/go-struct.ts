import { type GoField, type GoType, goType } from './go-types.ts';

/**
 * Describes a Go struct that isn't in the generated tables, with only the details that `decodeAs` reads.
 * @param types each field's type, or its name for `goType`
 * @param pointers the fields that stay in the decoded object even if they're empty
 */
export function goStruct(
  name: string,
  types: Readonly<Record<string, GoType | string>>,
  pointers: readonly string[] = [],
): GoType {
  const fields = new Map<string, GoField>();
  for (const [key, given] of Object.entries(types)) {
    const type = typeof given === 'string' ? goType(given) : given;
    const field: Partial<GoField> = { name: key, type, embedded: [], pointer: pointers.includes(key) };
    fields.set(key, field as GoField);
  }
  return { kind: 'struct', name, fields, atomic: false };
}
