/** A lint rule: a page's `import()` must go through the loader (src/browser/base/loading), which reports a failure and retries. */
import ts from 'typescript';
import { withoutMarkup } from './imports.ts';
import { runsInPage, withoutFrontmatter } from './source-structure.ts';
import type { Rule } from './tidy.ts';

/** Matches the loader's functions, and the names of functions that only download, for a caller to pass to the loader. */
const LOADER = /^(?:#?(?:load|preload|download|import)(?:[A-Z]\w*)?|useLazyModule|Promise\.allSettled)$/;

/** This script has to work when all of the page's other files are gone, including the loader. */
const RELEASE_CHECK = 'components/frame/ReleaseCheck.astro';

export const importsUseTheLoader: Rule = (files) =>
  files.flatMap((file) => {
    const { path } = file;
    const isAstro = path.endsWith('.astro');
    const isPageCode = isAstro || (runsInPage(path) && /\.tsx?$/.test(path));
    if (!isPageCode || path === RELEASE_CHECK || !file.text.includes('import(')) return [];
    const code = isAstro
      ? withoutMarkup(withoutFrontmatter(file).text).replace(/<\/?script.*?>/g, '')
      : file.text;
    const source = ts.createSourceFile(path, code, ts.ScriptTarget.Latest, true);
    const findings: string[] = [];
    const visit = (node: ts.Node): void => {
      const name = ts.isCallExpression(node)
        ? node.expression
        : ts.getNameOfDeclaration(node as ts.Declaration);
      if (name?.kind === ts.SyntaxKind.ImportKeyword)
        findings.push(
          `${path}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}: pass this import to load or preload (src/browser/base/loading/load.ts)`,
        );
      else if (!name || !LOADER.test(name.getText())) ts.forEachChild(node, visit);
    };
    visit(source);
    return findings;
  });
