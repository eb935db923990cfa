/**
 * Whether two objects are equal, treating an empty list like a missing one.
 * Source: apimachinery pkg/api/equality `Semantic.DeepEqual`.
 */
import { deepEqual } from './object.ts';

export const semanticEqual = (a: unknown, b: unknown): boolean => deepEqual(normalize(a), normalize(b));

function normalize(value: unknown): unknown {
  if (Array.isArray(value)) return value.length === 0 ? undefined : value.map(normalize);
  if (typeof value !== 'object' || value === null) return value ?? undefined;
  const entries = Object.entries(value).map(([key, item]) => [key, normalize(item)] as const);
  return Object.fromEntries(entries.filter(([, item]) => item !== undefined));
}
