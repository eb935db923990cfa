/** Turns a shell's words into text: parameters, substitutions, fields, file names. Source: POSIX.1-2024, XCU 2.6. */
import { absolutePath, nodeAt } from '../../linux/files.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { calculate, elementName, keysOf, type ShellVariables, variableOf } from './arrays.ts';
import { expandBraces } from './braces.ts';
import {
  escapePattern,
  escapeRegexSource,
  globToRegexSource,
  hasWildcard,
  matchesPattern,
  namedClasses,
  unescapePattern,
} from './patterns.ts';
import { type Dialect, ExpansionError, type ShellCommand, type Word, type WordPart } from './syntax.ts';

type Parameter = WordPart & { readonly kind: 'parameter' };

/** The parts of the shell that word expansion uses. */
export interface ExpansionContext extends ShellVariables {
  readonly dialect: Dialect;
  readonly positional: readonly string[];
  /** Runs the command in a `$(…)`, and returns its output. */
  substitute(body: ShellCommand): Promise<string>;
  readonly process: LinuxProcess;
  /** The options that `set` has turned on, such as `u`, which makes an unset variable an error. */
  readonly options: Set<string>;
}

/** Expands a word without splitting it into fields, as in assignments and redirections. */
export async function expandText(word: Word, shell: ExpansionContext): Promise<string> {
  return unescapePattern(await expandPattern(word, shell));
}

/** Expands a word into a glob pattern, in which quoted characters are escaped. */
export async function expandPattern(word: Word, shell: ExpansionContext): Promise<string> {
  let pattern = '';
  for (const [index, part] of word.entries()) {
    const value = await valueOfPart(index === 0 ? expandTilde(part, shell) : part, shell);
    const text = typeof value === 'string' ? value : value.join(' ');
    pattern +=
      part.quoted || part.kind === 'arithmetic' ? escapePattern(text) : text.replaceAll('\\', '\\\\');
  }
  return pattern;
}

/** Expands a word into the source of a regular expression, in which quoted characters are escaped. */
export async function expandRegex(word: Word, shell: ExpansionContext): Promise<string> {
  let source = '';
  for (const part of word) {
    const text = [await valueOfPart(part, shell)].flat().join(' ');
    source += part.quoted ? escapeRegexSource(text) : namedClasses(text);
  }
  return source;
}

/** Expands words into a command's arguments, including braces, field splitting and globs. */
export async function expandWords(words: readonly Word[], shell: ExpansionContext): Promise<string[]> {
  const fields: string[] = [];
  for (const word of shell.dialect === 'bash' ? words.flatMap(expandBraces) : words)
    for (const field of await expandFields(word, shell))
      fields.push(...(hasWildcard(field) ? expandGlob(field, shell.process) : [unescapePattern(field)]));
  return fields;
}

