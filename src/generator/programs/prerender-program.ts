/**
 * The entry file of the bundle that hosts a program at build time, and includes the engine. Each program gets
 * a fresh copy in its own realm (a VM context).
 */

import * as engine from '#engine';
import { yamlFilesOf } from '../../runtime/card-text.ts';
import { CellException } from '../../runtime/errors/errors.ts';
import { type CellHost, type CellHostOptions, startCellHost } from '../../runtime/host/cell-host.ts';
import { forbidGlobals } from '../../runtime/host/forbidden-globals.ts';
import { outputLimits } from '../../runtime/host/limited-output.ts';
import type { CellError, Program } from '../../runtime/protocol.ts';

export { engine };

export type ProgramOptions = Pick<CellHostOptions, 'locate' | 'post' | 'now'>;

export interface ProgramRealm {
  readonly fail: CellHost['fail'];
  /** Calls `load` to run the program, and posts its output and its whole trace. */
  run(load: () => Promise<unknown>): Promise<void>;
  /** Wraps an error in this realm's `CellException` class, so that `instanceof` recognizes it. */
  exception(error: CellError): CellException;
  /** Stops any simulation that the program left running. */
  close(): void;
}

export function startProgram(program: Program, options: ProgramOptions): ProgramRealm {
  const { host } = engine;
  host.files = yamlFilesOf(program.files);
  const cellHost = startCellHost({ ...options, host });
  Error.stackTraceLimit = 50;
  forbidGlobals();
  return {
    fail: cellHost.fail,
    async run(load) {
      await cellHost.run(load);
      // Request the events beyond the output limit, which a page would only fetch on demand.
      const rest = { from: outputLimits.events, to: Number.MAX_SAFE_INTEGER };
      await cellHost.command(0, { kind: 'trace', ...rest, untraced: true });
    },
    exception: (error) => new CellException(error),
    close() {
      host.macrotask = () => new Promise(() => {});
    },
  };
}
