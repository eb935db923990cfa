/** Reads the answer to a question that ends in `(y/N)`. */

import type { Session } from '../session.ts';
import { pollTerminal } from './pacing.ts';

export const answersYes = async (session: Session): Promise<boolean> =>
  /^ *y *(\r?\n|$)/i.test(await readLine(session));

/** Reads the answer from piped stdin, or else from the user at the terminal. */
async function readLine(session: Session): Promise<string> {
  const { stdin, terminal, echo } = session.environment;
  if (stdin !== undefined || !terminal?.types) return stdin ?? '';
  session.streams = true;
  const answer = await pollTerminal(session, true);
  const line = typeof answer === 'object' && 'typed' in answer ? answer.typed.replace('\x04', '\n') : '\n';
  if (echo) echo(line);
  else session.stdout += line;
  return line;
}
