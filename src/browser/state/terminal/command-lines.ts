/**
 * Turns what was typed or pasted in the terminal into commands. The engine's shell reads the lines and runs them. This file
 * picks out the few commands that are about the terminal itself, and those that the page doesn't have.
 */
import {
  shellQuoted,
  splitShellWords,
} from '@one-pod/simulator/internal/kubectl/command-line/shell-words.ts';
import { readCommandLine } from '@one-pod/simulator/internal/userland/shell/parser.ts';
import type { ShellCommand, Word } from '@one-pod/simulator/internal/userland/shell/syntax.ts';
import {
  describeMissingProgram,
  nodePrograms,
  programs,
} from '@one-pod/simulator/internal/workstation/programs.ts';

export type TerminalCommand =
  | {
      readonly kind: 'kubectl';
      /** kubectl's arguments, or the whole line if it's a script. */
      readonly line: string;
      /** Set if the line needs a shell, such as for a pipe or a variable. */
      readonly isScript?: true;
      /** Set if the line has a here-document (`<<EOF`). */
      readonly hasDocument?: true;
    }
  | { readonly kind: 'sleep'; readonly span: string }
  | { readonly kind: 'edit'; readonly file: string; readonly hasViKeys: boolean }
  | { readonly kind: 'clear' | 'history' | 'help' }
  /**
   * An unsupported command, with a message in `words`. If `stops` is set, the lines pasted after it don't
   * run.
   */
  | { readonly kind: 'refused'; readonly words: string; readonly stops?: true };

type Simple = ShellCommand & { readonly kind: 'simple' };

export const availableCommandsHint =
  'You can use kubectl, curl and ssh here, and cat, ls, vi, watch, clear, history and sleep. You can pipe to grep, jq, head, sort, wc and other everyday commands.';

/** Programs that readers type out of habit, and that this page doesn't have. */
const missingPrograms =
  'apt apt-cache apt-get apt-mark aws az brew calicoctl cilium complete containerd ctr dig dnf docker dpkg eksctl envsubst etcd etcdctl etcdutl gcloud git helm id k9s kind kubeadm kubectx kubelet kubens man nano nc nerdctl node npm nslookup openssl ping podman python python3 scp snap su sudo tmux tree vi vim wget whoami yq yum'.split(
    ' ',
  );

const NO_SHELL_STATE = 'This terminal only keeps files and variables from one line to the next';

const NO_CD =
  "There's no cd on this page, so the terminal stopped at that line. Put the folder in the paths instead.";

const refusals: ReadonlyMap<string, string> = new Map([
  ...missingPrograms.map(
    (name) => [name, `${describeMissingProgram(name)} ${availableCommandsHint}`] as const,
  ),
  ...nodePrograms.map((name) => [name, describeMissingProgram(name)] as const),
  [
    'kustomize',
    "There's no kustomize on this page. Use kubectl kustomize FOLDER, or kubectl apply -k FOLDER.",
  ],
]);

/** The shell's own commands, except for those that are also kubectl's. */
const builtins =
  '. : [ alias command declare eval exit export let mapfile read readarray readonly source trap type unset'.split(
    ' ',
  );

