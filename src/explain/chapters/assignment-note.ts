/**
 * Notes a `=` where the reader probably meant `===`. The driver can't, because it doesn't have the files' text.
 * This file needs the parser, so a page gets it from load-scanner.ts.
 */
import type { SyntaxNode } from '@lezer/common';
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { findNodes, parse } from '../../runtime/scan-code.ts';
import type { ChapterFile } from './chapters.ts';
import type { ChapterFiles } from './files.ts';

/** Adds the note to the first command. It never changes what the run did, or how a task is judged. */
export function withAssignmentNote(
  log: ChapterLog,
  files: ChapterFiles,
  edited: readonly ChapterFile[],
): ChapterLog {
  const [first, ...others] = log.commands;
  for (const file of edited) {
    const code = files[file] ?? '';
    const sign = findNodes(parse(code), 'AssignmentExpression').find(isMeantToCompare)?.getChild('Equals');
    if (!sign || !first) continue;
    const line = code.slice(0, sign.from).split('\n').length;
    const words = `In line ${line} of \`${file}\`, \`=\` assigns a value. To compare, write \`===\`.`;
    const note = { ...first.note, words: `${words} ${first.note?.words ?? ''}`.trim() };
    return { ...log, commands: [{ ...first, note }, ...others] };
  }
  return log;
}

function isMeantToCompare(assignment: SyntaxNode): boolean {
  const { parent } = assignment;
  if (!parent || !assignment.getChild('Equals')) return false;
  // As in `const isData = team = 'data'`, or `return room = 0`.
  if (/^(VariableDeclaration|ReturnStatement|Property)$/.test(parent.name)) return true;
  // As in `pods.filter((pod) => pod.spec.nodeName = node)`, where the call's result is used.
  if (parent.name === 'ArrowFunction')
    return (
      parent.matchContext(['CallExpression', 'ArgList']) &&
      !/^(ExpressionStatement|AwaitExpression)$/.test(parent.parent?.parent?.parent?.name ?? '')
    );
  return isCondition(assignment);
}

/** Whether an `if`, a loop or a `?` tests this expression, alone or as an operand of `&&`, `||` or `!`. */
function isCondition({ parent, prevSibling, nextSibling }: SyntaxNode): boolean {
  if (!parent) return false;
  if (/^(If|While|Do)Statement$/.test(parent.name)) return true;
  if (parent.name === 'ConditionalExpression' && !prevSibling) return true;
  const isOperand = prevSibling?.name === 'LogicOp' || nextSibling?.name === 'LogicOp';
  return (isOperand || parent.name === 'ParenthesizedExpression') && isCondition(parent);
}
