/**
 * Preserves quantities smaller than a thousandth. Our decoder rounds them up, as the API server does, but
 * kubectl keeps `0.5m` and prints `500u`.
 */
import { addQuantities } from '../../api/canonical-quantities.ts';
import { compareQuantities, isQuantity } from '../../api/quantities.ts';

/** Returns a copy of `decoded` in which each rounded quantity has its exact value from `original`. */
export function withFineQuantities(decoded: unknown, original: unknown): unknown {
  if (original === null || original === undefined || decoded === null) return decoded;
  const originalAt = (key: string | number): unknown => (original as Record<string, unknown>)[key];
  if (Array.isArray(decoded))
    return decoded.map((item, index) => withFineQuantities(item, originalAt(index)));
  if (typeof decoded === 'object')
    return Object.fromEntries(
      Object.entries(decoded).map(([key, value]) => [key, withFineQuantities(value, originalAt(key))]),
    );
  if (typeof decoded !== 'string' || typeof original === 'object') return decoded;
  const exact = String(original);
  const isRounded =
    decoded !== exact && isQuantity(decoded) && isQuantity(exact) && compareQuantities(decoded, exact) !== 0;
  return isRounded ? addQuantities(exact, '0') : decoded;
}
