/** The kubectl commands that can't work in a browser, each with the message to print instead. */
const commands: ReadonlyMap<string, string> = new Map([
  [
    'completion',
    'kubectl completion prints a script for your own shell, but at this prompt, Tab works without one.',
  ],
  ['plugin', 'kubectl plugin looks for programs on your own machine, and this page has none.'],
]);

export const describeUnsupportedCommand = (command: string): string | undefined => commands.get(command);
