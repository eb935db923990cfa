/** Reads and writes the reader's commands, which a card's text stores in a hidden file. */
import { parseCommands } from '../../../compact/driver/command-file.ts';
import { fileIn, withFile } from '../../../runtime/card-text.ts';

export const COMMANDS_FILE = 'commands.yaml';
/** The maximum number of commands. It's limited because each edit runs all of them again. */
export const COMMANDS_MAX = 100;

/**
 * Splits typed or pasted text into commands. Joins continued lines, strips a leading `-` or `$`, and drops
 * comment lines.
 */
export const parseCommandLines = (lines: string): string[] =>
  lines
    .replace(/ ?\\\r?\n\s*/g, ' ')
    .split(/[\r\n]+/)
    .map((line) => line.replace(/^\s*(?:[-$](?:\s+|$))*/, '').trim())
    .filter((line) => line && !line.startsWith('#'));

export const commandsIn = (text: string, file = COMMANDS_FILE): string[] =>
  parseCommands(fileIn(text, file) ?? '').map(({ command }) => command);

export const withCommands = (text: string, commands: readonly string[], file = COMMANDS_FILE): string =>
  withFile(text, file, commands.map((line) => `- ${line}`).join('\n'));
