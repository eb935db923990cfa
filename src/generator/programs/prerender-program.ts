/**
 * The entry file of the bundle that hosts programs at build time, and includes the engine. It's evaluated
 * once in each realm (a VM context), and that realm's programs take turns.
 */

import * as engine from '#engine';
import { yamlFilesOf } from '../../runtime/card-text.ts';
import { CellException } from '../../runtime/errors/errors.ts';
import { type CellHost, type CellHostOptions, startCellHost } from '../../runtime/host/cell-host.ts';
import { forbidGlobals } from '../../runtime/host/forbidden-globals.ts';
import { outputLimits } from '../../runtime/host/limited-output.ts';
import type { CellError, Program } from '../../runtime/protocol.ts';
import { snapshot } from '../../runtime/sandbox/snapshot.ts';

export { engine };

export type ProgramOptions = Pick<CellHostOptions, 'locate' | 'post' | 'now'>;

export interface HostedProgram {
  readonly fail: CellHost['fail'];
  /** Calls `load` to run the program, and posts its output and its whole trace. */
  run(load: () => Promise<unknown>): Promise<void>;
  /** Wraps an error in this realm's `CellException` class, so that `instanceof` recognizes it. */
  exception(error: CellError): CellException;
  /**
   * Undoes the program's changes to the realm, as the sandbox does between edits. Returns false if the realm
   * can't be reused, such as when the program left a simulation running.
   */
  reset(): Promise<boolean>;
}

Error.stackTraceLimit = 50;
forbidGlobals();
const initialState = snapshot([globalThis, ...Object.values(engine)]);

export function startProgram(program: Program, options: ProgramOptions): HostedProgram {
  const { host } = engine;
  host.files = yamlFilesOf(program.files);
  const cellHost = startCellHost({ ...options, host });
  return {
    fail: cellHost.fail,
    async run(load) {
      await cellHost.run(load);
      // Request the events beyond the output limit, which a page would only fetch on demand.
      const rest = { from: outputLimits.events, to: Number.MAX_SAFE_INTEGER };
      await cellHost.command(0, { kind: 'trace', ...rest, untraced: true });
    },
    exception: (error) => new CellException(error),
    async reset() {
      if ((await cellHost.release()) && initialState.restore()) return true;
      // Suspend any running simulation at its next step.
      host.macrotask = () => new Promise(() => {});
      return false;
    },
  };
}
