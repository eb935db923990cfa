/** Formats the diffs that appear in validation errors. Source: k8s.io/apimachinery/pkg/util/diff. */
import { unifiedDiff } from '../../api/encoding/unified-diff.ts';
import { goStruct } from '../decoding/go-struct.ts';

/** Prints both values as the Go struct with this name, and returns their diff. */
export const structDiff = (name: string, before: unknown, after: unknown): string =>
  unifiedDiff(
    JSON.stringify(goStruct(name, before), null, 1),
    JSON.stringify(goStruct(name, after), null, 1),
  );

/**
 * Returns `decoded` plus the empty lists and maps that decoding dropped from `sent`. Go's diff shows them.
 */
export function restoreEmptyCollections(decoded: unknown, sent: unknown): unknown {
  if (typeof sent !== 'object' || sent === null) return decoded;
  if (decoded === undefined) return Object.keys(sent).length === 0 ? sent : undefined;
  if (typeof decoded !== 'object' || decoded === null) return decoded;
  const [decodedFields, sentFields] = [decoded, sent] as [Record<string, unknown>, Record<string, unknown>];
  if (Array.isArray(decoded))
    return decoded.map((item, index) => restoreEmptyCollections(item, sentFields[index]));
  const entries = Object.keys({ ...decodedFields, ...sentFields }).map((key) => [
    key,
    restoreEmptyCollections(decodedFields[key], sentFields[key]),
  ]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}
