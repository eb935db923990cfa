/** What a shell on a node gets from the `ssh` that started it. */
import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';
import type { LinuxProcess } from './process.ts';
import type { Input, Output } from './streams.ts';

export interface SshClient {
  readonly input: Input;
  readonly output: Output;
  readonly errors: Output;
  /** The login session. The shell starts each command line from this state, and updates it afterward. */
  readonly login: Login | undefined;
  /** Runs a program that needs the client, such as `vi`. Returns undefined for the node's own programs. */
  execute(process: LinuxProcess): Promise<number> | undefined;
  /** Registers the function to call when the user presses Ctrl-C. */
  onInterrupt(interrupt: () => void): void;
}

/** What a login shell remembers from one line to the next. */
export interface Login {
  cwd: string;
  /** The exit status of the last command (`$?`). */
  status: number;
  environment: ReadonlyMap<string, string>;
  variables: ReadonlyMap<string, string>;
  /** The number of nested shells, such as from `sudo -i`. Each needs its own `exit`. */
  innerShells: number;
  /** Whether the user has logged out with `exit`. */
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
