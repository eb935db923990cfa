/**
 * Finds the lines of a statement or a function's body by matching brackets. This module loads when a chapter
 * opens, and the parser in scan-code.ts is too large for that.
 */

/** Lines count from 1, and `to` is included. */
export interface LineRange {
  readonly from: number;
  readonly to: number;
}

const COMMENT = /\/\/.*|\/\*[\s\S]*?\*\//;
const STRING = /'(?:\\.|[^\\'\n])*'|"(?:\\.|[^\\"\n])*"|`(?:\\[\s\S]|[^\\`])*`/;
/** Captures what precedes the slash, which tells a regular expression from a division. */
const REGEXP = /((?:[(,=:[!&|?>;{]|\breturn)\s*)\/(?![/*])(?:\\.|\[(?:\\.|[^\\\]\n])*\]|[^\\/[\n])+\//;
const NOT_CODE = new RegExp(`(${COMMENT.source})|${STRING.source}|${REGEXP.source}`, 'g');
/** After one of these, a line break doesn't end the statement, and a brace begins an object. */
const EXPECTS_VALUE = /(?:[(,:=[?&|*]|\s[+-]|\b(?:const|let))$/;

/** Removes comments, and replaces each string or regular expression with `()`. Lines keep their numbers. */
const stripLiterals = (code: string): string =>
  code.replace(NOT_CODE, (text, comment?: string, before: string = '') => {
    const breaks = text.slice(before.length).replace(/[^\n]/g, '');
    return comment ? breaks : `${before}(${breaks})`;
  });

const lineAt = (code: string, offset: number): number => code.slice(0, offset).split('\n').length;

/** Returns the statement that includes a line. For the head of an `if` or a loop, it leaves out the block. */
export function findStatement(source: string, line: number): LineRange | undefined {
  const open: ('block' | 'expression')[] = [];
  let recent = '';
  const lines = stripLiterals(source)
    .split('\n')
    .map((text) => {
      const isContinued = EXPECTS_VALUE.test(recent) || recent.endsWith('=>') || /^\s*[.?:&|]/.test(text);
      const hasCode = text.trim() !== '';
      const isStart = hasCode && open.at(-1) !== 'expression' && !isContinued;
      const depth = open.filter((kind) => kind === 'expression').length;
      for (const token of text.match(/\s*(?:\w+|=>|\S)/g) ?? []) {
        const isBlock = token.endsWith('{') && !EXPECTS_VALUE.test(recent) && recent.trim() !== 'return';
        if (/[([{]/.test(token)) open.push(isBlock ? 'block' : 'expression');
        else if (/[)\]}]/.test(token)) open.pop();
        recent = token;
      }
      return { hasCode, isStart, depth };
    });
  const own = lines[line - 1];
  if (!own) return undefined;
  const first = lines.findLastIndex(({ isStart, depth }, at) => at < line && isStart && depth <= own.depth);
  // The statements in a callback are deeper, so they belong to the call.
  const outerDepth = lines[first]?.depth ?? 0;
  const next = lines.findIndex(({ isStart, depth }, at) => at >= line && isStart && depth <= outerDepth);
  const last = lines.findLastIndex(({ hasCode }, at) => hasCode && (next < 0 || at < next));
  return first < 0 ? undefined : { from: first + 1, to: last + 1 };
}

/** Returns the body of a function or an arrow function, without the comments at its start and its end. */
export function findFunctionBody(source: string, name: string): LineRange | undefined {
  const code = stripLiterals(source);
  const declarations = [
    ...code.matchAll(/\bfunction\s+([\w$]+)|\b(?:const|let|var)\s+([\w$]+)[^;=]*(?:=>[^;=]*)*=/g),
  ].filter((match) => (match[1] ?? match[2]) === name);
  // Prefer a declaration that isn't indented, because a local variable may have the same name.
  const declaration =
    declarations.find(({ index }) => /\S/.test(code.charAt(code.lastIndexOf('\n', index) + 1))) ??
    declarations[0];
  if (!declaration) return undefined;
  const start = declaration.index + declaration[0].length;
  let depth = 0;
  let from: number | undefined;
  for (const { 0: token, index } of code.slice(start).matchAll(/(?:=>\s*\{?|\{)\s*|\s*\}|[()[\];]/g)) {
    if (depth === 0 && token === ';') break;
    if (depth === 0 && /^[={]/.test(token)) {
      from = lineAt(code, start + index + token.length);
      if (!token.includes('{')) return { from, to: findStatement(source, from)?.to ?? from };
    }
    if (/[([{]/.test(token)) depth++;
    else if (/[)\]}]/.test(token) && --depth === 0 && from) return { from, to: lineAt(code, start + index) };
  }
  return undefined;
}
