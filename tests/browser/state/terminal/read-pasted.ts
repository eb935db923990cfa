import {
  parseTerminalCommand,
  splitCommandLines,
  type TerminalCommand,
} from '../../../../src/browser/state/terminal/command-lines.ts';

/** Parses pasted text into commands, as the terminal does. Returns undefined if the text is incomplete. */
export function readPasted(text: string): TerminalCommand[] | undefined {
  const typed = splitCommandLines(text)?.map((line) => parseTerminalCommand(line));
  const last = typed?.findIndex((each) => each.kind === 'refused' && each.stops) ?? -1;
  return last < 0 ? typed : typed?.slice(0, last + 1);
}
