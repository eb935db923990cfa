/** Interleaves stdout and stderr in the order in which they were written, as a terminal does. */

import type { Session } from '../session.ts';
import type { CommandResult } from './terminal.ts';

/**
 * Adds the interleaved output to a result as `screen`, unless it's just stdout followed by stderr. `turns`
 * has the lengths of stdout and stderr after each write to stderr.
 */
export function withScreen(result: CommandResult, turns: Session['turns']): CommandResult {
  const { stdout, stderr } = result;
  let screen = '';
  let [out, error] = [0, 0];
  for (const turn of turns) {
    screen += stdout.slice(out, turn[0]) + stderr.slice(error, turn[1]);
    [out, error] = turn;
  }
  screen += stdout.slice(out) + stderr.slice(error);
  return screen === stdout + stderr ? result : { ...result, screen };
}
