/** Reads a program's starters. Those of `workbench/score.ts` are `workbench/score/starter-*`, in the order of their names. */

import { globSync } from 'node:fs';
import ts from 'typescript';
import type { Starter } from '../../browser/widgets/cell/source.ts';
import { readText } from './read-text.ts';

/** A line such as `// Sets: {"reinvokes":true}`. */
const SETS = /^(?:\/\/|#) Sets: (.*)\n/m;

/** `file` is below content/cells. Files with the same title are one starter. */
export function startersOf(file: string): Starter[] {
  const starters = new Map<string, Starter>();
  for (const path of globSync(`content/cells/${file.replace(/\.ts$/, '')}/starter-*.{ts,yaml}`).sort()) {
    const text = readText(path);
    const part = (path.endsWith('.yaml') ? parseYamlStarter : parseStarter)(text.replace(SETS, ''));
    const before = starters.get(part.title);
    starters.set(part.title, {
      ...part,
      ...before,
      declarations: [...(before?.declarations ?? []), ...part.declarations],
      settings: { ...before?.settings, ...JSON.parse(SETS.exec(text)?.[1] ?? '{}') },
    });
  }
  return [...starters.values()];
}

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
  // `declare` only tells the type checker what the program has.
  const own = statements.filter(
    (each) => !ts.isImportDeclaration(each) && !has(each, ts.SyntaxKind.DeclareKeyword),
  );
  const declarations = own.map((statement) => ({
    name: declaredName(statement, title),
    code: statement
      .getFullText()
      .trim()
      .replace(/^export /m, ''),
  }));
  const imports = statements.filter(ts.isImportDeclaration).map((each) => each.getText());
  return { title, declarations, imports: imports.join('\n') };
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
