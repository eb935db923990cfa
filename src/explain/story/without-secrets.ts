/** Takes the values of Secrets out of a story's input, before it goes into a link. */
import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import { isJsonObject } from '@one-pod/simulator/api/object.ts';
import { splitShellWords } from '@one-pod/simulator/internal/kubectl/command-line/shell-words.ts';
import { BadInput } from '../manifest/bad-input.ts';
import { parseParts } from '../manifest/read.ts';
import type { StoryInput } from './input.ts';

/**
 * The replacement for a Secret's values. It's valid for every type of Secret, including those that need JSON.
 */
const PLACEHOLDER = '{}';
const PLACEHOLDER_BASE64 = 'e30=';

export interface RedactedInput {
  readonly input: StoryInput;
  readonly hadSecrets: boolean;
}

/**
 * Redacts Secrets in a command or a manifest. A manifest is parsed and serialized again, so that comments and
 * anchors can't leak a value.
 */
export function withoutSecrets(input: StoryInput): RedactedInput {
  if (input.manifest === undefined) {
    const command = redactCommand(input.command);
    return { input: { ...input, command }, hadSecrets: command !== input.command };
  }
  const values = parseParts(input.manifest).parts.flatMap(({ value }) => (value === null ? [] : [value]));
  const secrets: unknown[] = [];
  const manifest = values.map((value) => toYaml(redact(value, false, secrets))).join('---\n');
  return { input: { ...input, command: '', manifest }, hadSecrets: secrets.length > 0 };
}

/**
 * Redacts Secrets at any depth, because Lists and custom resources can contain them. Adds each one to
 * `secrets`.
 */
function redact(value: unknown, isSecret: boolean, secrets: unknown[]): unknown {
  if (Array.isArray(value)) return value.map((item) => redact(item, isSecret, secrets));
  if (!isJsonObject(value)) return value;
  const kind = String(value['kind']).toLowerCase();
  const holdsValues = kind === 'secret' || isSecret;
  if (holdsValues) secrets.push(value);
  const entries = Object.entries(value).map(([key, field]) => {
    if (key === 'annotations' && isJsonObject(field)) return [key, withoutCopies(field)];
    if (holdsValues && !['apiVersion', 'kind', 'type', 'immutable', 'metadata'].includes(key))
      return [key, blanked(field, key === 'data' ? PLACEHOLDER_BASE64 : PLACEHOLDER)];
    return [key, redact(field, kind === 'secretlist' && key === 'items', secrets)];
  });
  return Object.fromEntries(entries);
}

const blanked = (field: unknown, placeholder: string): unknown =>
  isJsonObject(field) ? Object.fromEntries(Object.keys(field).map((key) => [key, placeholder])) : null;

/** Removes annotations in which `kubectl apply` or another tool stored a copy of the whole object. */
const withoutCopies = (annotations: Record<string, unknown>): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(annotations).filter(
      ([key, text]) => !key.includes('last-applied') && !/\b(?:data|stringData)"? *:/.test(String(text)),
    ),
  );

function redactCommand(command: string): string {
  if (!/--from-literal|--docker-password/.test(command) || !/\bsecret\b/.test(command)) return command;
  const words = splitShellWords(command);
  if (!words)
    throw new BadInput("Couldn't take the Secret's values out of this command, so there's no link.");
  return words
    .map((word, index) => {
      const [flag = '', value = ''] = /^--from-literal$|^--docker-password$/.test(words[index - 1] ?? '')
        ? ['', word]
        : (/^(--from-literal=|--docker-password=)(.*)/s.exec(word)?.slice(1) ?? []);
      if (value === '') return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
      const isLiteral = (flag || words[index - 1])?.startsWith('--from-literal');
      return `${flag}${(isLiteral && /^[\w.-]+=/.exec(value)?.[0]) || ''}removed`;
    })
    .join(' ');
}
