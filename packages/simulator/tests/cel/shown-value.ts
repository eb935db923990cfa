/** Converts CEL values to the format of recorded-expressions.json. */
import { printDouble } from '../../src/cel/library/conversions.ts';
import { printDuration, printTimestamp } from '../../src/cel/library/time.ts';
import {
  CelMap,
  type CelValue,
  Duration,
  Opaque,
  Optional,
  Timestamp,
  TypeValue,
  Uint,
} from '../../src/cel/values.ts';

export function toRecordedValue(value: CelValue): unknown {
  if (typeof value === 'bigint') return String(value);
  if (typeof value === 'number') return `double(${printDouble(value)})`;
  if (value instanceof Uint) return `${value.value}u`;
  if (value instanceof Uint8Array) return `b${JSON.stringify(new TextDecoder().decode(value))}`;
  if (value instanceof Optional)
    return value.value === undefined ? 'optional.none' : { optional: toRecordedValue(value.value) };
  if (value instanceof Timestamp) return `google.protobuf.Timestamp(${printTimestamp(value)})`;
  if (value instanceof Duration) return `google.protobuf.Duration(${printDuration(value)})`;
  if (value instanceof TypeValue) return `type(${value.type.name})`;
  if (value instanceof Opaque) return `<${value.type.name}>`;
  if (Array.isArray(value)) return value.map(toRecordedValue);
  if (value instanceof CelMap && value.type.kind === 'map')
    return Object.fromEntries(
      [...value.entries.keys()].map((key) => [
        String(toRecordedValue(key)),
        toRecordedValue(value.entries.get(key) ?? null),
      ]),
    );
  return value instanceof CelMap ? `<${value.type.name}>` : value;
}
