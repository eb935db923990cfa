/** Imports and exports of a JavaScript module, read from the tokens of the parser that strips the types. */
import { parse } from 'sucrase/dist/parser/index.js';
import {
  IdentifierRole,
  isDeclaration,
  isTopLevelDeclaration,
  type Token,
} from 'sucrase/dist/parser/tokenizer/index.js';
import { TokenType as tt } from 'sucrase/dist/parser/tokenizer/types.js';

export interface ImportStatement {
  kind: 'static' | 'dynamic' | 'meta';
  /** The imported path, or undefined if it's computed at run time. */
  specifier: string | undefined;
  /** Where the whole statement or expression begins and ends. */
  start: number;
  end: number;
  /** The specifier's position. It only includes the quotes in a dynamic import. */
  specifierStart: number;
  specifierEnd: number;
}

export interface ModuleSyntax {
  imports: ImportStatement[];
  exports: string[];
}

/** Finds a module's imports and exports. A syntax error is thrown with its offset in `pos`. */
export function readModule(js: string): ModuleSyntax {
  const { tokens } = parse(js, false, false, false);
  const imports: ImportStatement[] = [];
  const exports: string[] = [];
  tokens.forEach((token, at) => {
    const next = tokens[at + 1];
    if (token.type === tt._import && next?.type === tt.parenL) {
      imports.push(dynamicImport(js, tokens, at));
    } else if (token.type === tt._import) {
      imports.push(...staticImport(js, tokens, at));
    } else if (token.type === tt._export) {
      imports.push(...(isReExport(tokens, at) ? staticImport(js, tokens, at) : []));
      exports.push(...exportedNames(js, tokens, at + 1));
    } else if (isMeta(js, tokens, at)) {
      const end = tokens[at + 2]?.end ?? token.end;
      const { start } = token;
      imports.push({
        kind: 'meta',
        specifier: undefined,
        start,
        end,
        specifierStart: start,
        specifierEnd: end,
      });
    }
  });
  return { imports, exports };
}

/** Each use of a name that's declared or imported nowhere in the module, such as `console`. */
export function undeclaredNames(js: string): { name: string; start: number }[] {
  const { tokens } = parse(js, false, false, false);
  const declared = new Set(
    tokens
      .filter((token) => isDeclaration(token) || token.identifierRole === IdentifierRole.ImportDeclaration)
      .map((token) => textOf(js, token)),
  );
  const uses: readonly unknown[] = [IdentifierRole.Access, IdentifierRole.ObjectShorthand];
  return tokens
    .filter((token, at) => uses.includes(token.identifierRole) && tokens[at - 1]?.type !== tt._typeof)
    .map((token) => ({ name: textOf(js, token), start: token.start }))
    .filter(({ name }) => !declared.has(name));
}

/** Recognizes `import.meta`, whose `import` the parser treats as a name. */
function isMeta(js: string, tokens: readonly Token[], at: number): boolean {
  const [before, token, next] = [tokens[at - 1], tokens[at], tokens[at + 1]];
  if (token?.type !== tt.name || next?.type !== tt.dot || textOf(js, token) !== 'import') return false;
  return before?.type !== tt.dot && before?.type !== tt.questionDot;
}

function dynamicImport(js: string, tokens: readonly Token[], at: number): ImportStatement {
  const opening = tokens[at + 1];
  const closing = tokens.find(
    ({ type, contextId, start }) =>
      type === tt.parenR && start > (opening?.start ?? 0) && contextId === opening?.contextId,
  );
  const first = tokens[at + 2];
  const after = tokens[at + 3];
  const isText = first?.type === tt.string && (after?.type === tt.parenR || after?.type === tt.comma);
  return {
    kind: 'dynamic',
    specifier: first && isText ? js.slice(first.start + 1, first.end - 1) : undefined,
    start: tokens[at]?.start ?? 0,
    end: closing?.end ?? js.length,
    specifierStart: first?.start ?? js.length,
    specifierEnd: first?.end ?? js.length,
  };
}

/** Reads the statement that starts at this token, including its specifier and any `with { … }`. */
function staticImport(js: string, tokens: readonly Token[], at: number): ImportStatement[] {
  const from = tokens.findIndex(({ type }, index) => index > at && type === tt.string);
  const specifier = tokens[from];
  if (!specifier) return [];
  const attributes = tokens[from + 1]?.type === tt._with;
  const closing = tokens.find(({ type }, index) => attributes && index > from && type === tt.braceR);
  return [
    {
      kind: 'static',
      specifier: js.slice(specifier.start + 1, specifier.end - 1),
      start: tokens[at]?.start ?? 0,
      end: (closing ?? specifier).end,
      specifierStart: specifier.start + 1,
      specifierEnd: specifier.end - 1,
    },
  ];
}

/** Whether the `export` at this token is `export * from …` or `export { b } from …`. */
function isReExport(tokens: readonly Token[], at: number): boolean {
  const next = tokens[at + 1]?.type;
  if (next === tt.star) return true;
  if (next !== tt.braceL) return false;
  const closing = tokens.findIndex(({ type }, index) => index > at && type === tt.braceR);
  return tokens[closing + 1]?.type === tt.name && tokens[closing + 2]?.type === tt.string;
}

/** The names that a statement exports. `at` is the token after `export`. */
export function exportedNames(js: string, tokens: readonly Token[], at: number): string[] {
  switch (tokens[at]?.type) {
    case tt._default:
      return ['default'];
    case tt.star: {
      const [as, name] = [tokens[at + 1], tokens[at + 2]];
      return as && name && textOf(js, as) === 'as' ? [textOf(js, name)] : [];
    }
    case tt.braceL:
      return listedNames(js, tokens, at);
    case tt._const:
    case tt._let:
    case tt._var:
      return declaredNames(js, tokens, at + 1);
    default: {
      const name = tokens.slice(at).find(isTopLevelDeclaration);
      return name ? [textOf(js, name)] : [];
    }
  }
}

/** Returns the names in an export list: a and c for `{ a, b as c }`. */
function listedNames(js: string, tokens: readonly Token[], opening: number): string[] {
  const names: string[] = [];
  for (let at = opening + 1; at < tokens.length; at++) {
    const [word, next] = [tokens[at], tokens[at + 1]];
    if (!word || word.type === tt.braceR) break;
    if (word.type !== tt.comma && (next?.type === tt.comma || next?.type === tt.braceR))
      names.push(textOf(js, word).replace(/^(['"])(.*)\1$/, '$2'));
  }
  return names;
}

/** Returns a, b and d for `const a = 1, { b, c: [d] } = e`. */
function declaredNames(js: string, tokens: readonly Token[], first: number): string[] {
  const names: string[] = [];
  for (let at = first, depth = 0; at < tokens.length; at++) {
    const token = tokens[at] as Token;
    if (isTopLevelDeclaration(token)) names.push(textOf(js, token));
    if (token.type === tt.braceL || token.type === tt.bracketL) depth++;
    if (token.type === tt.braceR || token.type === tt.bracketR) depth--;
    if (token.rhsEndIndex !== null) at = token.rhsEndIndex - 1;
    const next = tokens[at + 1]?.type;
    if (depth === 0 && token.type !== tt.comma && next !== tt.comma && next !== tt.eq) break;
  }
  return names;
}

function textOf(js: string, { start, end }: Token): string {
  return js.slice(start, end);
}
