/**
 * Finds the line of a mistake in a scheduler configuration, because most of kube-scheduler's errors have no
 * line number. Blames the innermost field that the error mentions and whose removal changes the error.
 */
import { readYaml } from '../../api/go-yaml/read-yaml.ts';
import { API_VERSION } from '../../scheduler/configuration/configuration.ts';
import { extractConfiguration } from './configuration.ts';

/** Matches a YAML key, and captures the start of its value too. */
const FIELD = /([\w./-]+)(?=["']? *:(?: *["']?([^\s,{}[\]"'#]*)))/g;
/** A temporary replacement for a key, which lets us find that field in the parsed YAML. */
const MARK = 'one-pod-mark';
/** The correct `apiVersion` and `kind`. They're never blamed, because removing them changes every error. */
const REQUIRED_VALUES = [API_VERSION, 'KubeSchedulerConfiguration'];

/**
 * Returns the line in `pasted` that causes the error `message`, counting from 1.
 * @param errorFor loads a configuration, and returns its error message, if any
 */
export async function findErrorLine(
  pasted: string,
  message: string,
  errorFor: (config: string) => Promise<string | undefined>,
): Promise<number> {
  const line = /\bline (\d+): /.exec(message)?.[1];
  if (line) return Number(line);
  const text = extractConfiguration(pasted);
  const words = new Set(message.split(/\W+/));
  const isMentioned = (part: string): boolean =>
    part !== '' && (words.has(part) || message.includes(`"${part}"`));
  const fields = [...text.matchAll(FIELD)].flatMap(({ 1: key = '', 2: value = '', index }) => {
    const mentions = Number(isMentioned(key)) + Number(isMentioned(value));
    const rest = mentions > 0 && !REQUIRED_VALUES.includes(value) && removeField(text, index, key.length);
    return rest ? { ...rest, mentions, index } : [];
  });
  fields.sort((a, b) => b.depth - a.depth || b.mentions - a.mentions || b.index - a.index);
  const lineAt = (index: number): number => text.slice(0, index).split('\n').length;
  for (const { config, index } of fields) if ((await errorFor(config)) !== message) return lineAt(index);
  return lineAt(Math.max(0, text.search(/^[^\s#]/m)));
}

/**
 * Removes the field whose key starts at offset `at`. Returns the remaining configuration as JSON and the
 * field's depth, or undefined if the text at that offset isn't a key.
 */
function removeField(
  text: string,
  at: number,
  length: number,
): { config: string; depth: number } | undefined {
  const { value } = readYaml(text.slice(0, at) + MARK + text.slice(at + length));
  const depthIn = (part: unknown): number => {
    if (typeof part !== 'object' || part === null) return Number.NEGATIVE_INFINITY;
    return MARK in part ? 0 : 1 + Math.max(...Object.values(part).map(depthIn));
  };
  const depth = depthIn(value);
  if (depth < 0) return undefined;
  return { depth, config: JSON.stringify(value, (key, field) => (key === MARK ? undefined : field)) };
}
