import type { Session } from '../session.ts';
import type { FlagSpecs, Flags } from './flags.ts';

/** A command of kubectl, such as `get` or `rollout status`. */
export interface Verb {
  readonly flags: FlagSpecs;
  readonly body: (session: Session) => Promise<void>;
}

/** A parsed command line, ready to run. */
export interface Invocation {
  /** The command's full name, such as `kubectl rollout status`. */
  readonly command: string;
  readonly flags: Flags;
  readonly body: Verb['body'];
}
