/** The number of terms of the series to add up. Any further term is below floating-point precision. */
const TERMS = 18;

/** The natural logarithm of a positive whole number. Unlike `Math.log`, it gives the same result in every browser. */
export function naturalLogarithm(x: number): number {
  let [rest, halvings] = [x, 0];
  for (; rest >= 2; halvings++) rest /= 2;
  // ln(rest) = 2 (z + z³/3 + z⁵/5 + …), added up from the smallest term.
  const z = (rest - 1) / (rest + 1);
  let sum = 0;
  for (let odd = 2 * TERMS - 1; odd > 0; odd -= 2) sum = 1 / odd + z * z * sum;
  return halvings * Math.LN2 + 2 * z * sum;
}
