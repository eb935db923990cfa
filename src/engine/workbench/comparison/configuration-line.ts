/**
 * Finds the line of a mistake in a scheduler's configuration. kube-scheduler's messages come in many forms, and most
 * have no line. The mistake is in the innermost field that the message mentions, and without which it would change.
 */
import { readYaml } from '../../api/go-yaml/read-yaml.ts';
import { API_VERSION } from '../../scheduler/configuration/configuration.ts';
import { configurationIn } from './configuration.ts';

/** A key, and the start of its value. */
const FIELD = /([\w./-]+)(?=["']? *:(?: *["']?([^\s,{}[\]"'#]*)))/g;
/** A field gets this key for a moment, which shows where it ends up when the text is parsed. */
const MARK = 'one-pod-mark';
/** Removing one of these changes any message. */
const RIGHT_VALUES = [API_VERSION, 'KubeSchedulerConfiguration'];

/** @param messageWith loads a configuration, and returns its error's message */
export async function lineOfMistake(
  pasted: string,
  message: string,
  messageWith: (config: string) => Promise<string | undefined>,
): Promise<number> {
  const line = /\bline (\d+): /.exec(message)?.[1];
  if (line) return Number(line);
  const text = configurationIn(pasted);
  const words = new Set(message.split(/\W+/));
  const isMentioned = (part: string): boolean =>
    part !== '' && (words.has(part) || message.includes(`"${part}"`));
  const fields = [...text.matchAll(FIELD)].flatMap(({ 1: key = '', 2: value = '', index }) => {
    const mentions = Number(isMentioned(key)) + Number(isMentioned(value));
    const rest = mentions > 0 && !RIGHT_VALUES.includes(value) && without(text, index, key.length);
    return rest ? { ...rest, mentions, index } : [];
  });
  fields.sort((a, b) => b.depth - a.depth || b.mentions - a.mentions || b.index - a.index);
  const lineAt = (index: number): number => text.slice(0, index).split('\n').length;
  for (const { config, index } of fields) if ((await messageWith(config)) !== message) return lineAt(index);
  return lineAt(Math.max(0, text.search(/^[^\s#]/m)));
}

/** The configuration without the field whose key is here, and that field's depth. Undefined if it's no key. */
function without(text: string, at: number, length: number): { config: string; depth: number } | undefined {
  const { value } = readYaml(text.slice(0, at) + MARK + text.slice(at + length));
  const depthIn = (part: unknown): number => {
    if (typeof part !== 'object' || part === null) return Number.NEGATIVE_INFINITY;
    return MARK in part ? 0 : 1 + Math.max(...Object.values(part).map(depthIn));
  };
  const depth = depthIn(value);
  if (depth < 0) return undefined;
  return { depth, config: JSON.stringify(value, (key, field) => (key === MARK ? undefined : field)) };
}
