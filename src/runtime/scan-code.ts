/**
 * Reads TypeScript with Lezer, a parser that tolerates half-typed code. The parser is about 35 kB, so don't
 * import this file from a script that loads when a page opens.
 */
import type { SyntaxNode } from '@lezer/common';
import { parser } from '@lezer/javascript';

export interface Token {
  /** A template is a single 'string', including its `${}` parts. A 'mark' is one punctuation character. */
  readonly kind: 'word' | 'string' | 'regexp' | 'mark' | 'comment';
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

export interface ScannedImport {
  /** The imported path, such as `./plugin.ts`. */
  readonly path: string;
  /** The offset of the path in the file. */
  readonly at: number;
  /** The offset of the keyword `import` or `export`. */
  readonly start: number;
  /** Whether it only imports types, and so doesn't exist at run time. */
  readonly isType: boolean;
  readonly isDynamic: boolean;
}

export interface ScannedCode {
  readonly tokens: readonly Token[];
  /**
   * The code with its comments and the contents of its strings and regular expressions blanked out. Offsets
   * are unchanged.
   */
  readonly bare: string;
  /** The text of each string and template, without its quotes. */
  readonly strings: readonly string[];
  readonly imports: readonly ScannedImport[];
}

const typescript = parser.configure({ dialect: 'ts' });

/** Caches the results, because many parts of the page read the same files after each keystroke. */
const cache = new Map<string, ScannedCode>();
/** How many characters of code the cache holds. That's enough for the build to scan each program once. */
const CACHED_LENGTH_MAX = 2_000_000;
let cachedLength = 0;

export function scanCode(code: string): ScannedCode {
  const cached = cache.get(code);
  if (cached) return cached;
  if (cachedLength > CACHED_LENGTH_MAX) {
    cache.clear();
    cachedLength = 0;
  }
  const scanned = scan(code);
  cache.set(code, scanned);
  cachedLength += code.length;
  return scanned;
}

function scan(code: string): ScannedCode {
  let root = parse(code);
  // Skip the backtick of an unclosed template, which would hide the rest of the file.
  const unclosed = findNodes(root, 'TemplateString').find(({ lastChild }) => lastChild?.type.isError);
  if (unclosed) root = parse(`${code.slice(0, unclosed.from)} ${code.slice(unclosed.from + 1)}`);
  const tokens = tokenize(code, root, code.length);
  const inTemplates = findNodes(root, 'Interpolation').flatMap((part) => tokenize(code, part, part.to));
  const all = [...tokens, ...inTemplates]
    .filter(({ kind }) => kind !== 'comment')
    .sort((a, b) => a.from - b.from);
  return {
    tokens,
    bare: blankLiterals(code, all),
    strings: all.filter(({ kind }) => kind === 'string').map(({ text }) => text.slice(1, -1)),
    imports: findImports(all),
  };
}

/** Enough for over a thousand lines. A larger file would freeze the page after each keystroke. */
const PARSE_STEPS_MAX = 30_000;
/** A program takes milliseconds to parse, but a long line of junk, such as `=/[=/[…`, could take minutes. */
const PARSE_MS_MAX = 2_000;

/** Returns the root of the syntax tree. If a limit is reached, the tree only covers the start of the code. */
export function parse(code: string): SyntaxNode {
  // Lezer doesn't know that a backslash before CRLF continues a string.
  const parsing = typescript.startParse(code.replaceAll('\\\r\n', ' \\\n'));
  const deadline = Date.now() + PARSE_MS_MAX;
  for (let steps = 0; ; steps++) {
    const tree = parsing.advance();
    if (tree) return tree.topNode;
    const isOverLimit = steps > PARSE_STEPS_MAX || Date.now() > deadline;
    if (isOverLimit && parsing.stoppedAt === null) parsing.stopAt(parsing.parsedPos);
  }
}

/** Returns the nodes in `root` that have this name in Lezer's grammar. */
export function findNodes(root: SyntaxNode, name: string): SyntaxNode[] {
  const nodes: SyntaxNode[] = [];
  root.cursor().iterate((each) => {
    if (each.name === name) nodes.push(each.node);
  });
  return nodes;
}

const KINDS: Readonly<Record<string, Token['kind']>> = {
  String: 'string',
  TemplateString: 'string',
  TemplateType: 'string',
  RegExp: 'regexp',
  LineComment: 'comment',
  BlockComment: 'comment',
};
/** Matches a word, a mark, or a string that the parser has skipped. */
const PLAIN_TOKEN = /(\d[\w.]*|[\p{L}\p{N}_$]+)|('[^'\n]*'|"[^"\n]*")|\S/gu;

/** Takes the nodes in `KINDS` from the tree, and splits the text between them into words and marks. */
function tokenize(code: string, root: SyntaxNode, rootEnd: number): Token[] {
  const tokens: Token[] = [];
  let done = root.from;
  const add = (kind: Token['kind'], from: number, text: string): void => {
    tokens.push({ kind, text, from, to: from + text.length });
  };
  const splitUpTo = (end: number): void => {
    for (const { 0: text, 1: word, 2: string, index } of code.slice(done, end).matchAll(PLAIN_TOKEN))
      add(word ? 'word' : string ? 'string' : 'mark', done + index, text);
  };
  root.cursor().iterate(({ name, from, to }) => {
    const kind = KINDS[name];
    // To recover from an error, Lezer can invent a quote, or end a string at its first quote.
    if (!kind || !/^['"`/]./s.test(code.slice(from, to))) return true;
    splitUpTo(from);
    // Lezer includes the line break in an unclosed string, and the CR of a CRLF in a comment.
    add(kind, from, code.slice(from, to).replace(/\r?\n$|\r$/, ''));
    done = to;
    return false;
  });
  splitUpTo(rootEnd);
  return tokens;
}

function blankLiterals(code: string, tokens: readonly Token[]): string {
  const chars = code.replace(/\S/g, ' ').split('');
  for (const { kind, from, to } of tokens)
    for (let at = from; at < to; at++)
      if (kind === 'word' || at === from || at === to - 1) chars[at] = code.charAt(at);
  return chars.join('');
}

/**
 * Finds the imports whose path is a plain string. It reads tokens, because Lezer's grammar lacks some valid
 * forms, such as `export { type A } from` and `typeof import()`.
 */
function findImports(tokens: readonly Token[]): ScannedImport[] {
  const textAt = (index: number): string => tokens[index]?.text ?? '';
  const isProperty = (index: number): boolean =>
    /^[.#]$/.test(textAt(index - 1)) && textAt(index - 2) !== '.';
  const imports: ScannedImport[] = [];
  let keyword = -1;
  for (const [index, { kind, text, from }] of tokens.entries()) {
    if ((text === 'import' || text === 'export') && !isProperty(index)) keyword = index;
    if (kind !== 'string' || keyword < 0 || !/^(.).+\1$/.test(text)) continue;
    const isCall = textAt(keyword) === 'import' && index === keyword + 2 && textAt(index - 1) === '(';
    const isDynamic = isCall && /^[),]?$/.test(textAt(index + 1));
    if (!isDynamic && index !== keyword + 1 && textAt(index - 1) !== 'from') continue;
    // `import('node:http').Server` is a type. In `import type from 'a'`, `type` is a variable.
    const isType = isDynamic
      ? textAt(keyword - 1) === 'typeof' || /^\.[A-Z]/.test(textAt(index + 2) + textAt(index + 3))
      : textAt(keyword + 1) === 'type' && textAt(keyword + 2) !== ',' && index > keyword + 3;
    const start = tokens[keyword]?.from ?? 0;
    imports.push({ path: text.slice(1, -1), at: from + 1, start, isType, isDynamic });
    keyword = -1;
  }
  return imports;
}

/** Rewrites the path of each import with `change`. */
export const withImportPaths = (code: string, change: (path: string) => string): string =>
  scanCode(code).imports.reduceRight(
    (text, { path, at }) => text.slice(0, at) + change(path) + text.slice(at + path.length),
    code,
  );

/**
 * Replaces the prefix `folder` in import paths with `./`. For `../`, `../plugin.ts` becomes `./plugin.ts`.
 */
export const withoutImportFolder = (code: string, folder: string): string =>
  withImportPaths(code, (path) => (path.startsWith(folder) ? `./${path.slice(folder.length)}` : path));

/** The imports of other files, without `#engine`, packages and Node.js modules. */
export const relativeImports = (code: string): ScannedImport[] =>
  scanCode(code).imports.filter(({ path }) => path.startsWith('.'));
