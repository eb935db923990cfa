/** Display names for a step's runs: the book's original run, and its "What if" variations. */

export const bookRunName = ({ runName = 'Your nginx' }: { readonly runName?: string }): string => runName;

/** Turns a button's label into a question: "Cordon node-1" becomes "What if you cordon node-1?". */
export const whatIfName = (button: string): string =>
  `What if you ${button.charAt(0).toLowerCase()}${button.slice(1)}?`;
