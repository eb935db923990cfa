/** Adds notes that the real kubectl doesn't print to the end of a command's output. */
import { findPastedInCommand } from '../../api/encoding/pasted-characters.ts';
import type { CommandResult } from './terminal.ts';

export function withNotes<Result extends CommandResult>(result: Result, notes: readonly string[]): Result {
  const text = notes.map((note) => `${note}\n`).join('');
  return { ...result, stderr: result.stderr + text, ...(result.screen && { screen: result.screen + text }) };
}

/** Names a pasted character in the line, such as the en dash in `–n`. */
export function withPastedNote(result: CommandResult, line: string): CommandResult {
  // If the command has worked, its quoted text is probably prose.
  const pasted = findPastedInCommand(result.exitCode ? line : line.replace(/"[^"]*"|'[^']*'/g, ''));
  const note = `Note: this command has ${pasted?.description}`;
  // In a shell's line, kubectl may have printed the note already.
  return pasted && !result.stderr.includes(note) ? withNotes(result, [note]) : result;
}
