/**
 * Reads and writes the single text in which the "Your cluster" page stores its tabs and the reader's
 * commands.
 */
import { YOUR_CLUSTER } from '../../../explain/course.ts';
import { type Files, fileIn, programOfText, withFile } from '../../../runtime/card-text.ts';
import { fileNameOf } from '../../widgets/cell/source.ts';

export const COMMANDS_FILE = 'commands.yaml';
export const FIRST_COMMAND = 'kubectl run nginx --image nginx';
/** The maximum number of commands. It's limited because each edit runs all of them again. */
export const COMMANDS_MAX = 100;

const FIRST_TAB = fileNameOf(YOUR_CLUSTER.firstFile);

export function tabsIn(text: string): Files {
  const { [COMMANDS_FILE]: _, ...tabs } = programOfText(text, FIRST_TAB).files;
  return tabs;
}

export const withTabs = (text: string, tabs: Files): string =>
  Object.entries(tabs).reduce(
    (all, [name, content]) => withFile(all, name === FIRST_TAB ? undefined : name, content),
    text,
  );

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
  (fileIn(text, file) ?? '')
    .split('\n')
    .flatMap((line) => (line.startsWith('- ') ? line.slice(2).trim() : []));

export const withCommands = (text: string, commands: readonly string[], file = COMMANDS_FILE): string =>
  withFile(text, file, commands.map((line) => `- ${line}`).join('\n'));