/** Expands a word into fields, each a glob pattern. Unquoted values are split at the characters in `$IFS`. */
async function expandFields(word: Word, shell: ExpansionContext): Promise<string[]> {
  const fields: string[] = [];
  let current: string | undefined;
  let hasEmptyList = false;
  const add = (text: string): void => {
    current = (current ?? '') + text;
  };
  const end = (): void => {
    if (current !== undefined) fields.push(current);
    current = undefined;
  };
  for (const [index, part] of word.entries()) {
    const value = await valueOfPart(index === 0 ? expandTilde(part, shell) : part, shell);
    if (typeof value !== 'string') {
      // "$@": each parameter is a field of its own.
      hasEmptyList ||= value.length === 0;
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
  if (current !== '' || !hasEmptyList) end();
  return fields;
}

function splitFields(text: string, separators: string): string[] {
  if (separators === '') return [text];
  const set = separators.replaceAll(/[\\\]^-]/g, '\\$&');
  return /^\s+$/.test(separators) ? text.split(new RegExp(`[${set}]+`)) : text.split(new RegExp(`[${set}]`));
}

const expandTilde = (part: WordPart, shell: ExpansionContext): WordPart =>
  part.kind === 'text' && !part.quoted && /^~(?=\/|$)/.test(part.text)
    ? { ...part, text: (shell.get('HOME') ?? '/root') + part.text.slice(1) }
    : part;

/** Expands one part of a word. Returns a list for `"$@"` and `"${name[@]}"`. */
async function valueOfPart(part: WordPart, shell: ExpansionContext): Promise<string | readonly string[]> {
  switch (part.kind) {
    case 'text':
      return part.text;
    case 'command':
      return (await shell.substitute(part.body)).replace(/\n+$/, '');
    case 'arithmetic':
      return String(calculate(shell, await expandText(part.expression, shell)));
    case 'assignment':
      return `${part.name}=${await expandText(part.value, shell)}`;
    case 'parameter':
      return parameterValue(part, shell);
  }
}

async function parameterValue(part: Parameter, shell: ExpansionContext): Promise<string | readonly string[]> {
  const index = part.index && (await expandText(part.index, shell));
  const all = index ?? part.name;
  if (all === '@' || all === '*') {
    const values = await listValues(part, shell);
    if (!part.quoted || all === '*') return values.join((shell.get('IFS') ?? ' ').charAt(0));
    return values;
  }
  const directName = index === undefined ? part.name : variableOf(shell, `${part.name}[${index}]`);
  const name = part.prefix === '!' ? variableOf(shell, shell.get(directName) ?? '') : directName;
  const value = shell.get(name);
  if (value === undefined && shell.options.has('u') && !/[-=?+]/.test(part.operator ?? ''))
    throw new ExpansionError(`${name}: parameter not set`);
  return part.prefix === '#' ? String((value ?? '').length) : applyOperator(name, value, part, shell);
}

/**
 * Expands `$@` or `${name[@]}` into the positional parameters or the array's elements, and applies any
 * operator.
 */
async function listValues(part: Parameter, shell: ExpansionContext): Promise<readonly string[]> {
  const { name, index, prefix, operator } = part;
  const keys = keysOf(shell, name);
  if (prefix === '!') return keys;
  const values = index ? keys.map((key) => shell.get(elementName(name, key)) ?? '') : shell.positional;
  if (prefix === '#') return [String(values.length)];
  if (operator === ':') {
    const items = index ? values : [shell.get('0') ?? '', ...values];
    return items.slice(...(await rangeOf(part, items.length, shell)));
  }
  if (operator?.endsWith('+') || (values.length === 0 && /[-=?]/.test(operator ?? '')))
    return [await applyOperator(name, values[0], part, shell)];
  const results: string[] = [];
  for (const value of values) results.push(await applyOperator(name, value, part, shell));
  return results;
}

/** The start and the end of `${name:offset:length}`. Negative numbers count from the end. */
async function rangeOf(part: Parameter, size: number, shell: ExpansionContext): Promise<[number, number]> {
  const { word = [], second } = part;
  const offset = calculate(shell, await expandText(word, shell));
  const length = second ? calculate(shell, await expandText(second, shell)) : size;
  const start = offset < 0 ? size + offset : offset;
  return start < 0 ? [0, 0] : [start, length < 0 ? length : start + length];
}

/** Applies the operator of a `${…}`, such as `:-` or `%%`, to a value. */
async function applyOperator(
  name: string,
  value: string | undefined,
  part: Parameter,
  shell: ExpansionContext,
): Promise<string> {
  const { operator, word = [], second = [] } = part;
  const text = value ?? '';
  if (operator === undefined) return text;
  if (operator === ':') return text.slice(...(await rangeOf(part, text.length, shell)));
  if (operator.startsWith('/'))
    return replaceMatches(text, operator, await expandPattern(word, shell), await expandText(second, shell));
  if (/^[\^,]/.test(operator))
    return text.replace(operator.length === 2 ? /.+/s : /./, (letters) =>
      operator.startsWith('^') ? letters.toUpperCase() : letters.toLowerCase(),
    );
  const missing = operator.startsWith(':') ? !value : value === undefined;
  const other = (): Promise<string> => expandText(word, shell);
  switch (operator.replace(':', '')) {
    case '-':
      return missing ? other() : text;
    case '+':
      return missing ? '' : other();
    case '=': {
      if (!missing) return text;
      const assigned = await other();
      shell.set(name, assigned);
      return assigned;
    }
    case '?':
      if (missing) throw new ExpansionError(`${name}: ${(await other()) || 'parameter not set'}`);
      return text;
    default:
      return trimMatch(text, operator, await expandPattern(word, shell));
  }
}

/**
 * Implements `${name/a/b}`. `/` replaces the first match, `//` all, `/#` one at the start, and `/%` one at
 * the end.
 */
function replaceMatches(value: string, operator: string, pattern: string, replacement: string): string {
  const source = `${operator === '/#' ? '^' : ''}${globToRegexSource(pattern)}${operator === '/%' ? '$' : ''}`;
  return source ? value.replace(new RegExp(source, operator === '//' ? 'g' : ''), () => replacement) : value;
}

/**
 * Removes the shortest matching prefix (`${name#pattern}`) or suffix (`%`). `##` and `%%` remove the longest.
 */
function trimMatch(value: string, operator: string, pattern: string): string {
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

/** Returns the paths that match a glob pattern, or the pattern itself if none do. */
function expandGlob(pattern: string, { files, cwd, user }: LinuxProcess): string[] {
  const parts = pattern.split('/');
  let paths = [parts[0] === '' ? '/' : ''];
  for (const [index, part] of parts.entries()) {
    if (part === '') continue;
    const source = new RegExp(`^${globToRegexSource(part)}$`);
    paths = paths.flatMap((before) => {
      const prefix = before === '' || before.endsWith('/') ? before : `${before}/`;
      if (!hasWildcard(part)) {
        const path = prefix + unescapePattern(part);
        return files.exists(absolutePath(path, cwd)) ? [path] : [];
      }
      const folder = absolutePath(prefix || '.', cwd);
      if (nodeAt(files.root, folder)?.kind !== 'directory') return [];
      return files
        .list(folder, user)
        .filter(([name, entry]) => {
          if (index < parts.length - 1 && entry.kind === 'file') return false;
          return source.test(name) && (!name.startsWith('.') || part.startsWith('.'));
        })
        .map(([name]) => prefix + name);
    });
  }
  return paths.length > 0 ? paths : [unescapePattern(pattern)];
}