/** Whether the text is a YAML or JSON manifest that was pasted without a command. */
export const isManifest = (text: string): boolean =>
  /^(\{\s*)?"?(apiVersion|kind|metadata)"?:/.test(text.replace(/^(\s*#|---).*/gm, '').trimStart());

/** Splits a text into command lines. Undefined if more has to follow, as after `<<EOF` or inside a quotation. */
export function splitCommandLines(pasted: string): string[] | undefined {
  const text = `${pasted.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n')}\n`;
  // A block from a list in a web page may be indented, together with its EOF.
  const [, indentation] = /^([ \t]*)\S/m.exec(text) ?? [];
  return splitLines(text) ?? splitLines(text.replace(new RegExp(`^${indentation}`, 'gm'), ''));
}

function splitLines(text: string): string[] | undefined {
  const lines: string[] = [];
  for (let rest = text; rest.trim() !== '';) {
    const read = readCommandLine(rest.replace(/^\s*(\$[ \t]+)?/, ''), 'bash');
    if (!read) return undefined;
    // Trim trailing whitespace, except for a space that's escaped with a backslash.
    const line = read.text.replace(/(?<!\\)\s+$|\n$/, '');
    if (line !== '') lines.push(line);
    rest = read.rest;
  }
  return lines;
}

/** Parses a command line. `host` is the node that the reader has logged in to with ssh, if any. */
export function parseTerminalCommand(line: string, host?: string): TerminalCommand {
  if (host !== undefined && !/^(clear$|history$|help$|ssh\s)/.test(line))
    return { kind: 'kubectl', line: `ssh -S login ${host} ${shellQuoted(line)};`, isScript: true };
  const command = readCommandLine(`${line}\n`, 'bash')?.command;
  const commands = simpleCommandsIn(command);
  // `cd` isn't supported. Stop here, because the following lines would use the wrong files.
  if (commands.some((each) => wordsOf(each)[0] === 'cd'))
    return { kind: 'refused', words: NO_CD, stops: true };
  return refusalOf(command, commands) ?? commandOf(line, command, commands);
}

/** Extracts the node and the original command from a line that `parseTerminalCommand` wrapped in `ssh`. */
export function unwrapSshLine(line: string): { host: string; command: string } | undefined {
  const [, host, quoted = ''] = /^ssh -S login (\S+) (.*?);?$/s.exec(line) ?? [];
  const [command] = splitShellWords(quoted) ?? [];
  return host && command ? { host, command } : undefined;
}

function refusalOf(
  command: ShellCommand | undefined,
  commands: readonly Simple[],
): TerminalCommand | undefined {
  if (command?.kind === 'function')
    return refused(`${NO_SHELL_STATE}. Define and call ${command.name} in one line.`);
  if (command?.kind === 'simple') {
    const [name = '', ...args] = wordsOf(command);
    if (/^(vim?|nano)$/.test(name))
      return args.length > 1 || args[0] === ''
        ? refused(`Type ${name} and one file name, such as ${name} web.yaml.`)
        : { kind: 'edit', file: args[0]?.replace(/^\.\//, '') ?? 'pod.yaml', hasViKeys: name !== 'nano' };
    if (name === 'set' && /^[-+][euxo]+$/.test(args[0] ?? ''))
      return refused(
        `${NO_SHELL_STATE}, so set ${args[0]} has no effect. Join commands with && to stop at an error.`,
      );
    const [first, ...others] = command.redirects;
    if (name === 'cat' && args.length === 0 && first?.operator.startsWith('>') && others.length === 0) {
      const file = textOf(first.target);
      return refused(`To write ${file}, type cat ${first.operator} ${file} <<EOF, then the text, then EOF.`);
    }
  }
  const message = commands.map((each) => refusals.get(wordsOf(each)[0] ?? '')).find(Boolean);
  return message === undefined ? undefined : refused(message);
}

function commandOf(
  line: string,
  command: ShellCommand | undefined,
  commands: readonly Simple[],
): TerminalCommand {
  const words = splitShellWords(line);
  const [name = '', ...args] = words ?? [];
  if (args.length === 0 && (name === 'clear' || name === 'history' || name === 'help')) return { kind: name };
  if (args.length === 1 && name === 'sleep') return { kind: 'sleep', span: args[0] as string };
  if (words && !line.endsWith(' ') && command?.kind === 'simple' && isForKubectlAlone(command))
    return { kind: 'kubectl', line: line.replace(/^(kubectl|k)((\s|\\\n)+|$)/, '') };
  const hasDocument = commands.some(({ redirects }) => redirects.some(({ operator }) => operator === '<<'));
  // The added semicolon makes the engine run the line in its shell, instead of as kubectl's arguments.
  return {
    kind: 'kubectl',
    line: words ? `${line};` : line,
    isScript: true,
    ...(hasDocument && { hasDocument }),
  };
}

/**
 * Whether kubectl can run the command without a shell. The word `kubectl` is optional, so an unknown first
 * word counts as a subcommand, perhaps with a typo.
 */
function isForKubectlAlone(command: Simple): boolean {
  const expands = command.words
    .flat()
    .some((part) => part.kind !== 'text' || (!part.quoted && /[*?]|^~|\{.*(,|\.\.[^.]*\})/.test(part.text)));
  if (expands || command.assignments.length > 0) return false;
  const [name = '', ...args] = wordsOf(command);
  if (name === 'wait') return args.some((word) => word.startsWith('-'));
  if (name === 'cp' || name === 'diff') return args.some((word) => /:|^(-[fk]|--)/.test(word));
  return (
    name === 'kubectl' ||
    name === 'k' ||
    !(programs.includes(name) || builtins.includes(name) || name.includes('/'))
  );
}

/** Collects all simple commands in a syntax tree, including those in loops, pipelines and `$(…)`. */
function simpleCommandsIn(node: unknown): Simple[] {
  if (typeof node !== 'object' || node === null) return [];
  const inner = Object.values(node).flatMap(simpleCommandsIn);
  return 'kind' in node && node.kind === 'simple' ? [node as Simple, ...inner] : inner;
}

/** Returns a word's literal text, or `''` if it needs expansion, as `$NAME` does. */
const textOf = (word: Word): string =>
  word.every((part) => part.kind === 'text') ? word.map(({ text }) => text).join('') : '';

const wordsOf = ({ words }: Simple): string[] => words.map(textOf);

const refused = (words: string): TerminalCommand => ({ kind: 'refused', words });
