import type { GoField, GoType } from './go-types.ts';

/**
 * Describes a Go struct that isn't in the generated tables, with only the details that `decodeAs` reads.
 * @param pointers the fields that stay in the decoded object even if they're empty
 */
export function goStruct(
  name: string,
  types: Readonly<Record<string, GoType>>,
  pointers: readonly string[] = [],
): GoType {
  const fields = new Map<string, GoField>();
  for (const [key, type] of Object.entries(types)) {
    const field: Partial<GoField> = { name: key, type, embedded: [], pointer: pointers.includes(key) };
    fields.set(key, field as GoField);
  }
  return { kind: 'struct', name, fields, atomic: false };
}
