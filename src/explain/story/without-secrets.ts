/** Takes the values of Secrets out of a story's input, before it goes into a link. */
import { toYaml } from '../../engine/api/encoding/yaml.ts';
import { isJsonObject } from '../../engine/api/object.ts';
import { shellWords } from '../../engine/kubectl/command-line/shell-words.ts';
import { BadInput } from '../manifest/bad-input.ts';
import { partsOf } from '../manifest/read.ts';
import type { StoryInput } from './input.ts';

/** Valid for every type of Secret, including those that have to be JSON. */
const PLACEHOLDER = '{}';
const PLACEHOLDER_BASE64 = 'e30=';

export interface Cleaned {
  readonly input: StoryInput;
  readonly hadSecrets: boolean;
}

/** A manifest is written again from its values, so comments and anchors can't carry a secret along. */
export function withoutSecrets(input: StoryInput): Cleaned {
  if (input.manifest === undefined) {
    const command = cleanCommand(input.command);
    return { input: { ...input, command }, hadSecrets: command !== input.command };
  }
  const values = partsOf(input.manifest).parts.flatMap(({ value }) => (value === null ? [] : [value]));
  const secrets: unknown[] = [];
  const manifest = values.map((value) => toYaml(clean(value, false, secrets))).join('---\n');
  return { input: { ...input, command: '', manifest }, hadSecrets: secrets.length > 0 };
}

/** Looks at every depth, because Lists and custom resources can hold Secrets. Adds those to `found`. */
function clean(value: unknown, isSecret: boolean, found: unknown[]): unknown {
  if (Array.isArray(value)) return value.map((item) => clean(item, isSecret, found));
  if (!isJsonObject(value)) return value;
  const kind = String(value['kind']).toLowerCase();
  const holdsValues = kind === 'secret' || isSecret;
  if (holdsValues) found.push(value);
  const entries = Object.entries(value).map(([key, field]) => {
    if (key === 'annotations' && isJsonObject(field)) return [key, withoutCopies(field)];
    if (holdsValues && !['apiVersion', 'kind', 'type', 'immutable', 'metadata'].includes(key))
      return [key, blanked(field, key === 'data' ? PLACEHOLDER_BASE64 : PLACEHOLDER)];
    return [key, clean(field, kind === 'secretlist' && key === 'items', found)];
  });
  return Object.fromEntries(entries);
}

const blanked = (field: unknown, placeholder: string): unknown =>
  isJsonObject(field) ? Object.fromEntries(Object.keys(field).map((key) => [key, placeholder])) : null;

/** `kubectl apply` and other tools keep a copy of the whole object in an annotation. */
const withoutCopies = (annotations: Record<string, unknown>): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(annotations).filter(
      ([key, text]) => !key.includes('last-applied') && !/\b(?:data|stringData)"? *:/.test(String(text)),
    ),
  );

function cleanCommand(command: string): string {
  if (!/--from-literal|--docker-password/.test(command) || !/\bsecret\b/.test(command)) return command;
  const words = shellWords(command);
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
