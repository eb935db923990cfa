/** `vi FILE` on a node opens the file in the terminal's editor. */

import { ownValue } from '../api/own-value.ts';
import type { CommandOptions } from '../kubectl/terminal/terminal.ts';
import { errnoOf } from '../linux/errno.ts';
import type { LinuxProcess } from '../linux/process.ts';

/**
 * Lets the reader edit a file, and saves it. Without a terminal, as in a replay, the new text comes from
 * `files`, under a key such as `node-1:/etc/hosts`.
 */
export async function vi(
  process: LinuxProcess,
  { terminal, files }: Pick<CommandOptions, 'terminal' | 'files'>,
): Promise<number> {
  const { name: editor, sim, user } = process;
  const [file, ...more] = process.argv.slice(1).filter((word) => !/^[-+]/.test(word));
  if (!file || more.length > 0)
    return process.fail(`Type ${editor} and one file name, such as ${editor} /etc/hosts.`);
  const path = process.path(file);
  const name = `${process.group.hostname}:${path}`;
  let text = '';
  const readError = errnoOf(() => {
    text = process.files.read(path, user);
  });
  if (readError && readError.code !== 'ENOENT')
    return process.fail(`${editor}: ${file}: ${readError.message}`);

  let saved = ownValue(files, name);
  if (terminal?.edits) {
    const progress = { now: sim.now, streams: false, stdout: '', stderr: '', opens: { name, text } };
    const answer = await sim.load(() => terminal.pace(progress));
    saved = typeof answer === 'object' && 'saved' in answer ? answer.saved : text;
  }
  if (saved === undefined)
    return process.fail(`${editor} needs a terminal. In a program, use sed -i or cat > ${file}.`);
  const written = saved;
  const writeError = written === text ? undefined : errnoOf(() => process.files.write(path, user, written));
  // Print the unsaved text, because the editor has already closed and the text would be lost.
  if (writeError)
    return process.fail(`${editor}: can't write ${file}: ${writeError.message}. Your text was:\n${written}`);
  return 0;
}
