/** Rewrites an ES module as the body of an async function, without moving any line or column. */
import { type ImportDeclaration, tokenizer } from 'acorn';
import { exportedNames, nodeText, parseModule, readModule } from './module-syntax.ts';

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
  const addModule = (specifier: string): string => `$$modules[${result.specifiers.push(specifier) - 1}]`;

  for (const { kind, start, end } of readModule(js).imports) {
    if (kind === 'dynamic') overwrite(start, start + 'import'.length, '$$load');
    if (kind === 'meta') overwrite(start, end, 'import$meta');
  }

  for (const node of parseModule(js).body) {
    const { start, end } = node;
    if (node.type === 'ImportDeclaration') {
      const module = addModule(nodeText(node.source));
      for (const each of node.specifiers) result.imports.set(each.local.name, importedValue(module, each));
      overwrite(start, end);
    } else if (node.type === 'ExportAllDeclaration') {
      const module = addModule(nodeText(node.source));
      if (node.exported) result.exports.set(nodeText(node.exported), module);
      else result.reExported.push(module);
      overwrite(start, end);
    } else if (node.type === 'ExportNamedDeclaration' && node.declaration) {
      for (const name of exportedNames(node)) result.exports.set(name, name);
      overwrite(start, node.declaration.start);
    } else if (node.type === 'ExportNamedDeclaration') {
      const module = node.source && addModule(nodeText(node.source));
      for (const { local, exported } of node.specifiers)
        result.exports.set(nodeText(exported), module ? memberOf(module, nodeText(local)) : nodeText(local));
      overwrite(start, end);
    } else if (node.type === 'ExportDefaultDeclaration') {
      const { declaration } = node;
      const isDeclaration =
        declaration.type === 'FunctionDeclaration' || declaration.type === 'ClassDeclaration';
      const name = isDeclaration ? declaration.id?.name : undefined;
      result.exports.set('default', name ?? '$$value');
      // Only overwrite `export default`, because a parenthesis may come before `declaration.start`.
      const keywords = tokenizer(js.slice(start), { ecmaVersion: 'latest' });
      keywords.getToken();
      overwrite(start, start + keywords.getToken().end, name ? ';' : ';var $$value=');
    }
  }
  return result;
}

const memberOf = (module: string, name: string): string => `${module}[${JSON.stringify(name)}]`;

function importedValue(module: string, specifier: ImportDeclaration['specifiers'][number]): string {
  if (specifier.type === 'ImportNamespaceSpecifier') return module;
  return memberOf(module, specifier.type === 'ImportSpecifier' ? nodeText(specifier.imported) : 'default');
}

/**
 * Wraps a module in a function that's never called, to check its syntax without running it. Only the first
 * line's columns shift, by `prefixLength`.
 */
export function wrapForSyntaxCheck(js: string): { script: string; prefixLength: number } {
  const prefix = '"use strict";(async()=>{{';
  return { script: `${prefix}${toModuleBody(js).body}\n}});`, prefixLength: prefix.length };
}
