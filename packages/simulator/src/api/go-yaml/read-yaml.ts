/**
 * Reads YAML into JSON values, as Kubernetes does. This file loads on demand.
 *
 * The `yaml` package parses the text, and the files next to this one add go-yaml's behavior. grammar.ts has its
 * syntax errors, scalars.ts the types of scalars, and values.ts merge keys, duplicate keys and aliases.
 * Source: sigs.k8s.io/yaml `YAMLToJSON`, go.yaml.in/yaml/v2.
 */
import { LineCounter, parseDocument } from 'yaml';
import { ParseError } from '../go-json/json-values.ts';
import { firstDocument } from './grammar.ts';
import { YamlConverter } from './values.ts';

export interface YamlDocument {
  /** The document as a JSON value. Integers beyond 2^53 lose precision. */
  readonly value: unknown;
  /** go-yaml's message for each duplicate key. The last value of such a key wins. */
  readonly duplicates: readonly string[];
}

/** The line breaks that go-yaml accepts besides `\n`. */
const lineBreaks = /\r\n?|\x85/g;
const controlCharacters =
  /[^\t\n\x20-\x7e\xa0-\ufffd]|[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/;

/** The API server's limit on the size of a request. */
const CHARACTERS_MAX = 3_145_728;

/** Reads a text's first document, which is null if the text is empty. Throws a ParseError for bad YAML. */
export function readYaml(text: string): YamlDocument {
  if (text.length > CHARACTERS_MAX)
    throw new ParseError(`yaml: a document can have at most ${CHARACTERS_MAX} characters`);
  const lines = text.replace(/^\ufeff/, '').replace(lineBreaks, '\n');
  if (controlCharacters.test(lines)) throw new ParseError('yaml: control characters are not allowed');
  const lineCounter = new LineCounter();
  const { contents, errors } = parseDocument(firstDocument(lines), {
    lineCounter,
    logLevel: 'silent',
    prettyErrors: false,
    resolveKnownTags: false,
    schema: 'failsafe',
    strict: false,
    uniqueKeys: false,
    version: '1.1',
  });
  const lineOf = (at: number): number => lineCounter.linePos(at).line;
  const [error] = errors;
  if (error) throw new ParseError(`yaml: line ${lineOf(error.pos[0])}: ${error.message}`);
  const values = new YamlConverter(lineOf);
  return { value: values.convert(contents), duplicates: values.duplicates };
}
