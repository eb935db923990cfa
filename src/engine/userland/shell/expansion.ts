/** Turns a shell's words into text: parameters, substitutions, fields, file names. Source: POSIX.1-2024, XCU 2.6. */
import { absolutePath } from '../../linux/files.ts';
import type { MountNamespace, User } from '../../linux/mounts.ts';
import { evaluate } from './arithmetic.ts';
import { escapePattern, hasWildcard, matchesPattern, patternSource, unescapePattern } from './patterns.ts';
import type { Command, Part, Word } from './syntax.ts';

/** What expansion needs of the shell. */
export interface Surroundings {
  /** The value of a variable or a special parameter. */
  get(name: string): string | undefined;
  set(name: string, value: string): void;
  readonly positional: readonly string[];
  /** The output of a command. */
  substitute(body: Command): Promise<string>;
  readonly files: MountNamespace;
  readonly user: User;
  readonly cwd: string;
  /** `set -u`: an unset variable is an error. */
  readonly strict: boolean;
}

/** The expansion fails, and with it the command. */
export class ExpansionError extends Error {
  override readonly name = 'ExpansionError';
}

/** A word as text, without splitting it: for assignments and redirections. */
export async function expandText(word: Word, shell: Surroundings): Promise<string> {
  return unescapePattern(await expandPattern(word, shell));
}

/** A word as a pattern, in which quoted characters only match themselves. */
export async function expandPattern(word: Word, shell: Surroundings): Promise<string> {
  let pattern = '';
  for (const [index, part] of word.entries()) {
    const value = await valueOfPart(index === 0 ? tilde(part, shell) : part, shell);
    const text = typeof value === 'string' ? value : value.join(' ');
    pattern +=
      part.quoted || part.kind === 'arithmetic' ? escapePattern(text) : text.replaceAll('\\', '\\\\');
  }
  return pattern;
}

/** The fields that words become, with the names of files that match. */
export async function expandWords(words: readonly Word[], shell: Surroundings): Promise<string[]> {
  const fields: string[] = [];
  for (const word of words.flatMap(braces))
    for (const field of await expandFields(word, shell))
      fields.push(...(hasWildcard(field) ? fileNames(field, shell) : [unescapePattern(field)]));
  return fields;
}

/** `{1..5}` and `{a,b}` of bash, in words that have nothing else. */
function braces(word: Word): Word[] {
  const [only] = word;
  if (word.length !== 1 || only?.kind !== 'text' || only.quoted) return [word];
  const texts = braceExpansion(only.text);
  return texts[0] === only.text ? [word] : texts.map((text) => [{ ...only, text }]);
}

function braceExpansion(text: string): string[] {
  const [whole, before = '', inner = '', after = ''] = /^(.*?)\{([^{}]*)\}(.*)$/s.exec(text) ?? [];
  if (whole === undefined) return [text];
  const [range, from = '', to = ''] = /^(-?\d+)\.\.(-?\d+)$/.exec(inner) ?? [];
  const step = Number(from) <= Number(to) ? 1 : -1;
  const choices =
    range !== undefined
      ? Array.from({ length: Math.abs(Number(to) - Number(from)) + 1 }, (_, i) =>
          String(Number(from) + i * step),
        )
      : inner.includes(',')
        ? inner.split(',')
        : undefined;
  if (!choices) return [text];
  return choices.flatMap((choice) => braceExpansion(`${before}${choice}${after}`));
}

/** Fields as patterns. Unquoted values are split at white space. */
async function expandFields(word: Word, shell: Surroundings): Promise<string[]> {
  const fields: string[] = [];
  let current: string | undefined;
  const add = (text: string): void => {
    current = (current ?? '') + text;
  };
  const end = (): void => {
    if (current !== undefined) fields.push(current);
    current = undefined;
  };
  for (const [index, part] of word.entries()) {
    const value = await valueOfPart(index === 0 ? tilde(part, shell) : part, shell);
    if (typeof value !== 'string') {
      // "$@": each parameter is a field of its own.
      for (const [at, text] of value.entries()) {
        if (at > 0) end();
        add(escapePattern(text));
      }
    } else if (part.quoted) add(escapePattern(value));
    else if (part.kind === 'text') add(value);
    else {
      const separator = shell.get('IFS') ?? ' \t\n';
      const pieces = splitFields(value, separator);
      for (const [at, piece] of pieces.entries()) {
        if (at > 0) end();
        if (piece !== '' || (at > 0 && at < pieces.length - 1)) add(piece.replaceAll('\\', '\\\\'));
      }
    }
  }
  end();
  return fields;
}

