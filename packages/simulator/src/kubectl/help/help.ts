/** Builds kubectl's help: one line for each command and flag, and a link to the official reference. */
import { type CommandHelp, commandGroups } from './commands.ts';
import { type FlagHelp, loadFlagHelp, type ModuleLoader } from './flag-help.ts';

const REFERENCE = 'https://kubernetes.io/docs/reference/kubectl/generated';
/** The maximum width of the name column. A longer name overflows without widening the column. */
const COLUMN_MAX = 36;

const commands: ReadonlyMap<string, CommandHelp> = new Map([
  ['', { note: 'kubectl sends requests to the API server of a Kubernetes cluster' }],
  ['options', { note: 'List the flags that work with every command' }],
  ...Object.values(commandGroups).flatMap((group) => Object.entries(group)),
]);

/** The commands that kubectl's own help lists, in that order. */
export const topCommands: readonly string[] = Object.values(commandGroups)
  .flatMap((group) => Object.keys(group))
  .filter((name) => !name.includes(' '));

export const isCommand = (name: string): boolean => name !== '' && commands.has(name);

const noteOf = (command: string): string => commands.get(command)?.note ?? '';

/** The commands right below this one, in alphabetical order. `''` is kubectl itself. */
export function subcommands(command: string): { name: string; note: string }[] {
  const prefix = command && `${command} `;
  return (command ? [...commands.keys()] : topCommands)
    .filter((name) => name.startsWith(prefix) && !name.includes(' ', prefix.length))
    .sort()
    .map((name) => ({ name: name.slice(prefix.length), note: noteOf(name) }));
}

/** Returns the help for the longest command that `words` starts with, or kubectl's top-level help. */
export async function buildHelp(words: readonly string[], sim: ModuleLoader): Promise<string> {
  const command = words.map((_, index) => words.slice(0, index + 1).join(' ')).findLast(isCommand) ?? '';
  const children = subcommands(command);
  const commandRows = children.map(({ name, note }): Row => [name, note]);
  const usage = commands.get(command)?.usage ?? (children.length > 0 ? 'COMMAND' : '');
  const paragraphs = [
    `${noteOf(command)}.`,
    `Usage:\n  ${['kubectl', command, usage].filter(Boolean).join(' ')}`,
    ...(command ? [section('Commands', commandRows)] : groupSections()),
    section('Flags, with their defaults', (await loadFlagHelp(command, sim)).map(flagRow)),
    children.length > 0 && `For a command's flags, run "${`kubectl ${command}`.trim()} COMMAND --help".`,
    command !== 'options' && 'For the flags that work with every command, run "kubectl options".',
    `Reference: ${referenceOf(command)}`,
  ];
  return `${paragraphs.filter(Boolean).join('\n\n')}\n`;
}

type Row = readonly [name: string, note: string];

const flagRow = ({ long, short, initial, note }: FlagHelp): Row => [
  `${short ? `${short},` : '   '} ${long}=${initial}`,
  note,
];

const groupSections = (): string[] =>
  Object.entries(commandGroups).map(([title, group]) =>
    section(
      title,
      topCommands.filter((name) => name in group).map((name) => [name, noteOf(name)]),
    ),
  );

function section(title: string, rows: readonly Row[]): string {
  if (rows.length === 0) return '';
  const width = Math.max(...rows.map(([name]) => (name.length > COLUMN_MAX ? 0 : name.length)));
  return [`${title}:`, ...rows.map(([name, note]) => `  ${name.padEnd(width)}  ${note}`)].join('\n');
}

/**
 * Returns the URL of a command's page in the official reference, such as
 * `…/kubectl_create/kubectl_create_secret_tls/`.
 */
function referenceOf(command: string): string {
  if (!command) return `${REFERENCE}/kubectl/`;
  const [top, ...rest] = command.split(' ');
  return `${REFERENCE}/kubectl_${top}/${rest.length > 0 ? `kubectl_${[top, ...rest].join('_')}/` : ''}`;
}
