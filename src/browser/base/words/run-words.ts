/** The names of the runs that a step's text is about. */

export const YOUR_NGINX = 'Your nginx';

/** @param button the label of a what-if's button, which is an instruction, such as “Cordon node-1” */
export const whatIfName = (button: string): string =>
  `What if you ${button.charAt(0).toLowerCase()}${button.slice(1)}?`;
