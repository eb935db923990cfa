/** The names of the runs that a step's text is about. */

export const bookRunName = ({ runName = 'Your nginx' }: { readonly runName?: string }): string => runName;

/** @param button the label of a what-if's button, which is an instruction, such as “Cordon node-1” */
export const whatIfName = (button: string): string =>
  `What if you ${button.charAt(0).toLowerCase()}${button.slice(1)}?`;
