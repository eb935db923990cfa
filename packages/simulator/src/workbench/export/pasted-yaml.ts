/**
 * Reads the YAML or JSON that a reader pasted into the story, the rehearsal or a card's file. It accepts more than
 * kubectl does: code fences, here-documents, and objects without a `---` between them. Every line keeps its number.
 */
import { findUnreadableLine } from '../../api/encoding/file-text.ts';
import { jsonIfValid } from '../../api/encoding/json-if-valid.ts';
import { jsonValueEnd } from '../../api/go-json/json-text.ts';
import { readYaml } from '../../api/go-yaml/read-yaml.ts';
import { isJsonObject } from '../../api/object.ts';
import { checkValue, PasteError, syntaxError } from './paste-mistakes.ts';
import { extractManifests } from './wrappers.ts';

export { PasteError };

export interface PastedDocument<T = unknown> {
  /** The separator before `text`. Concatenating all separators and texts gives the whole file. */
  readonly separator: '---' | '';
  readonly text: string;
  /** The line on which the document starts, counting from 1. */
  readonly firstLine: number;
  readonly value: T;
}

export const parseYamlOrJson = (text: string): unknown => jsonIfValid(text) ?? readYaml(text).value;

/**
 * Splits pasted text into documents and parses them. Throws a PasteError with the line and the cause.
 * @param parse parses one document. Its errors must name a line within that document, as go-yaml's do.
 */
export function readPasted<T = unknown>(
  pasted: string,
  parse: (text: string) => T = parseYamlOrJson as () => T,
): PastedDocument<T>[] {
  const text = normalizeText(pasted);
  const read = (yaml: string): PastedDocument<T>[] =>
    splitDocuments(yaml).map((document) => {
      let value: T;
      try {
        value = parse(document.text);
      } catch (error) {
        throw syntaxError(document, (error as Error).message, yaml);
      }
      checkValue(document, value, yaml);
      return { ...document, value };
    });
  try {
    return read(text);
  } catch (error) {
    // A ConfigMap may have Markdown in it, so fences only count if the whole text isn't YAML.
    const inner = extractManifests(text);
    if (inner === undefined) throw error;
    return read(inner);
  }
}

/** Returns the objects in a document, each with its path. A List is replaced by its items. */
export function itemsOf(
  value: unknown,
  path: readonly (string | number)[] = [],
): { value: unknown; path: typeof path }[] {
  if (value === null) return [];
  if (isJsonObject(value) && Array.isArray(value['items']) && /List$/.test(String(value['kind'])))
    return value['items'].flatMap((item, index) => itemsOf(item, [...path, 'items', index]));
  return [{ value, path }];
}

function normalizeText(pasted: string): string {
  if (pasted.includes('\0'))
    throw new PasteError("This isn't UTF-8 text. Save the file as UTF-8.", findUnreadableLine(pasted) ?? 1);
  return pasted
    .replace(/^\ufeff/, '')
    .replace(/\r+\n?/g, '\n')
    .replace(/^%YAML .*/gm, '');
}

/** Splits text into documents at each `---`, and between objects that lack one. Doesn't validate them. */
export function splitDocuments(text: string): Omit<PastedDocument, 'value'>[] {
  let nextLine = 1;
  return text.split(/^---(?=\s|$)/m).flatMap((between, index) =>
    splitJsonObjects(between)
      .flatMap(splitYamlObjects)
      .map((part, at) => {
        const firstLine = nextLine;
        nextLine += part.split('\n').length - 1;
        return { separator: index > 0 && at === 0 ? '---' : '', text: part, firstLine } as const;
      }),
  );
}

/**
 * Splits off JSON objects at the start of the text, because the YAML parser would ignore what follows one.
 */
function splitJsonObjects(text: string): string[] {
  const parts: string[] = [];
  let from = 0;
  let start = /^(?:\s|#.*\n)*(?=\{\s*")/.exec(text)?.[0].length;
  if (start === undefined || jsonIfValid(text) !== undefined) return [text];
  try {
    for (;;) {
      const end = jsonValueEnd(text, start);
      const gap = /^(?:[\s,]|#.*\n)*(?=\{|apiVersion:|kind:)/.exec(text.slice(end))?.[0];
      if (gap === undefined) break;
      start = end + gap.length;
      parts.push(text.slice(from, start));
      from = start;
    }
  } catch {
    // The rest may be YAML. If it isn't, its parser says why.
  }
  return [...parts, text.slice(from)];
}

/**
 * Splits YAML objects that have no `---` between them. A new object starts where a top-level key such as
 * `kind` repeats, once the current object has a kind and metadata or items.
 */
function splitYamlObjects(text: string): string[] {
  const [, indent = '', first] = /^( *)([^\s#])/m.exec(text) ?? [];
  // Inside one object, there would be a comma between `}` and `{`.
  if (first === '{') return text.split(/(?<=\}\n)(?=\s*\{)/);
  const starts = [0];
  let keys: string[] = [];
  for (const { 1: key = '', index } of text.matchAll(
    RegExp(`^${indent}["']?(apiVersion|kind|metadata|items)["']? *:`, 'gm'),
  )) {
    const isWhole = keys.includes('kind') && (keys.includes('metadata') || keys.includes('items'));
    if (isWhole && (key === 'metadata' ? keys[0] === key : keys.includes(key))) {
      starts.push(index);
      keys = [];
    }
    keys.push(key);
  }
  return starts.map((start, at) => text.slice(start, starts[at + 1]));
}
