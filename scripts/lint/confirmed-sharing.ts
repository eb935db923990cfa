/**
 * A lint rule: pages must ask for confirmation (base/dom/confirm-share.ts) before they put a reader's text in
 * a link, an embed, a handout or a submission.
 */
import ts from 'typescript';
import { importsOf } from './imports.ts';
import { runsInPage } from './source-structure.ts';
import type { Rule } from './tidy.ts';

/** The functions that ask the reader for confirmation, and then run a callback. */
const CONFIRM_FUNCTIONS = ['confirmAndShare', 'shareCard'];

/** The functions that put a reader's text where others can get it, by file. */
const SHARING_FUNCTIONS: Readonly<Record<string, string>> = {
  'src/browser/widgets/permalink/packing.ts': 'pack',
  'src/browser/widgets/permalink/link.ts': 'encodeLink',
  'src/browser/pictures/close-ups/share/embed-link.ts': 'embedAddress',
  'src/workshop/client/membership.ts': 'submit',
  'src/browser/pages/story/link.ts': 'encodeStoryLink',
  'src/extras/rehearsal/page/link.ts': 'encodeRehearsalLink',
  'src/extras/mysteries/page/address.ts': 'packFile',
};

/** The functions that only send the book's own text, so they need no confirmation, by file. */
const BOOK_TEXT_FUNCTIONS: Readonly<Record<string, string>> = {
  'src/workshop/instructor/instructor.ts': 'sendAnswer',
};

/** Reports uses of a sharing function outside a confirmation callback or another sharing function. */
export const sharingIsConfirmed: Rule = (files) =>
  files.flatMap((file) => {
    const { path, text } = file;
    if (!runsInPage(path) || !/\.tsx?$/.test(path)) return [];
    const paths = [path, ...importsOf(file).map(({ imported }) => imported)];
    const sharingNames = ['CompressionStream', ...paths.flatMap((each) => SHARING_FUNCTIONS[each] ?? [])];
    if (![...sharingNames, 'POST'].some((word) => text.includes(word))) return [];
    const source = ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
    const findings: string[] = [];
    const visit = (node: ts.Node): void => {
      if (isConfirmCallback(node) || declares(node, SHARING_FUNCTIONS[path])) return;
      if (declares(node, BOOK_TEXT_FUNCTIONS[path])) return;
      if (ts.isImportSpecifier(node) && !node.propertyName) return;
      if ((ts.isIdentifier(node) && sharingNames.includes(node.text)) || postsCode(node))
        findings.push(
          `${path}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}: a reader's text may only leave in the callback of confirmAndShare (scripts/lint/confirmed-sharing.ts)`,
        );
      ts.forEachChild(node, visit);
    };
    visit(source);
    return findings;
  });

const isConfirmCallback = (node: ts.Node): boolean =>
  ts.isArrowFunction(node) &&
  ts.isCallExpression(node.parent) &&
  CONFIRM_FUNCTIONS.includes(node.parent.expression.getText());

const declares = (node: ts.Node, name: string | undefined): boolean =>
  name !== undefined &&
  (ts.isFunctionDeclaration(node) || ts.isMethodDeclaration(node)) &&
  node.name?.getText() === name;

const postsCode = (node: ts.Node): boolean =>
  ts.isCallExpression(node) &&
  /^'POST' '(?:handouts|submissions)'/.test(
    node.arguments.map((each) => (ts.isStringLiteralLike(each) ? `'${each.text}'` : '_')).join(' '),
  );
