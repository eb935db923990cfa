/**
 * Opens a text in an editor: the command that `KUBE_EDITOR` or `EDITOR` names, or the terminal's own.
 * Source: k8s.io/kubectl/pkg/cmd/util/editor/editor.go.
 */

import { quote } from '../command-line/flags.ts';
import { shellQuoted } from '../command-line/shell-words.ts';
import { CommandError } from '../errors/errors.ts';
import type { Session } from '../session.ts';

export interface EditedFile {
  /** The temporary file's path, such as `/tmp/kubectl-edit-2748127301.yaml`. */
  readonly name: string;
  readonly text: string;
}

/** Resolves with what the editor saves. Throws a CommandError if there's no editor, or if it fails. */
export async function openInEditor(
  session: Session,
  content: string,
  extension: string,
): Promise<EditedFile> {
  // The real `kubectl create --edit` accepts the flag, but ignores it.
  const usesCrlf = session.flags.on('windows-line-endings') && session.command !== 'kubectl create';
  const text = usesCrlf ? content.replace(/\r?\n/g, '\r\n') : content;
  const { sim, env = {}, terminal, shell } = session.environment;
  const name = `/tmp/kubectl-edit-${sim.random('kubectl-edit').text(10, '0123456789')}${extension}`;
  const editor = env['KUBE_EDITOR'] || env['EDITOR'];
  if (editor) {
    const { stdout, stderr, exitCode, files } = await shell(
      `printf %s ${shellQuoted(text)} > ${name}; { ${editor} ${name}; } >&2 && cat ${name} && rm ${name}`,
    );
    session.stderr += stderr;
    if (files) session.files = { ...session.files, ...files };
    if (exitCode !== 0) throw new CommandError(`there was a problem with the editor ${quote(editor)}`);
    return { name, text: stdout };
  }
  if (!terminal?.edits)
    throw new CommandError(
      'kubectl edit needs an editor, so set KUBE_EDITOR to a command that changes a file, such as sed -i s/nginx:1.28/nginx:1.29/.',
    );
  const progress = { now: sim.now, streams: false, stdout: '', stderr: '', opens: { name, text } };
  const answer = await sim.load(() => terminal.pace(progress));
  return { name, text: typeof answer === 'object' && 'saved' in answer ? answer.saved : text };
}
