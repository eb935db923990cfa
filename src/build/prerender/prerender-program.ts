/**
 * Bundled with the engine, this is all that a program finds in its realm when the book is built. Each program gets a
 * fresh copy of it, with globals of its own.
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
  /** Imports the program, shows what it does, and posts its whole trace. */
  run(load: () => Promise<unknown>): Promise<void>;
  /** An error that already says what to do, as this realm knows it. */
  exception(error: CellError): CellException;
  /** Keeps what the program has left behind from going on. */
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
      // What a page would have to ask for.
      const rest = { from: outputLimits.events, to: Number.MAX_SAFE_INTEGER };
      await cellHost.command(0, { kind: 'trace', ...rest, untraced: true });
    },
    exception: (error) => new CellException(error),
    close() {
      host.macrotask = () => new Promise(() => {});
    },
  };
}
