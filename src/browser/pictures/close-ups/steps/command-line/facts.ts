/**
 * Extracts step 1's data from the trace: the Pod that kubectl built, and which argument each of its lines
 * comes from.
 */
import { type FlagSpecs, parseFlags } from '@one-pod/simulator/internal/kubectl/command-line/flags.ts';
import { globalFlags } from '@one-pod/simulator/internal/kubectl/command-line/global-flags.ts';
import { runFlags } from '@one-pod/simulator/internal/kubectl/command-line/run-flags.ts';
import { splitShellWords } from '@one-pod/simulator/internal/kubectl/command-line/shell-words.ts';
import { linesOf, type PodLine } from '../../../../../explain/questions/lines.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { builtPod, type Command, commandsWith, subjectsOf } from '../client/commands.ts';

export interface Word {
  /** Which argument this is: `name`, or a flag's long form, such as `--image`. */
  readonly role: string;
  /** The argument as it was typed, including a flag's value. */
  readonly text: string;
  /** The paths of the Pod's fields that this argument set. */
  readonly paths: readonly string[];
  /** What the argument adds outside the Pod, such as "staging in the URL" or "a Service". */
  readonly extra?: string | undefined;
}

export interface Facts {
  readonly words: readonly Word[];
  readonly lines: readonly PodLine[];
  readonly isSent: boolean;
}

/**
 * The field paths that each argument sets. If several of the command's arguments match a field, the first
 * entry wins.
 */
const fields: Readonly<Record<string, RegExp>> = {
  '--labels': /^metadata\.labels\./,
  name: /^metadata\.(name|labels\.run)$|^spec\.containers\.[^.]+\.name$/,
  '--image': /\.image$/,
  '--annotations': /^metadata\.annotations/,
  '--namespace': /^metadata\.namespace$/,
  '--port': /\.ports\b/,
  '--env': /\.env\b/,
  '--restart': /^spec\.restartPolicy$/,
  '--image-pull-policy': /\.imagePullPolicy$/,
  '--privileged': /\.securityContext\b/,
  '--stdin': /\.(stdin|stdinOnce|tty)$/,
  '--': /\.(args|command)\b/,
};
const specs: FlagSpecs = { ...globalFlags, ...runFlags, record: { kind: 'bool' } };
const template =
  /^(kind: Pod|apiVersion: v1|(metadata|labels|spec|containers):|(resources|status): \{\}|restartPolicy: Always|dnsPolicy: ClusterFirst)$/;

const commandsOf = (run: Run): Command[] =>
  commandsWith(run, 'object.built').filter(({ events }) => builtPod(events));

/** Lists the commands that built a Pod. Omits a dry run if the same command follows without `--dry-run`. */
export const subjects = (run: Run): string[] =>
  subjectsOf(commandsOf(run)).filter(
    (subject, index, all) => !(subject.includes('--dry-run') && subject.includes(`${all[index + 1]}`)),
  );

export function read(run: Run, subject: string): Facts | undefined {
  const command = commandsOf(run).find((each) => each.subject === subject);
  const object = command && builtPod(command.events);
  if (!object) return undefined;
  const lines = linesOf([{ object, author: { name: 'template', role: 'kubectl' } }]);
  const words = parseArguments(command.line);
  const roles = new Set(words.map(({ role }) => role));
  const roleOf = ({ path, text }: PodLine): string | undefined =>
    Object.entries(fields).find(([role, field]) => roles.has(role) && field.test(path))?.[0] ??
    (template.test(text.trim()) ? undefined : '--overrides');
  const posts = ofKind(command.events, 'request.sent').flatMap(({ data }) =>
    data.method === 'POST' ? data.path : [],
  );
  // Only a client's dry run writes the namespace into the Pod.
  const namespace = posts[0]?.match(/\/namespaces\/([^/]+)/)?.[1];
  const extras: Readonly<Record<string, string | undefined>> = {
    '--namespace': namespace && `${namespace} in the URL`,
    '--expose': posts.some((path) => /\/services(?:\?|$)/.test(path)) ? 'a Service' : undefined,
  };
  return {
    words: words.map((word) => ({
      ...word,
      extra: extras[word.role],
      paths: lines.filter((line) => roleOf(line) === word.role).map(({ path }) => path),
    })),
    lines,
    isSent: posts.length > 0,
  };
}

/**
 * Splits a `kubectl run` line into the name, each flag with its value, and the container's arguments.
 * Repeated flags are joined.
 */
function parseArguments(line: string): Omit<Word, 'paths'>[] {
  const rest = splitShellWords(line)?.slice(1) ?? [];
  const texts = new Map<string, string[]>();
  const add = (role: string, ...words: string[]) => texts.set(role, [...(texts.get(role) ?? []), ...words]);
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    // Parse the word with a placeholder after it, which is only left over if the word takes no value.
    const { names, args, dash } = parseFlags([word, 'value'], specs, 'kubectl run', (_, value) => value);
    const flag = names[0] === 'tty' ? 'stdin' : names[0];
    if (dash !== undefined) add('--', word, ...rest.splice(0));
    else if (flag) add(`--${flag}`, word, ...rest.splice(0, 1 - args.length));
    else add(['verb', 'name'].find((role) => !texts.has(role)) ?? '--', word);
  }
  texts.delete('verb');
  return [...texts].map(([role, words]) => ({ role, text: words.join(' ') }));
}
