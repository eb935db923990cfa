/** Finds a file's imports and strings. It's in the first download, and reads half-typed code, so it uses no parser. */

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
  /**
   * The code with its comments and the contents of its strings and regular expressions blanked out. Offsets
   * are unchanged.
   */
  readonly bare: string;
  /** The text of each string, and of each part of a template. */
  readonly strings: readonly string[];
  readonly imports: readonly ScannedImport[];
}

/** A comment, a string, or a character that can begin a regular expression or a part of a template. */
const TOKEN = /(\/\/.*|\/\*[\s\S]*?(?:\*\/|$))|(['"])(?:\\\r\n|\\[\s\S]|[^\\\n])*?\2|[`{}/]/g;
const TEMPLATE_PART = /^.(?:\\[\s\S]|[^\\])*?(?:`|\$\{)/;
const REGEXP = /^\/(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n[])+\//;
/**
 * How far to look for the end of a regular expression. A long line of unclosed ones would otherwise take
 * seconds.
 */
const REGEXP_CHARS_MAX = 500;
/** Matches code after which a slash starts a regular expression, rather than a division. */
const BEFORE_REGEXP = /(?:^|[=(,:;[{}&|?>]|\breturn)[\s!]*$/;

export function scanCode(code: string): ScannedCode {
  const strings: string[] = [];
  /** For each open brace, whether it's a template's `${`. */
  const braces: boolean[] = [];
  let bare = '';
  let lastCode = '';
  for (let match = TOKEN.exec(code); match; match = TOKEN.exec(code)) {
    const { 0: token, 1: comment, 2: quote, index } = match;
    const gap = code.slice(bare.length, index);
    lastCode = (lastCode + gap).trimEnd().slice(-10);
    const isTemplate = token === '`' || (token === '}' && braces.pop() === true);
    let text = token;
    if (isTemplate) text = TEMPLATE_PART.exec(code.slice(index))?.[0] ?? token;
    else if (token === '/' && BEFORE_REGEXP.test(lastCode))
      text = REGEXP.exec(code.slice(index, index + REGEXP_CHARS_MAX))?.[0] ?? token;
    if (comment) bare += gap + blank(text);
    else {
      const inside = text.slice(1, -1);
      if (quote || isTemplate) strings.push(inside);
      if (text.endsWith('{')) braces.push(isTemplate);
      lastCode = text.slice(-1);
      bare += gap + (inside ? text[0] + blank(inside) + lastCode : text);
    }
    TOKEN.lastIndex = bare.length;
  }
  bare += code.slice(bare.length);
  return { bare, strings, imports: importsIn(code, bare) };
}

const blank = (text: string): string => text.replace(/.+/g, (line) => ' '.repeat(line.length));

/** One of an import's keywords, with the parenthesis and the string that may follow it. */
const KEYWORD = /([.#$]\s*|\btypeof\s+)?\b(import|export|from)\b(?:\s*(\(\s*)?(['"`])( *)\4)?/g;
/**
 * Matches `import type …` and `export type …`, but not `import type from 'a'`, where `type` is a variable.
 */
const TYPE_CLAUSE = /^\w+\s+type\b\s*[^\s,]/;
/** Matches the member access that shows an `import()` to be a type, as in `import('node:http').Server`. */
const TYPE_MEMBER = /^\s*\)\.[A-Z]/;

function importsIn(code: string, bare: string): ScannedImport[] {
  const imports: ScannedImport[] = [];
  let start = 0;
  for (const match of bare.matchAll(KEYWORD)) {
    const [whole, prefix = '', keyword, parenthesis, , spaces] = match;
    const isTypeof = prefix.startsWith('typeof');
    if (prefix && !isTypeof) continue;
    if (keyword !== 'from') start = match.index + prefix.length;
    const isDynamic = parenthesis !== undefined;
    if (!spaces || (isDynamic && keyword !== 'import')) continue;
    const end = match.index + whole.length;
    const at = end - 1 - spaces.length;
    const isType = isDynamic
      ? isTypeof || TYPE_MEMBER.test(bare.slice(end))
      : TYPE_CLAUSE.test(bare.slice(start, match.index));
    imports.push({ path: code.slice(at, end - 1), at, start, isType, isDynamic });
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
