/** Reads a mystery's file, and says what's wrong with it, line by line. Nothing in the file is run. */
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
import { FORMAT_VERSION, type Mystery, mysterySchema } from './format.ts';
import { ALIASES_MAX, DEPTH_MAX, MYSTERY_BYTES_MAX, VALUES_MAX } from './limits.ts';
import { type Mistake, mistakesBetweenFields, mistakesIn } from './mistakes.ts';
import {
  cutByComments,
  errorsInManifests,
  type Found,
  keepSpellingOfNames,
  likelyCause,
} from './yaml-mistakes.ts';

export interface Problem {
  /** Both count from 1. */
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

export interface Valid {
  readonly mystery: Mystery;
  /** The file without a byte order mark, and with \n between its lines. */
  readonly text: string;
  /** What's probably a mistake, although the mystery can be played. */
  readonly warnings: readonly Problem[];
}

export type Parsed = Valid | { readonly problems: readonly Problem[] };

/** A longer input is refused unread. The limit is for UTF-8, and UTF-16 with \r\n can take four times as much. */
export const READ_BYTES_MAX = 4 * MYSTERY_BYTES_MAX + 2;
const PROBLEMS_MAX = 20;
const TOO_LARGE = `This file is too large. A mystery can have ${MYSTERY_BYTES_MAX / 1024} kB.`;

export function parseMystery(input: Uint8Array | string): Parsed {
  const message = textProblem(input);
  if (message) return { problems: [{ line: 1, column: 1, message }] };
  const text = normalized(input) ?? '';

  const lineCounter = new LineCounter();
  const result = read(text, lineCounter);
  const withLines = (found: Found[]): Problem[] =>
    [...new Map(found.map((each) => [each.join(), each])).values()]
      .sort(([a], [b]) => a - b)
      .slice(0, PROBLEMS_MAX)
      .map(([offset, message]) => {
        const { line, col } = lineCounter.linePos(offset);
        return { line: Math.max(line, 1), column: Math.max(col, 1), message };
      });
  return Array.isArray(result)
    ? { problems: withLines(result) }
    : { mystery: result.mystery, text, warnings: withLines(result.warnings) };
}

/** Why a file can't be read as a mystery's text, whatever it says. */
export function textProblem(input: Uint8Array | string): string | undefined {
  if (input.length > READ_BYTES_MAX) return TOO_LARGE;
  const text = normalized(input);
  if (text === undefined || text.includes('\0')) return 'This file isn’t text. Save it as UTF-8.';
  return new TextEncoder().encode(text).length > MYSTERY_BYTES_MAX ? TOO_LARGE : undefined;
}

const normalized = (input: Uint8Array | string): string | undefined =>
  decoded(input)
    ?.replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n');

/** Windows PowerShell writes UTF-16, with a byte order mark. */
function decoded(input: Uint8Array | string): string | undefined {
  if (typeof input === 'string') return input;
  const encoding = input[0] === 0xff ? 'utf-16le' : input[0] === 0xfe ? 'utf-16be' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(input);
  } catch {
    return undefined;
  }
}

function read(text: string, lineCounter: LineCounter): { mystery: Mystery; warnings: Found[] } | Found[] {
  const documents = parseAllDocuments(text, {
    lineCounter,
    prettyErrors: false,
    logLevel: 'error',
    stringKeys: true,
  });
  const [error] = documents.flatMap(({ errors, warnings }) => [...errors, ...warnings]);
  if (error) {
    const message = `This isn’t valid YAML: ${error.message}.${advice[error.code] ?? ''}`;
    return [likelyCause(text, error.pos[1]) ?? [error.pos[0], message]];
  }
  const [document, second] = documents.filter(
    ({ contents }) => contents && !(isScalar(contents) && contents.value === null),
  );
  if (!document) return [[0, `This file is empty. A mystery starts with “format: ${FORMAT_VERSION}”.`]];
  if (second)
    return [[second.range[0], 'A mystery is one YAML document. Indent your manifests below “manifests: |”.']];
  const excess = excessIn(document);
  if (excess) return [excess];

  keepSpellingOfNames(document);
  const value: unknown = document.toJS({ maxAliasCount: -1 });
  const placed = ({ path, message }: Mistake): Found => [offsetOf(document, path), message];
  const { format } = Object(value) as { format?: unknown };
  if (typeof format === 'number' && format > FORMAT_VERSION) {
    const message = `This mystery has format ${format}, and this book reads format ${FORMAT_VERSION}. Open it in a newer edition.`;
    return [placed({ path: ['format'], message })];
  }
  const { data, error: invalid } = mysterySchema.safeParse(value, { reportInput: true });
  if (!data) {
    const found = mistakesIn(invalid.issues).map(placed);
    const cause = likelyCause(text, text.length);
    // Inside a block of text, tabs and no-break spaces are allowed, so the cause only adds to what was found.
    return cause && !found.some(([, message]) => message === cause[1]) ? [cause, ...found] : found;
  }
  const mistakes = mistakesBetweenFields(data);
  if (mistakes.length > 0) return mistakes.map(placed);
  const bySeed = errorsInManifests(data, document, text);
  const errors = bySeed.filter((each) => each !== undefined);
  if (errors.length === bySeed.length) return errors;
  return { mystery: data, warnings: [...errors, ...cutByComments(document, text)] };
}

const QUOTE_IT = ' If a text has a colon or starts with a symbol, put it in quotes.';
const advice: Readonly<Record<string, string>> = {
  BLOCK_AS_IMPLICIT_KEY: QUOTE_IT,
  BAD_SCALAR_START: QUOTE_IT,
  TAG_RESOLVE_FAILED: QUOTE_IT,
  RESOURCE_EXHAUSTION: ` A mystery can be ${DEPTH_MAX} levels deep.`,
};

/** An alias can't repeat another alias, so a small file can't stand for a huge one. */
function excessIn(document: Document): Found | undefined {
  let [values, aliases] = [0, 0];
  let found: Found | undefined;
  visit(document, {
    Node(_key, node, ancestors) {
      let message: string | undefined;
      if (++values > VALUES_MAX) message = `A mystery can have ${VALUES_MAX} values.`;
      else if (ancestors.filter(isNode).length > DEPTH_MAX)
        message = `A mystery can be ${DEPTH_MAX} levels deep.`;
      else if (isAlias(node)) {
        if (++aliases > ALIASES_MAX) message = `A mystery can have ${ALIASES_MAX} aliases.`;
        else if (!node.resolve(document)) message = `There’s no anchor &${node.source} before this line.`;
        else if (ancestors.some((each) => isNode(each) && each.anchor))
          message = 'A value with an anchor can’t contain an alias.';
      }
      if (message === undefined) return undefined;
      found = [node.range?.[0] ?? 0, message];
      return visit.BREAK;
    },
  });
  return found;
}

/** Where a field starts. For a missing one, it's where its parent starts. */
function offsetOf(document: Document, path: Mistake['path']): number {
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
