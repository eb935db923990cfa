/** A problem that the user can fix. The command prints the message and exits with code 1. */
export class UserError extends Error {}

/** A mistake on the command line. The command also points to `--help`, and exits with code 2. */
export class UsageError extends UserError {}
