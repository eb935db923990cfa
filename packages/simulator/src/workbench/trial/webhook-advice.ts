/** Explains that a pasted webhook configuration can't run here, and what the reader can do instead. */
export const webhookAdvice = (kind: string): string =>
  `This ${kind} calls a server that doesn't run here. To see which objects it would get, copy its \`rules\` and selectors into the \`webhook\` of the Mutate workbench's program, with braces and quotes.`;
