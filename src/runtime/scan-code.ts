/** Tells a file's code from its comments and strings. It's in the first download, and reads half-typed code, so it uses no parser. */

export interface Import {
  /** Such as `./plugin.ts`. */
  readonly path: string;
  /** The offset of the path in the file. */
  readonly at: number;
  readonly isType: boolean;
}

export interface ScannedCode {
  /** Without comments, and with `''` for each string and regular expression. */
  readonly bare: string;
  /** With their quotes. */
  readonly strings: readonly string[];
  readonly imports: readonly Import[];
}

/** A comment, a string or a template, or else a regular expression with what's before it. */
const NOT_CODE =
  /\/\/.*|\/\*[\s\S]*?\*\/|((['"])(?:\\\r?[\s\S]|[^\\\n])*?\2|`(?:\\[\s\S]|[^\\`])*`)|([=(,:[!&|?>]|return)\s*\/(?![/*])(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n[])+\//g;
const BEFORE_PATH = /(?:^|[^.\w$])(?:from|import(?:\s*\()?)\s*$/;
const BEFORE_TYPES_PATH = /port\s+type\s*(?:\{[^}]*\}|[\w$* ]+)\s*from\s*$/;

export function scanCode(code: string): ScannedCode {
  const [strings, imports]: [string[], Import[]] = [[], []];
  let [bare, sinceString, end] = ['', '', 0];
  for (const { 0: whole, 1: string, 3: beforeRegexp, index } of code.matchAll(NOT_CODE)) {
    sinceString += code.slice(end, index) + (beforeRegexp ? `${beforeRegexp}''` : ' ');
    end = index + whole.length;
    if (!string) continue;
    if (BEFORE_PATH.test(sinceString))
      imports.push({ path: string.slice(1, -1), at: index + 1, isType: BEFORE_TYPES_PATH.test(sinceString) });
    else strings.push(string);
    bare += `${sinceString}''`;
    sinceString = '';
  }
  return { bare: bare + sinceString + code.slice(end), strings, imports };
}

/** The code with another path in each import. */
export const withImportPaths = (code: string, change: (path: string) => string): string =>
  scanCode(code).imports.reduceRight(
    (text, { path, at }) => text.slice(0, at) + change(path) + text.slice(at + path.length),
    code,
  );
