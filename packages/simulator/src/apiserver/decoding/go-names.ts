/**
 * Formats a value with Go's capitalized field names, as error messages show it. For the core group, where
 * many names differ in other ways, use go-struct.ts.
 */
import '../../api/go-types/other-tables.ts';
import { zeroOf } from '../../api/go-json/go-printer.ts';
import { type GoType, goType } from '../../api/go-types/go-types.ts';

/** Returns a copy of the value with Go's field names. `type` is a name such as `batch.SuccessPolicy`. */
export const withGoNames = (type: string, value: unknown): unknown =>
  value === undefined ? null : renameFields(goType(type), value);

function renameFields(type: GoType, value: unknown): unknown {
  if (type.kind === 'list' && value) return (value as unknown[]).map((item) => renameFields(type.item, item));
  if (type.kind !== 'struct') return value ?? zeroOf(type);
  const fields = (value ?? {}) as Readonly<Record<string, unknown>>;
  return Object.fromEntries(
    [...type.fields.values()].map(({ name, type: fieldType, pointer }) => [
      name === 'cel' ? 'CEL' : name.charAt(0).toUpperCase() + name.slice(1),
      pointer && fields[name] === undefined ? null : renameFields(fieldType, fields[name]),
    ]),
  );
}
