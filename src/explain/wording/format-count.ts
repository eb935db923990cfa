const numbers = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** Formats a count, spelling out numbers below ten: "one node", "three nodes", "12 nodes". */
export const spellCount = (count: number, thing: string): string =>
  `${numbers[count] ?? count} ${thing}${count === 1 ? '' : 's'}`;

/** Formats a count in digits: "1 node", "3 nodes". */
export const formatCount = (count: number, thing: string): string =>
  `${count} ${thing}${count === 1 ? '' : 's'}`;
