/**
 * Splits an Accept header into media types with their parameters, most preferred first.
 * Source: github.com/munnerz/goautoneg `ParseAccept`.
 */
export const acceptClauses = (accept = ''): readonly (readonly string[])[] =>
  accept
    .split(',')
    .map((clause) => clause.split(';').map((part) => part.trim()))
    .sort((a, b) => qualityOf(b) - qualityOf(a));

const qualityOf = (clause: readonly string[]): number =>
  Number.parseFloat(clause.find((part) => part.startsWith('q='))?.slice(2) ?? '1') || 0;
