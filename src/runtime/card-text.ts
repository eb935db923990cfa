/**
 * A card's files as one text, which is what saved work, links and the history hold. The first file has no name. Each
 * other file, in YAML or TypeScript, follows a line such as `//# file=pod.yaml`. A text without such lines is one file.
 */
import type { Program } from './protocol.ts';

export type Files = Readonly<Record<string, string>>;

export interface CardFiles {
  readonly first: string;
  readonly others: Files;
}

const MARKER = /\n\/\/# file=([\w-][\w.-]*\.(?:yaml|ts))(?:\n|$)/;
/** Escapes each line that looks like a file marker, by adding one more slash. */
const escaped = (text: string): string => text.replace(/^\/{2,}# file=/gm, '/$&');
const unescaped = (text = ''): string => text.replace(/^\/(\/{2,}# file=)/gm, '$1');

/**
 * A cache of the last eight results, because many parts of the page split the same texts after each
 * keystroke.
 */
let recent: (readonly [text: string, files: CardFiles])[] = [];

/** Splits a card's text into its files. To get each file's role too, use `parseCard`. */
export function splitFiles(text: string): CardFiles {
  const cached = recent.find(([each]) => each === text);
  if (cached) return cached[1];
  const [first, ...parts] = text.split(MARKER);
  const others = parts.flatMap((name, at) => (at % 2 ? [] : [[name, unescaped(parts[at + 1])]]));
  const files = { first: unescaped(first), others: Object.fromEntries(others) };
  recent = [[text, files], ...recent.slice(0, 7)];
  return files;
}

export const joinFiles = ({ first, others }: CardFiles): string =>
  Object.entries(others).reduce(
    (all, [name, text]) => `${all}\n//# file=${name}\n${escaped(text)}`,
    escaped(first),
  );

/** The text of one file. Without a name, that's the first file. */
export function fileIn(text: string, name?: string): string | undefined {
  const { first, others } = splitFiles(text);
  return name === undefined ? first : others[name];
}

/** The card's text with one file replaced or added. */
export function withFile(text: string, name: string | undefined, content: string): string {
  const { first, others } = splitFiles(text);
  return joinFiles(
    name === undefined ? { first: content, others } : { first, others: { ...others, [name]: content } },
  );
}

export const isYaml = (file: string): boolean => file.endsWith('.yaml');

/** Whether a command or a string names this file. `my-pod.yaml`, `pod.yaml.bak` and `old/pod.yaml` aren't `pod.yaml`. */
export const namesFile = (text: string, file: string): boolean =>
  text.split(/\\[nrt]|[^\p{L}\d_./-]/u).some((word) => word.replace(/^(?:-f)?(?:\.?\/)?/, '') === file);

/** Whether this file holds the reader's scheduler plugin or admission hook, or a copy from another step. */
export const isRule = (file: string): boolean => /^(?:(?:filter-|score-)?plugin|webhook)\.ts$/.test(file);

/** All of a card's TypeScript, without its YAML. */
export function codeIn(text: string): string {
  const { first, others } = splitFiles(text);
  return [first, ...Object.entries(others).flatMap(([name, code]) => (isYaml(name) ? [] : code))].join('\n');
}

/**
 * Builds a runnable program from a card's text. The first file is the entry, and other TypeScript files go
 * next to it.
 */
export function programOfText(text: string, entry = 'program.ts'): Program {
  const { first, others } = splitFiles(text);
  const folder = entry.slice(0, entry.lastIndexOf('/') + 1);
  const files = { [entry]: first };
  for (const [name, content] of Object.entries(others))
    files[isYaml(name) ? name : folder + name] ??= content;
  return { files, entry };
}

/** The files for the engine's `host.files`. A card leaves out a file's last line break, so this adds it. */
export const yamlFilesOf = (files: Files): Files =>
  Object.fromEntries(
    Object.entries(files).flatMap(([name, text]) => (isYaml(name) ? [[name, `${text}\n`]] : [])),
  );
