/**
 * Reads the exports of `#engine` from its source. The reference pages and the API snapshot
 * (tests/engine/public-surface.test.ts) are generated from them.
 */
import { posix } from 'node:path';
import ts from 'typescript';
import { generateDeclarations } from './declaration-text.ts';

export interface PublicName {
  readonly name: string;
  /** The source file that declares it, relative to packages/simulator/src. */
  readonly file: string;
  /** The text of its doc comment, or an empty string. */
  readonly prose: string;
  /** Its declaration, without `export` and `declare`, but with its members' doc comments. */
  readonly declaration: string;
}

/**
 * Returns all exports, in the order of `index.ts`. `read` returns the text of a file in packages/simulator/src. Throws if
 * an export lacks an explicit type, because the reference couldn't show one.
 */
export function readPublicSurface(read: (file: string) => string): PublicName[] {
  const modules = new Map<string, ReadonlyMap<string, Exported>>();
  const exportsOf = (file: string): ReadonlyMap<string, Exported> => {
    const fileExports =
      modules.get(file) ?? exportsIn(parseSource(file, generateDeclarations(file, read(file))), exportsOf);
    modules.set(file, fileExports);
    return fileExports;
  };
  return [...exportsOf('index.ts')].map(([name, exported]) => toPublicName(name, exported));
}

interface Exported {
  readonly file: string;
  readonly statement: ts.Statement;
  /** Interfaces that another file merges into this one through module augmentation. */
  readonly joined?: readonly ts.Statement[];
}

/**
 * Returns a file's exports, including re-exports. For an overloaded function, it uses the first declaration.
 */
function exportsIn(
  source: ts.SourceFile,
  exportsOf: (file: string) => ReadonlyMap<string, Exported>,
): ReadonlyMap<string, Exported> {
  const file = source.fileName;
  const exportsByName = new Map<string, Exported>();
  const add = (name: string, exported: Exported) =>
    exportsByName.has(name) || exportsByName.set(name, exported);
  const moduleOf = (specifier: ts.Expression | undefined) =>
    specifier && ts.isStringLiteral(specifier) ? posix.join(posix.dirname(file), specifier.text) : undefined;
  for (const statement of source.statements) {
    if (ts.isExportDeclaration(statement)) {
      const from = moduleOf(statement.moduleSpecifier);
      if (!from) continue;
      const { exportClause } = statement;
      const names =
        exportClause && ts.isNamedExports(exportClause)
          ? exportClause.elements.map(({ name }) => name.text)
          : [...exportsOf(from).keys()];
      for (const name of names) {
        const exported = exportsOf(from).get(name);
        if (!exported)
          throw new Error(`packages/simulator/src/${file} exports ${name}, which ${from} does not declare`);
        const joined = findAugmentations(name, source).flatMap((part) => {
          const imported = source.statements
            .filter(ts.isImportDeclaration)
            .find(({ importClause }) => namesIn(importClause).includes(part));
          return exportsOf(moduleOf(imported?.moduleSpecifier) ?? file).get(part)?.statement ?? [];
        });
        add(name, joined.length > 0 ? { ...exported, joined } : exported);
      }
    } else if (ts.canHaveModifiers(statement) && ts.getModifiers(statement)?.some(isExport)) {
      for (const name of namesOf(statement)) add(name, { file, statement });
    }
  }
  return exportsByName;
}

/**
 * Returns the names `A` and `B` from a module augmentation: `declare module '…' { interface NAME extends A, B
 * {} }`.
 */
function findAugmentations(name: string, source: ts.SourceFile): string[] {
  return source.statements
    .flatMap((statement) =>
      ts.isModuleDeclaration(statement) && statement.body && ts.isModuleBlock(statement.body)
        ? [...statement.body.statements]
        : [],
    )
    .filter(ts.isInterfaceDeclaration)
    .filter((declared) => declared.name.text === name)
    .flatMap(({ heritageClauses = [] }) => heritageClauses.flatMap(({ types }) => [...types]))
    .map(({ expression }) => expression.getText());
}

const namesIn = (clause: ts.ImportClause | undefined): string[] =>
  clause?.namedBindings && ts.isNamedImports(clause.namedBindings)
    ? clause.namedBindings.elements.map(({ name }) => name.text)
    : [];

const parseSource = (file: string, text: string): ts.SourceFile =>
  ts.createSourceFile(file, text, ts.ScriptTarget.ESNext, true);

const isExport = ({ kind }: ts.Modifier): boolean => kind === ts.SyntaxKind.ExportKeyword;

function namesOf(statement: ts.Statement): string[] {
  if (ts.isVariableStatement(statement))
    return statement.declarationList.declarations.map(({ name }) => name.getText());
  const { name } = statement as ts.Statement & { name?: ts.Identifier };
  return name ? [name.text] : [];
}

function toPublicName(name: string, { file, statement, joined = [] }: Exported): PublicName {
  const prose = ts
    .getJSDocCommentsAndTags(statement)
    .filter(ts.isJSDoc)
    .map(({ comment }) => ts.getTextOfJSDocComment(comment) ?? '')
    .join('\n\n');
  const declaration = [statement, ...joined]
    .map((part) => part.getText())
    // Merge the members of all parts into one interface body.
    .reduce((whole, part) => whole.replace(/\}$/, '') + part.slice(part.indexOf('{\n') + 2))
    .replace(/^export (?:declare )?/, '')
    .replace(/^ +#private;\n/m, '')
    .replace(/^(?: {4})+/gm, (indent) => indent.slice(indent.length / 2));
  if (/\bany\b|^\s+(?:readonly )?\w+;$/m.test(withoutComments(declaration)))
    throw new Error(`packages/simulator/src/${file}: ${name} has a part without a written type: write it`);
  return { name, file, prose, declaration };
}

/** Strips the doc comments from a declaration. */
export const withoutComments = (declaration: string): string =>
  declaration.replace(/^\s*\/\*\*[\s\S]*?\*\/\n/gm, '');
