/** Reads a kubectl command line, for the compact cluster and for its repetition on the full one. */
import { CommandError, splitWords } from '../driver/shell.ts';
import type { Labels } from '../objects.ts';

export interface RunArguments {
  name: string;
  image: string;
  labels: Labels;
}

const FLAG = /^(?:(--image|--labels|--namespace)(?:=|$)|(-[ln])=?)(.*)/;
/** With one of these, the real `kubectl run` stores nothing. */
const ONLY_PRINTS = /^(-h|--help|--dry-run(=client|=server)?)$/;
const WRITING_VERBS =
  /^(annotate|apply|autoscale|(un)?cordon|create|debug|delete|drain|expose|label|patch|replace|rollout|run|scale|set|taint)$/;

/** Splits a line into its verb and its other words. The line may start with `kubectl` or `k`. */
export function readCommandLine(line: string): {
  verb: string;
  words: string[];
  isWrite: boolean;
  callsRun: boolean;
} {
  const all = splitWords(line.replace(/^(kubectl|k)\s+/, ''));
  // Skip flags and their values, as in `-n default run`.
  const verbAt = all.findIndex(
    (word, at) => !word.startsWith('-') && !/^(-\w|--[\w-]+)$/.test(all[at - 1] ?? ''),
  );
  const [verb, words] = [all[verbAt] ?? '', all.filter((_, at) => at !== verbAt)];
  const callsRun = verb === 'run' && !words.some((word) => ONLY_PRINTS.test(word));
  return { verb, words, isWrite: WRITING_VERBS.test(verb), callsRun };
}

/** @param words the words of `kubectl run`, without those two */
export function parseRunArguments(words: string[]): RunArguments {
  const flags: Record<string, string | undefined> = {};
  let name: string | undefined;
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    const [, long, short, value] = FLAG.exec(word) ?? [];
    // `--labels` and `-l` share their first letter.
    const letter = long?.[2] ?? short?.[1];
    if (letter) flags[letter] = value || word.endsWith('=') ? value : words[++at];
    else if (!name && !word.startsWith('-')) name = word;
    else
      throw new CommandError(
        `Our kubectl run doesn't take ${word}. It takes a name, ` +
          '--image and --labels. Set other fields in run.ts.',
      );
  }
  const { i: image, l: labels, n: namespace = 'default' } = flags;
  if (!image) throw new CommandError('error: required flag(s) "image" not set');
  if (!name) throw new CommandError('error: NAME is required for run');
  if (namespace !== 'default') throw new CommandError('This cluster only has the namespace default.');
  return { name, image, labels: labels ? parseLabels(labels) : { run: name } };
}

function parseLabels(text: string): Labels {
  const pairs = text.split(',').map((pair) => pair.split('='));
  if (pairs.some((pair) => pair.length !== 2 || !pair[0]))
    throw new CommandError(`error: unexpected label spec: ${text}`);
  return Object.fromEntries(pairs);
}