function splitFields(text: string, separators: string): string[] {
  if (separators === '') return [text];
  const set = separators.replaceAll(/[\\\]^-]/g, '\\$&');
  return /^\s+$/.test(separators) ? text.split(new RegExp(`[${set}]+`)) : text.split(new RegExp(`[${set}]`));
}

const tilde = (part: Part, shell: Surroundings): Part =>
  part.kind === 'text' && !part.quoted && /^~(?=\/|$)/.test(part.text)
    ? { ...part, text: (shell.get('HOME') ?? '/root') + part.text.slice(1) }
    : part;

/** `"$@"` is a list. */
async function valueOfPart(part: Part, shell: Surroundings): Promise<string | readonly string[]> {
  switch (part.kind) {
    case 'text':
      return part.text;
    case 'command':
      return (await shell.substitute(part.body)).replace(/\n+$/, '');
    case 'arithmetic':
      return String(
        evaluate(await expandText(part.expression, shell), {
          get: (name) => shell.get(name) ?? '',
          set: (name, value) => shell.set(name, value),
        }),
      );
    case 'parameter':
      return part.name === '@' && part.quoted && !part.operator
        ? shell.positional
        : parameterValue(part, shell);
  }
}

async function parameterValue(
  { name, operator, word = [] }: Part & { readonly kind: 'parameter' },
  shell: Surroundings,
): Promise<string> {
  const value = shell.get(name);
  if (operator === undefined || operator === 'length') {
    if (value === undefined && shell.strict && !'@*#'.includes(name))
      throw new ExpansionError(`${name}: parameter not set`);
    return operator ? String((value ?? '').length) : (value ?? '');
  }
  const missing = operator.startsWith(':') ? !value : value === undefined;
  const other = (): Promise<string> => expandText(word, shell);
  switch (operator.replace(':', '')) {
    case '-':
      return missing ? other() : (value ?? '');
    case '+':
      return missing ? '' : other();
    case '=': {
      if (!missing) return value ?? '';
      const assigned = await other();
      shell.set(name, assigned);
      return assigned;
    }
    case '?':
      if (missing) throw new ExpansionError(`${name}: ${(await other()) || 'parameter not set'}`);
      return value ?? '';
    default:
      return trimmed(value ?? '', operator, await expandPattern(word, shell));
  }
}

/** `${name#pattern}` takes away a beginning, `%` an end; twice the character means as much as possible. */
function trimmed(value: string, operator: string, pattern: string): string {
  const lengths = Array.from({ length: value.length + 1 }, (_, length) => length);
  if (operator.length === 2) lengths.reverse();
  const atBeginning = operator.startsWith('#');
  for (const length of lengths) {
    const piece = atBeginning ? value.slice(0, length) : value.slice(value.length - length);
    if (matchesPattern(pattern, piece))
      return atBeginning ? value.slice(length) : value.slice(0, value.length - length);
  }
  return value;
}

/** Files whose names match. If there are none, the pattern stays as it is. */
function fileNames(pattern: string, { files, cwd, user }: Surroundings): string[] {
  const parts = pattern.split('/');
  let found = [parts[0] === '' ? '/' : ''];
  for (const [index, part] of parts.entries()) {
    if (part === '') continue;
    const source = new RegExp(`^${patternSource(part)}$`);
    found = found.flatMap((before) => {
      const prefix = before === '' || before.endsWith('/') ? before : `${before}/`;
      if (!hasWildcard(part)) {
        const path = prefix + unescapePattern(part);
        return files.exists(absolutePath(path, cwd)) ? [path] : [];
      }
      if (!files.exists(absolutePath(prefix || '.', cwd))) return [];
      const { node } = files.find(absolutePath(prefix || '.', cwd));
      if (node.kind !== 'directory') return [];
      return files
        .list(absolutePath(prefix || '.', cwd), user)
        .filter(([name, entry]) => {
          if (index < parts.length - 1 && entry.kind === 'file') return false;
          return source.test(name) && (!name.startsWith('.') || part.startsWith('.'));
        })
        .map(([name]) => prefix + name);
    });
  }
  return found.length > 0 ? found : [unescapePattern(pattern)];
}
