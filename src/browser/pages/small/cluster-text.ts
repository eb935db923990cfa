/** The text of "Your cluster": its tabs, and the commands that the reader has typed. */
import { YOUR_CLUSTER } from '../../../explain/course.ts';
import { type Files, fileIn, programOfText, withFile } from '../../../runtime/card-text.ts';
import { fileNameOf } from '../../widgets/cell/source.ts';

export const COMMANDS_FILE = 'commands.yaml';
export const FIRST_COMMAND = 'kubectl run nginx --image nginx';
/** Each edit runs all the commands again. */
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

/** The commands in typed or pasted lines, without a list's dash, a prompt's `$`, or lines that are comments. */
export const commandLines = (lines: string): string[] =>
  lines
    .replace(/ ?\\\r?\n\s*/g, ' ')
    .split(/[\r\n]+/)
    .map((line) => line.replace(/^\s*(?:[-$](?:\s+|$))*/, '').trim())
    .filter((line) => line && !line.startsWith('#'));

export const commandsIn = (text: string): string[] =>
  (fileIn(text, COMMANDS_FILE) ?? '')
    .split('\n')
    .flatMap((line) => (line.startsWith('- ') ? line.slice(2).trim() : []));

export const withCommands = (text: string, commands: readonly string[]): string =>
  withFile(text, COMMANDS_FILE, commands.map((line) => `- ${line}`).join('\n'));
