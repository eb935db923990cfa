/** Finds a file's imports and strings. It's in the first download, and reads half-typed code, so it uses no parser. */

export interface Import {
  /** Such as `./plugin.ts`. */
  readonly path: string;
  /** The offset of the path in the file. */
  readonly at: number;
  /** The offset of the keyword `import` or `export`. */
  readonly start: number;
  /** An import of types doesn't exist when the program runs. */
  readonly isType: boolean;
  readonly isDynamic: boolean;
}

export interface ScannedCode {
  /** The code with spaces for its comments, and inside its strings and regular expressions. Offsets stay the same. */
  readonly bare: string;
  /** The text of each string, and of each part of a template. */
  readonly strings: readonly string[];
  readonly imports: readonly Import[];
}

/** A comment, a string, or a character that can begin a regular expression or a part of a template. */
const TOKEN = /(\/\/.*|\/\*[\s\S]*?(?:\*\/|$))|(['"])(?:\\\r\n|\\[\s\S]|[^\\\n])*?\2|[`{}/]/g;
const TEMPLATE_PART = /^.(?:\\[\s\S]|[^\\])*?(?:`|\$\{)/;
const REGEXP = /^\/(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n[])+\//;
/** Without a limit, a long line of unclosed regular expressions would take seconds. */
const REGEXP_CHARS_MAX = 500;
/** After anything else, a slash divides. */
const BEFORE_REGEXP = /(?:^|[=(,:;[{}&|?>]|\breturn)[\s!]*$/;

export function scanCode(code: string): ScannedCode {
  const strings: string[] = [];
  /** For each open brace, whether it's a template's `${`. */
  const braces: boolean[] = [];
  let bare = '';
  let lastCode = '';
  for (let found = TOKEN.exec(code); found; found = TOKEN.exec(code)) {
    const { 0: token, 1: comment, 2: quote, index } = found;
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
/** In `import type from 'a'`, `type` is a variable. */
const TYPE_CLAUSE = /^\w+\s+type\b\s*[^\s,]/;
/** As in `let server: import('node:http').Server`. */
const TYPE_MEMBER = /^\s*\)\.[A-Z]/;

function importsIn(code: string, bare: string): Import[] {
  const imports: Import[] = [];
  let start = 0;
  for (const found of bare.matchAll(KEYWORD)) {
    const [whole, prefix = '', keyword, parenthesis, , spaces] = found;
    const isTypeof = prefix.startsWith('typeof');
    if (prefix && !isTypeof) continue;
    if (keyword !== 'from') start = found.index + prefix.length;
    const isDynamic = parenthesis !== undefined;
    if (!spaces || (isDynamic && keyword !== 'import')) continue;
    const end = found.index + whole.length;
    const at = end - 1 - spaces.length;
    const isType = isDynamic
      ? isTypeof || TYPE_MEMBER.test(bare.slice(end))
      : TYPE_CLAUSE.test(bare.slice(start, found.index));
    imports.push({ path: code.slice(at, end - 1), at, start, isType, isDynamic });
  }
  return imports;
}

/** The code with another path in each import. */
export const withImportPaths = (code: string, change: (path: string) => string): string =>
  scanCode(code).imports.reduceRight(
    (text, { path, at }) => text.slice(0, at) + change(path) + text.slice(at + path.length),
    code,
  );

/** The code as it reads once it's next to the files that it imports from `folder`, such as `../`. */
export const withoutImportFolder = (code: string, folder: string): string =>
  withImportPaths(code, (path) => (path.startsWith(folder) ? `./${path.slice(folder.length)}` : path));

/** The imports of other files, without `#engine`, packages and Node.js modules. */
export const relativeImports = (code: string): Import[] =>
  scanCode(code).imports.filter(({ path }) => path.startsWith('.'));
