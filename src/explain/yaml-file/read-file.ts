/** Reads a YAML file, and says what's wrong with it, line by line. Nothing in the file is run. */
import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  parseAllDocuments,
  visit,
} from 'yaml';
import {
  type FieldMistake,
  type FileFormat,
  nameWithArticle,
  type OffsetProblem,
  type Path,
  type YamlProblem,
} from './file-format.ts';
import { decodeTextFile } from './file-text.ts';
import { findLikelyCause } from './likely-cause.ts';
import { describeIssues } from './schema-mistakes.ts';

/** How many YAML values a file may have, and how deep they may be nested. */
const VALUES_MAX = 5_000;
const DEPTH_MAX = 30;
const ALIASES_MAX = 50;
const PROBLEMS_MAX = 20;

export interface RejectedFile {
  readonly problems: readonly YamlProblem[];
}

/** A file that fits its schema. */
export interface ParsedFile<Value> {
  readonly value: Value;
  readonly text: string;
  readonly document: Document;
  /** Returns the line on which a field starts, counted from 1. */
  lineOf(path: Path): number;
  /** Adds line and column numbers to problems that the caller finds in the file. */
  problemsOf(problems: readonly (OffsetProblem | FieldMistake)[]): YamlProblem[];
}

/**
 * Parses a YAML file and validates it against its format. `prepare` may change the document before
 * validation.
 */
export function readYamlFile<Value>(
  input: Uint8Array | string,
  format: FileFormat<Value>,
  prepare?: (document: Document) => void,
): ParsedFile<Value> | RejectedFile {
  const text = decodeTextFile(input, format);
  if (typeof text !== 'string')
    return { problems: [{ line: text.line ?? 1, column: 1, message: text.error }] };
  const lineCounter = new LineCounter();
  const document = parseSingleDocument(text, format, lineCounter);
  if (!('contents' in document)) return { problems: withLines([document], lineCounter) };
  const problemsOf = (problems: readonly (OffsetProblem | FieldMistake)[]): YamlProblem[] =>
    withLines(
      problems.map((each) => ('path' in each ? [offsetOf(document, each.path), each.message] : each)),
      lineCounter,
    );
  const lineOf = (path: Path): number => lineCounter.linePos(offsetOf(document, path)).line;

  prepare?.(document);
  const written: unknown = document.toJS({ maxAliasCount: -1 });
  const version: unknown = Object(written).format;
  if (typeof version === 'number' && version > format.version) {
    const message = `This ${format.name} has format ${version}, and this book reads format ${format.version}. Open it in a newer edition.`;
    return { problems: problemsOf([{ path: ['format'], message }]) };
  }
  const result = format.schema.safeParse(written, { reportInput: true });
  if (result.success) return { value: result.data, text, document, lineOf, problemsOf };
  const mistakes = describeIssues(format, result.error.issues);
  const cause = findLikelyCause(format, text, text.length);
  // Still report the schema's errors, because the likely cause may be wrong: block scalars can contain tabs
  // and no-break spaces.
  const isNew = cause && !mistakes.some(({ message }) => message === cause[1]);
  return { problems: problemsOf(isNew ? [cause, ...mistakes] : mistakes) };
}

const withLines = (problems: readonly OffsetProblem[], lineCounter: LineCounter): YamlProblem[] =>
  [...new Map(problems.map((each) => [each.join(), each])).values()]
    .sort(([a], [b]) => a - b)
    .slice(0, PROBLEMS_MAX)
    .map(([offset, message]) => {
      const { line, col } = lineCounter.linePos(offset);
      return { line: Math.max(line, 1), column: Math.max(col, 1), message };
    });

function parseSingleDocument(
  text: string,
  format: FileFormat,
  lineCounter: LineCounter,
): Document | OffsetProblem {
  const anyFile = nameWithArticle(format);
  const documents = parseAllDocuments(text, {
    lineCounter,
    prettyErrors: false,
    logLevel: 'error',
    stringKeys: true,
  });
  const [error] = documents.flatMap(({ errors, warnings }) => [...errors, ...warnings]);
  if (error) {
    const message = `This isn’t valid YAML: ${error.message}.${adviceOn(error.code, anyFile)}`;
    return findLikelyCause(format, text, error.pos[1]) ?? [error.pos[0], message];
  }
  const [document, second] = documents.filter(
    ({ contents }) => contents && !(isScalar(contents) && contents.value === null),
  );
  if (!document) return [0, `This file is empty. ${anyFile} starts with “format: ${format.version}”.`];
  if (second) return [second.range[0], `${anyFile} is one YAML document. ${format.secondDocumentAdvice}`];
  return checkLimits(document, anyFile) ?? document;
}

function adviceOn(code: string, anyFile: string): string {
  if (code === 'RESOURCE_EXHAUSTION') return ` ${anyFile} can be ${DEPTH_MAX} levels deep.`;
  const needsQuotes = ['BLOCK_AS_IMPLICIT_KEY', 'BAD_SCALAR_START', 'TAG_RESOLVE_FAILED'].includes(code);
  return needsQuotes ? ' If a text has a colon or starts with a symbol, put it in quotes.' : '';
}

/**
 * Checks the limits on values, depth and aliases. Also rejects nested aliases, with which a small file could
 * expand into a huge one.
 */
function checkLimits(document: Document, anyFile: string): OffsetProblem | undefined {
  let [values, aliases] = [0, 0];
  let problem: OffsetProblem | undefined;
  visit(document, {
    Node(_key, node, ancestors) {
      let message: string | undefined;
      if (++values > VALUES_MAX) message = `${anyFile} can have ${VALUES_MAX} values.`;
      else if (ancestors.filter(isNode).length > DEPTH_MAX)
        message = `${anyFile} can be ${DEPTH_MAX} levels deep.`;
      else if (isAlias(node)) {
        if (++aliases > ALIASES_MAX) message = `${anyFile} can have ${ALIASES_MAX} aliases.`;
        else if (!node.resolve(document)) message = `There’s no anchor &${node.source} before this line.`;
        else if (ancestors.some((each) => isNode(each) && each.anchor))
          message = 'A value with an anchor can’t contain an alias.';
      }
      if (message === undefined) return undefined;
      problem = [node.range?.[0] ?? 0, message];
      return visit.BREAK;
    },
  });
  return problem;
}

/** Returns a field's offset in the text. For a missing field, returns that of its nearest ancestor. */
function offsetOf(document: Document, path: Path): number {
  let node: unknown = document.contents;
  let offset = document.contents?.range?.[0] ?? 0;
  for (const key of path) {
    const pair = isMap(node)
      ? node.items.find((item) => isScalar(item.key) && item.key.value === key)
      : undefined;
    node = isSeq(node) ? node.items[Number(key)] : pair?.value;
    const start = pair?.key ?? node;
    if (!isNode(start)) break;
    offset = start.range?.[0] ?? offset;
  }
  return offset;
}
