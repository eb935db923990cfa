/** What a shell on a node gets from the `ssh` that started it. */
import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';
import type { LinuxProcess } from './process.ts';
import type { Input, Output } from './streams.ts';

export interface SshClient {
  readonly input: Input;
  readonly output: Output;
  readonly errors: Output;
  /** The session that the line belongs to. The shell starts in this state, and updates it when the line ends. */
  readonly login: Login | undefined;
  /** Runs a program that needs the client, such as `vi`. Returns undefined for the node's own programs. */
  execute(process: LinuxProcess): Promise<number> | undefined;
  /** Is given the function that Ctrl-C calls. */
  onInterrupt(interrupt: () => void): void;
}

/** What a login shell remembers from one line to the next. */
export interface Login {
  cwd: string;
  /** `$?` */
  status: number;
  environment: ReadonlyMap<string, string>;
  variables: ReadonlyMap<string, string>;
  /** How many shells the user has started inside it, as with `sudo -i`. Each takes an `exit`. */
  innerShells: number;
  /** The user has typed `exit`. */
  hasEnded: boolean;
}

/** The last session on each node, by the node's name. */
export const logins: PerSimulation<Map<string, Login>> = perSimulation(() => new Map());

export const ROOT_HOME = '/root';

export const newLogin = (): Login => ({
  cwd: ROOT_HOME,
  status: 0,
  environment: new Map([['HOME', ROOT_HOME]]),
  variables: new Map(),
  innerShells: 0,
  hasEnded: false,
});
