/** Rewrites an ES module as the body of an async function, without moving any line or column. */
import { parse } from 'sucrase/dist/parser/index.js';
import type { Token } from 'sucrase/dist/parser/tokenizer/index.js';
import { TokenType as tt } from 'sucrase/dist/parser/tokenizer/types.js';
import { exportedNames, readModule } from './module-syntax.ts';

/** In the expressions below, `$$modules[0]` stands for the exports of `specifiers[0]`. */
export interface ModuleBody {
  /** The code, with `import()` replaced by `$$load()`, and `import.meta` by `import$meta`. */
  body: string;
  specifiers: string[];
  /** The expression for each imported name, such as `$$modules[0]["Cluster"]` for `Cluster`. */
  imports: Map<string, string>;
  /** The expression for each exported name. */
  exports: Map<string, string>;
  /** The expressions for the modules in `export * from`. */
  reExported: string[];
}

export function toModuleBody(js: string): ModuleBody {
  const { tokens } = parse(js, false, false, false);
  const result: ModuleBody = {
    body: js,
    specifiers: [],
    imports: new Map(),
    exports: new Map(),
    reExported: [],
  };
  /**
   * Replaces a range with `text`, padded to the same length. The default `;` separates the surrounding
   * statements.
   */
  const overwrite = (start: number, end: number, text = ';'): void => {
    const blanks = js.slice(start + text.length, end).replace(/./g, ' ');
    result.body = result.body.slice(0, start) + text + blanks + result.body.slice(end);
  };
  const wordsIn = (start: number, end: number): string[] =>
    tokens
      .filter((token) => token.start >= start && token.end <= end)
      .map((token) => js.slice(token.start, token.end));

  const statements = readModule(js).imports;
  for (const { kind, specifier = '', start, end, specifierStart } of statements) {
    if (kind === 'dynamic') overwrite(start, start + 'import'.length, '$$load');
    if (kind === 'meta') overwrite(start, end, 'import$meta');
    if (kind !== 'static') continue;
    const module = `$$modules[${result.specifiers.push(specifier) - 1}]`;
    const [keyword, ...clause] = wordsIn(start, specifierStart);
    const bindings = keyword === 'import' ? result.imports : result.exports;
    for (const [name, alias] of namesIn(clause.slice(0, -1))) {
      if (alias === '*') result.reExported.push(module);
      else bindings.set(alias, name === '*' ? module : `${module}[${JSON.stringify(name)}]`);
    }
    overwrite(start, end);
  }

  tokens.forEach(({ type, start, end }, at) => {
    if (type !== tt._export || statements.some((statement) => statement.start === start)) return;
    const next = tokens[at + 1] as Token;
    if (next.type === tt.braceL) {
      const closing = tokens.slice(at).find((token) => token.type === tt.braceR) as Token;
      for (const [name, alias] of namesIn(wordsIn(end, closing.end))) result.exports.set(alias, name);
      overwrite(start, closing.end);
    } else if (next.type === tt._default) {
      const name = namedDeclaration.exec(wordsIn(next.end, js.length).slice(0, 4).join(' '))?.[1];
      result.exports.set('default', name ?? '$$value');
      overwrite(start, next.end, name ? ';' : ';var $$value=');
    } else {
      for (const name of exportedNames(js, tokens, at + 1)) result.exports.set(name, name);
      overwrite(start, end);
    }
  });
  return result;
}

const namedDeclaration = /^(?:class|(?:async )?function(?: \*)?) (?!extends )([^\s({*]+)/;

/** For the words of `a, { b as c }`, returns `[['default', 'a'], ['b', 'c']]`. */
function namesIn(clause: readonly string[]): [name: string, alias: string][] {
  const names: [string, string][] = [];
  let item: string[] = [];
  let isInBraces = false;
  for (const word of [...clause, ',']) {
    if (word === '{') isInBraces = true;
    else if (word !== ',' && word !== '}') item.push(word.replace(/^['"]|['"]$/g, ''));
    else if (item[0] !== undefined) {
      names.push([isInBraces || item[0] === '*' ? item[0] : 'default', item[2] ?? item[0]]);
      item = [];
    }
  }
  return names;
}

/**
 * Wraps a module in a function that's never called, to check its syntax without running it. Only the first
 * line's columns shift, by `prefixLength`.
 */
export function wrapForSyntaxCheck(js: string): { script: string; prefixLength: number } {
  const prefix = '"use strict";(async()=>{{';
  return { script: `${prefix}${toModuleBody(js).body}\n}});`, prefixLength: prefix.length };
}
