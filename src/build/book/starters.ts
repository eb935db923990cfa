/** Reads a program's starters. Those of `steps/score.ts` are `steps/score/starter-*`, in the order of their names. */

import { globSync } from 'node:fs';
import ts from 'typescript';
import type { Starter } from '../../browser/widgets/cell/source.ts';
import { readText } from './read-text.ts';

/** A line such as `// Sets: {"busyDay":true}`. */
const SETS = /^(?:\/\/|#) Sets: (.*)\n/m;

/** `file` is below content/cells. */
export const startersOf = (file: string): Starter[] =>
  globSync(`content/cells/${file.replace(/\.ts$/, '')}/starter-*.{ts,yaml}`)
    .sort()
    .map((path) => {
      const text = readText(path);
      const starter = (path.endsWith('.yaml') ? parseYamlStarter : parseStarter)(text.replace(SETS, ''));
      return { ...starter, settings: JSON.parse(SETS.exec(text)?.[1] ?? '{}') };
    });

function parseYamlStarter(text: string): Starter {
  const [, title, name, code = ''] = /^# Starter: (.+)\n# Replaces: (.+\.yaml)\n([\s\S]*)/.exec(text) ?? [];
  if (!title || !name)
    throw new Error(
      `A starter in YAML begins with "# Starter: TITLE" and "# Replaces: FILE", but this one doesn't:\n${text}`,
    );
  return { title, declarations: [{ name, code: code.trim() }] };
}

export function parseStarter(text: string): Starter {
  const title = /^\/\/ Starter: (.+)/.exec(text)?.[1];
  if (!title)
    throw new Error(`A starter's first line is "// Starter: TITLE", but this one has none:\n${text}`);
  const { statements } = ts.createSourceFile(
    'starter.ts',
    text.replace(/^.*/, ''),
    ts.ScriptTarget.Latest,
    true,
  );
  // Imports and `declare` only tell the type checker what the program has.
  const own = statements.filter(
    (each) => !ts.isImportDeclaration(each) && !has(each, ts.SyntaxKind.DeclareKeyword),
  );
  const declarations = own.map((statement) => ({
    name: declaredName(statement, title),
    code: statement
      .getFullText()
      .trim()
      .replace(/^export /m, ''),
    ...(!has(statement, ts.SyntaxKind.ExportKeyword) && { isHelper: true }),
  }));
  return { title, declarations };
}

const has = (statement: ts.Statement, modifier: ts.SyntaxKind): boolean =>
  ts.canHaveModifiers(statement) && (ts.getModifiers(statement) ?? []).some(({ kind }) => kind === modifier);

function declaredName(statement: ts.Statement, title: string): string {
  const name = ts.isVariableStatement(statement)
    ? statement.declarationList.declarations[0]?.name
    : ts.isFunctionDeclaration(statement) && statement.name;
  if (name && ts.isIdentifier(name)) return name.text;
  throw new Error(
    `The starter "${title}" may only declare named functions and variables, but it has:\n${statement.getText()}`,
  );
}
