/** String formats whose last digit is a checksum. Source: k8s.io/kube-openapi/pkg/validation/strfmt. */

const sumOf = (digits: string, term: (digit: number, index: number) => number): number =>
  [...digits].reduce((sum, digit, index) => sum + term(digit === 'X' ? 10 : Number(digit), index), 0);

export function isIsbn10(text: string): boolean {
  const digits = text.replace(/[\s-]/g, '');
  return /^\d{9}[\dX]$/.test(digits) && sumOf(digits, (digit, index) => digit * (index + 1)) % 11 === 0;
}

export function isIsbn13(text: string): boolean {
  const digits = text.replace(/[\s-]/g, '');
  return /^\d{13}$/.test(digits) && sumOf(digits, (digit, index) => digit * (index % 2 ? 3 : 1)) % 10 === 0;
}

/** The prefixes and lengths of each credit card issuer's numbers. */
const issuers: readonly (readonly [prefix: RegExp, lengths: readonly number[]])[] = [
  [/^4/, [13, 16]],
  [/^(5[1-5]|6011|65|35)/, [16]],
  [/^(3[47]|2131|1800)/, [15]],
  [/^(30[0-5]|3[68])/, [14]],
];

/** Whether a credit card number has a known issuer and a valid Luhn checksum. */
export const isCardNumber = (digits: string): boolean =>
  issuers.some(([prefix, lengths]) => prefix.test(digits) && lengths.includes(digits.length)) &&
  sumOf(digits, (digit, index) => ((digits.length - index) % 2 ? digit : digit * 2 - (digit > 4 ? 9 : 0))) %
    10 ===
    0;
