/**
 * Parses a file that holds YAML documents, or JSON objects one after another.
 * Source: k8s.io/apimachinery/pkg/util/yaml/decoder.go, `YAMLOrJSONDecoder`.
 */

import { utf8 } from '../../api/encoding/utf8.ts';
import { jsonValueEnd } from '../../api/go-json/json-text.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import { readYaml } from '../../api/go-yaml/read-yaml.ts';
import { CommandError } from '../errors/errors.ts';

/**
 * Yields each document's value, and throws a CommandError at the first syntax error. `source` is the file's
 * name.
 */
export function* parseDocuments(source: string, text: string): Generator<unknown> {
  try {
    yield* parseJsonOrYaml(text.replace(/^\ufeff/, '').replaceAll('\r\n', '\n'));
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    throw new CommandError(`error parsing ${source}: ${error.message}`);
  }
}

function* parseJsonOrYaml(text: string): Generator<unknown> {
  if (!/^\s*\{/.test(text)) return yield* parseYamlDocuments(text);
  let at = 0;
  for (let count = 0; ; count++) {
    at += text.slice(at).search(/\S|$/);
    if (at === text.length) return;
    try {
      const end = jsonValueEnd(text, at);
      yield JSON.parse(text.slice(at, end));
      at = end;
    } catch (error) {
      if (!(error instanceof ParseError)) throw error;
      // Text that starts with `{` may still be YAML, so try that too. If both fail, report the JSON error.
      if (count > 1) throw toJsonError(text, error);
      try {
        return yield* parseYamlDocuments(text.slice(at));
      } catch (second) {
        throw second instanceof ParseError ? toJsonError(text, error) : second;
      }
    }
  }
}

function toJsonError(text: string, { message, at }: ParseError): ParseError {
  if (at === text.length) return new ParseError('unexpected EOF');
  return new ParseError(`json: offset ${utf8(text.slice(0, at)).length + 1}: ${message}`);
}

/**
 * Splits YAML at its `---` lines, and parses each document. Line numbers in errors are relative to the
 * document.
 */
function* parseYamlDocuments(text: string): Generator<unknown> {
  const separator = /(?<![^\n])---([^\n]*)/g;
  let from = 0;
  for (let match = separator.exec(text); ; match = separator.exec(text)) {
    const after = match?.[1]?.trim() ?? '';
    if (after !== '' && !after.startsWith('#'))
      throw new ParseError(`invalid Yaml document separator: ${after}`);
    const end = match?.index ?? text.length;
    if (end > from) yield parseYamlDocument(text.slice(from, end));
    if (!match) return;
    from = end === from ? from : separator.lastIndex + 1;
  }
}

function parseYamlDocument(text: string): unknown {
  try {
    return readYaml(text.endsWith('\n') ? text : `${text}\n`).value;
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    throw new ParseError(`error converting YAML to JSON: ${error.message}`);
  }
}
