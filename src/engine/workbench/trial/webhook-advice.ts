/** What to do with a pasted webhook configuration, whichever file it's in. */
export const webhookAdvice = (kind: string): string =>
  `This ${kind} calls a server that doesn't run here. To see which objects it would get, copy its \`rules\` and selectors into the \`webhook\` of the Mutate workbench's program, with braces and quotes.`;
