/** Keeps the page from making a link, an embed, a handout or a submission without the question in base/dom/confirm-share.ts. */
import ts from 'typescript';
import { importsOf } from './imports.ts';
import { runsInPage } from './source-structure.ts';
import type { Rule } from './tidy.ts';

/** These ask the reader, and then call the function that they were given. */
const GATES = ['confirmAndShare', 'shareCard'];

/** The functions that put a reader's text where others can get it, by file. */
const EXITS: Readonly<Record<string, string>> = {
  'src/browser/widgets/permalink/packing.ts': 'pack',
  'src/browser/widgets/permalink/link.ts': 'encodeLink',
  'src/browser/pictures/close-ups/share/embed-link.ts': 'embedAddress',
  'src/workshop/client/membership.ts': 'submit',
  'src/browser/pages/story/link.ts': 'encodeStoryLink',
  'src/extras/rehearsal/page/link.ts': 'encodeRehearsalLink',
  'src/extras/mysteries/page/address.ts': 'packFile',
};

/** An exit may only be used in a gate's callback, or by another exit. */
export const sharingIsConfirmed: Rule = (files) =>
  files.flatMap((file) => {
    const { path, text } = file;
    if (!runsInPage(path) || !/\.tsx?$/.test(path)) return [];
    const paths = [path, ...importsOf(file).map(({ imported }) => imported)];
    const exits = ['CompressionStream', ...paths.flatMap((each) => EXITS[each] ?? [])];
    if (![...exits, 'POST'].some((word) => text.includes(word))) return [];
    const source = ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
    const findings: string[] = [];
    const visit = (node: ts.Node): void => {
      if (isCallbackOfGate(node) || declares(node, EXITS[path])) return;
      if (ts.isImportSpecifier(node) && !node.propertyName) return;
      if ((ts.isIdentifier(node) && exits.includes(node.text)) || postsCode(node))
        findings.push(
          `${path}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}: a reader's text may only leave in the callback of confirmAndShare (scripts/lint/confirmed-sharing.ts)`,
        );
      ts.forEachChild(node, visit);
    };
    visit(source);
    return findings;
  });

const isCallbackOfGate = (node: ts.Node): boolean =>
  ts.isArrowFunction(node) &&
  ts.isCallExpression(node.parent) &&
  GATES.includes(node.parent.expression.getText());

const declares = (node: ts.Node, name: string | undefined): boolean =>
  name !== undefined &&
  (ts.isFunctionDeclaration(node) || ts.isMethodDeclaration(node)) &&
  node.name?.getText() === name;

const postsCode = (node: ts.Node): boolean =>
  ts.isCallExpression(node) &&
  /^'POST' '(?:handouts|submissions)'/.test(
    node.arguments.map((each) => (ts.isStringLiteralLike(each) ? `'${each.text}'` : '_')).join(' '),
  );
