/** The errors that kubectl raises itself. error-messages.ts turns them into text for stderr. */

/** Ends the command with exit code 1, and prints the message to stderr after `error: `. */
export class CommandError extends Error {
  override readonly name: string = 'CommandError';
}

/** Ends the command and prints its help. If the error has a message, the command also fails. */
export class WrongArguments extends CommandError {}

/** Ends the command with an exit code and no message, such as after Ctrl-C. */
export class ExitError extends Error {
  readonly exitCode: number;

  constructor(exitCode: number) {
    super();
    this.exitCode = exitCode;
  }
}

/** The exit code that a shell reports for a process that Ctrl-C has ended. */
export const INTERRUPTED = 130;

/** An error in the command line, such as an unknown flag. */
export class UsageError extends CommandError {
  override readonly name = 'UsageError';
}

/** Several errors of one command, each printed in turn. */
export class AggregateCommandError extends CommandError {
  readonly errors: readonly Error[];

  constructor(errors: readonly Error[]) {
    super(errors.map((error) => error.message).join('\n'));
    this.errors = errors;
  }
}

/** An error that tells the user to see the command's help, like `cmdutil.UsageErrorf`. */
export const usageError = (command: string, message: string): UsageError =>
  new UsageError(`${message}\nSee '${command} -h' for help and examples`);

/** Combines errors into one that can be thrown. Returns undefined if there aren't any. */
export function aggregate(errors: readonly Error[]): Error | undefined {
  return errors.length > 1 ? new AggregateCommandError(errors) : errors[0];
}
