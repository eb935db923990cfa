/** Splits a program into top-level statements, and finds the names that each declares and uses. */
import { type CodeSearch, searchCode } from './search-code.ts';

export interface Statement {
  /** The statement's source, including the comments and blank lines above it, and any trailing comment. */
  readonly text: string;
  /** The names that it declares or imports. */
  readonly names: readonly string[];
  /** The names that it may refer to. */
  readonly uses: ReadonlySet<string>;
  readonly isImport: boolean;
}

const DECLARES =
  /^(?:export )?(?:async )?(?:function|class|const|let|var|type|interface) (?:\* )?([^\s[{]+|[[{][^=]*)/;
const WORDS = /[\p{L}_$][\p{L}\p{N}_$]*/gu;

/** Splits a program into its top-level statements. Concatenating their texts gives the program back. */
export function splitStatements(program: string): Statement[] {
  const code = searchCode(program);
  const statements: Statement[] = [];
  for (let first = 0, from = 0; first < code.tokens.length;) {
    let [, last] = code.statementAround(first);
    while (continuesAfter(code, last)) [, last] = code.statementAround(last + 1);
    const end = code.rangeOf(first, last)[1];
    const comment = /^[ \t]*\/\/.*/.exec(program.slice(end))?.[0] ?? '';
    const to = last === code.tokens.length - 1 ? program.length : end + comment.length;
    statements.push(parseStatement(code, first, last, program.slice(from, to)));
    [first, from] = [last + 1, to];
  }
  return statements;
}

/**
 * Whether the statement continues after this token: before `else`, `catch` or `finally`, or after a comma, as
 * in `new Map<string, number>()`.
 */
const continuesAfter = (code: CodeSearch, last: number): boolean =>
  last + 1 < code.tokens.length &&
  (code.textAt(last) === ',' || /^(?:else|catch|finally)$/.test(code.textAt(last + 1) ?? ''));

function parseStatement(code: CodeSearch, first: number, last: number, text: string): Statement {
  const tokens = code.tokens.slice(first, last + 1);
  const source = tokens.map((token) => token.text).join(' ');
  const isImport = /^import [^(.]/.test(source);
  const declared = isImport
    ? source.replace(/\S+ as |\b(?:import|type) |(?:from )?['"].*/g, '')
    : DECLARES.exec(source)?.[1];
  const uses = new Set<string>();
  for (const [at, { kind, text: word }] of tokens.entries()) {
    const [before = '', after] = [tokens[at - 1]?.text, tokens[at + 1]?.text];
    const isProperty =
      (before === '.' && tokens[at - 2]?.text !== '.') || (/^[{,]$/.test(before) && after === ':');
    if (word.startsWith('`')) for (const inner of word.match(WORDS) ?? []) uses.add(inner);
    else if (kind === 'word' && !isProperty) uses.add(word);
  }
  // Find further declarations after commas, such as `b` in `const a = 1, b = 2`.
  const more = tokens.filter(
    (_, at) =>
      code.parents[first + at] === -1 && tokens[at - 1]?.text === ',' && tokens[at + 1]?.text === '=',
  );
  const names = [...(declared?.match(WORDS) ?? []), ...more.map((token) => token.text)];
  return { text, names, uses: isImport ? new Set() : uses, isImport };
}

export const joinStatements = (statements: readonly Statement[]): string =>
  statements
    .map(({ text }, at) => (at === 0 || /^\s/.test(text) ? text : `\n\n${text}`))
    .join('')
    .trimStart();
