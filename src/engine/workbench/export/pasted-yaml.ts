/**
 * Reads the YAML or JSON that a reader pasted into the story, the rehearsal or a card's file. It accepts more than
 * kubectl does: code fences, here-documents, and objects without a `---` between them. Every line keeps its number.
 */
import { jsonIfValid } from '../../api/encoding/json-if-valid.ts';
import { jsonValueEnd } from '../../api/go-json/json-text.ts';
import { readYaml } from '../../api/go-yaml/read-yaml.ts';
import { isJsonObject } from '../../api/object.ts';
import { decoded } from '../../kubectl/resource/file-text.ts';
import { checkValue, PasteError, syntaxError } from './paste-mistakes.ts';
import { unwrapped } from './wrappers.ts';

export { PasteError };

export interface PastedDocument<T = unknown> {
  /** What's in front of `text`. All separators and texts in a row are the whole file. */
  readonly separator: '---' | '';
  readonly text: string;
  /** Counted from 1. */
  readonly firstLine: number;
  readonly value: T;
}

export const parseYamlOrJson = (text: string): unknown => jsonIfValid(text) ?? readYaml(text).value;

/**
 * Throws a PasteError that names the line and the cause.
 * @param parse reads one document. Its errors name a line of that document, as go-yaml's do.
 */
export function readPasted<T = unknown>(
  pasted: string,
  parse: (text: string) => T = parseYamlOrJson as () => T,
): PastedDocument<T>[] {
  const text = plainText(pasted);
  const read = (yaml: string): PastedDocument<T>[] =>
    documentsIn(yaml).map((document) => {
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
    const inner = unwrapped(text);
    if (inner === undefined) throw error;
    return read(inner);
  }
}

/** A document's objects, each with its path there. A List, as `kubectl get -o yaml` prints it, stands for its items. */
export function itemsOf(
  value: unknown,
  path: readonly (string | number)[] = [],
): { value: unknown; path: typeof path }[] {
  if (value === null) return [];
  if (isJsonObject(value) && Array.isArray(value['items']) && /List$/.test(String(value['kind'])))
    return value['items'].flatMap((item, index) => itemsOf(item, [...path, 'items', index]));
  return [{ value, path }];
}

function plainText(pasted: string): string {
  let text = '\0';
  try {
    text = decoded(pasted);
  } catch {
    // It's UTF-16 that has lost characters, which gets the message below.
  }
  if (text.includes('\0')) throw new PasteError("This isn't UTF-8 text. Save the file as UTF-8.", 1);
  return text.replace(/\r+\n?/g, '\n').replace(/^%YAML .*/gm, '');
}

/** Splits a text without parsing it. */
export function documentsIn(text: string): Omit<PastedDocument, 'value'>[] {
  let nextLine = 1;
  return text.split(/^---(?=\s|$)/m).flatMap((between, index) =>
    jsonObjects(between)
      .flatMap(yamlObjects)
      .map((part, at) => {
        const firstLine = nextLine;
        nextLine += part.split('\n').length - 1;
        return { separator: index > 0 && at === 0 ? '---' : '', text: part, firstLine } as const;
      }),
  );
}

/** YAML's parser would ignore an object that follows one in JSON. */
function jsonObjects(text: string): string[] {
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

/** An object that has its kind and its metadata is over when one of its first keys comes again. */
function yamlObjects(text: string): string[] {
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
